export { ReplaySession } from '#client/session/replay/replay.svelte.ts';
