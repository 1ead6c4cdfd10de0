import type { Component } from 'svelte';
import type { Watch } from '#src/room/choices.ts';
import type { WatchProps } from './watch.ts';

export const WATCH_STAGES: { readonly [Name in Watch]: () => Promise<{ readonly default: Component<WatchProps> }> } = {
  gossip: () => import('./GossipStage.svelte'),
  clocks: () => import('./ClocksStage.svelte'),
  leader: () => import('./LeaderStage.svelte'),
  board: () => import('./BoardStage.svelte'),
};
