import { fileURLToPath } from 'node:url';
import { announce, startFromOptions, stopOnSignal } from './start.ts';

const server = await startFromOptions(fileURLToPath(new URL('../client/dist/', import.meta.url)));
stopOnSignal(() => server.close());
await announce(server);
