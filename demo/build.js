import { fileURLToPath } from 'node:url';
import { installMissing, LaunchError } from '#cli/setup/install.js';

/** `npm run demo`: builds the pages as plain files, for a web host without Node.js. */
try {
  installMissing(fileURLToPath(new URL('..', import.meta.url)));
  const { build } = await import('vite');
  const configFile = fileURLToPath(new URL('vite.config.ts', import.meta.url));
  await build({ configFile, logLevel: 'warn' });
  console.log(`demo/dist is ready. Copy it to any web host, into any folder.
To look at it here: npx vite preview --config demo/vite.config.ts`);
} catch (error) {
  if (!(error instanceof LaunchError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
