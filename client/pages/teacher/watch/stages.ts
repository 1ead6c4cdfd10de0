import type { Component } from 'svelte';
import type { Watch } from '#src/room/choices.ts';
import type { WatchProps } from './watch.ts';

export const WATCH_STAGES: { readonly [Name in Watch]: () => Promise<{ readonly default: Component<WatchProps> }> } = {
  gossip: () => import('./gossip/GossipStage.svelte'),
  clocks: () => import('./clocks/ClocksStage.svelte'),
  leader: () => import('./leader/LeaderStage.svelte'),
  board: () => import('./board/BoardStage.svelte'),
};
