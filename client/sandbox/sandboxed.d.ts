/** A module that is imported with `?sandboxed` is its bundled code, as one string. See vite-plugin.ts. */
declare module '*?sandboxed' {
  const program: string;
  export default program;
}
