import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { fileURLToPath } from 'node:url';
import { createServer, createServerModuleRunner } from 'vite';
import { buildIfStale, COMMAND } from './setup/build.js';

/**
 * `npm run dev`: the signaling server, with Vite serving the pages and reloading them as you edit. If you change the
 * server's code, it restarts, and open tabs reconnect by themselves.
 */

const root = fileURLToPath(new URL('..', import.meta.url));
const cliArguments = process.argv.slice(2);

/** @typedef {typeof import('./start.ts')} StartModule */

async function develop() {
  // Vite's WebSocket for hot reloading needs an HTTP server of its own, because the signaling server restarts.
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
        // Unlike the file watcher's event, this hook comes after Vite has dropped the changed module from its cache.
        hotUpdate({ modules }) {
          // The environment 'ssr' has the modules that run in Node: the server's code.
          if (this.environment.name === 'ssr' && modules.length > 0) onServerChange();
        },
      },
    ],
    server: {
      middlewareMode: true,
      // The signaling server checks the Host header, so Vite needn't.
      allowedHosts: true,
      ws: { server: reloadServer, clientPort: reloadPort },
      fs: { allow: [root] },
    },
  });
  const { ssr } = vite.environments;

  /** A runner caches modules, so each start needs a new one. */
  const loadStartModule = async () => {
    const runner = createServerModuleRunner(/** @type {import('vite').DevEnvironment} */ (ssr), { hmr: false });
    return /** @type {StartModule} */ (await runner.import(`${root}cli/start.ts`));
  };

  /** @type {import('#signaling/http/web.ts').PageHandler} */
  const servePage = (request, response, next) => {
    // The signaling server has set this header, which would block Vite's inline styles and its socket.
    response.removeHeader('Content-Security-Policy');
    vite.middlewares(request, response, next);
  };

  const startModule = await loadStartModule();
  let serverPromise = startModule.startFromOptions(cliArguments, servePage);
  startModule.stopOnSignal(async () => {
    await (await serverPromise).close();
    await vite.close();
    reloadServer.close();
  });
  await startModule.printLinks(await serverPromise);

  /** @param {import('#signaling/server.ts').SignalingServer} oldServer */
  const startAgain = async (oldServer) => {
    const newStartModule = await loadStartModule().catch((error) => {
      console.error('The server goes on as it was, because the new one can’t start:', error);
    });
    if (!newStartModule) return oldServer;
    await oldServer.close();
    const server = await newStartModule.startFromOptions(cliArguments, servePage, oldServer.port);
    console.log(`The server has started again at ${server.urls[0]}`);
    return server;
  };

  let isRestartQueued = false;
  onServerChange = () => {
    if (isRestartQueued) return;
    isRestartQueued = true;
    serverPromise = serverPromise.then((oldServer) => {
      isRestartQueued = false;
      return startAgain(oldServer);
    });
  };
}

// A lecturer's labs are checked by a program of the built command.
if (cliArguments.some((argument) => argument.startsWith('--labs'))) buildIfStale(root, COMMAND);
await develop();
