/** Loaded with the first election. */
export { default as Leader } from './Leader.svelte';
export { default as Upon } from './RoleBadge.svelte';
