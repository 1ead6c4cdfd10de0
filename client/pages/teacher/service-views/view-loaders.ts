import type { Component } from 'svelte';
import type { Service } from '#src/room/protocol-options.ts';
import type { ServiceViewProps } from './service-view.ts';

/** Loads the projector's view of each service that a class can play with. Each is a bundle of its own. */
export const SERVICE_VIEWS: {
  readonly [Name in Service]: () => Promise<{ readonly default: Component<ServiceViewProps> }>;
} = {
  leader: () => import('./leader/LeaderView.svelte'),
  board: () => import('./board/BoardView.svelte'),
};
