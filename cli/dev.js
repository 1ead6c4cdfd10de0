import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { fileURLToPath } from 'node:url';
import { createServer, createServerModuleRunner } from 'vite';

/**
 * `npm run dev`: the server, with live pages. If you change the server, it restarts, and the class reconnects by
 * itself.
 */

const root = fileURLToPath(new URL('..', import.meta.url));
const options = process.argv.slice(2);

/** @typedef {typeof import('./start.ts')} Run */

async function develop() {
  // Vite's socket needs a separate server, because ours restarts.
  const reloadServer = createHttpServer().listen(0);
  await once(reloadServer, 'listening');
  const { port: reloadPort } = /** @type {import('node:net').AddressInfo} */ (reloadServer.address());
  let onServerChange = () => {};
  const vite = await createServer({
    configFile: `${root}vite.config.ts`,
    appType: 'mpa',
    plugins: [
      {
        name: 'restart-server',
        // Vite calls this once it has forgotten the old text. Its watcher's event comes before that.
        hotUpdate({ modules }) {
          if (this.environment.name === 'ssr' && modules.length > 0) onServerChange();
        },
      },
    ],
    server: {
      middlewareMode: true,
      // Our own server checks the Host header, so Vite needn't.
      allowedHosts: true,
      ws: { server: reloadServer, clientPort: reloadPort },
      fs: { allow: [root] },
    },
  });
  const { ssr } = vite.environments;

  /** A runner caches modules, so each start needs a new one. */
  const load = async () => {
    const runner = createServerModuleRunner(/** @type {import('vite').DevEnvironment} */ (ssr), { hmr: false });
    return /** @type {Run} */ (await runner.import(`${root}cli/start.ts`));
  };

  /** @type {import('#signaling/http/web.ts').PageHandler} */
  const pages = (request, response, next) => {
    // This policy would block Vite's inline styles and its socket.
    response.removeHeader('Content-Security-Policy');
    vite.middlewares(request, response, next);
  };

  const run = await load();
  let server = run.startFromOptions(options, pages);
  run.stopOnSignal(async () => {
    await (await server).close();
    await vite.close();
    reloadServer.close();
  });
  await run.announce(await server);

  /** @param {import('#signaling/server.ts').SignalingServer} old */
  const startAgain = async (old) => {
    const changed = await load().catch((error) => {
      console.error('The server goes on as it was, because the new one can’t start:', error);
    });
    if (!changed) return old;
    await old.close();
    const server = await changed.startFromOptions(options, pages, old.port);
    console.log(`The server has started again at ${server.urls[0]}`);
    return server;
  };

  let isRestartQueued = false;
  onServerChange = () => {
    if (isRestartQueued) return;
    isRestartQueued = true;
    server = server.then((old) => {
      isRestartQueued = false;
      return startAgain(old);
    });
  };
}

await develop();
