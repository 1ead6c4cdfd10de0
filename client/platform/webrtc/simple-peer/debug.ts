/** Replaces the package `debug` in the build, to keep it small. It makes a logger that prints nothing. */
const debug = () => (): void => {};

// simple-peer calls what `require` returns. Under `npm run dev`, socket.io-parser imports the default.
export { debug as 'module.exports', debug as default };
