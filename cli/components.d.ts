/** `tsc` can't read components. This is for code outside `client/`, which svelte-check doesn't see. */
declare module '*.svelte' {
  const component: import('svelte').Component<object>;
  export default component;
}
