/** The components that show an election. They're in a module of their own, which loads with the first election. */
export { default as Leader } from './Leader.svelte';
export { default as RoleBadge } from './RoleBadge.svelte';
