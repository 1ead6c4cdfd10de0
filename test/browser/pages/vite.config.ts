import { defineConfig } from 'vite';
import { BROWSERS } from '#client/sandbox/bundled.ts';
import { lightSimplePeer } from '../../../vite.config.ts';

export default defineConfig({
  root: import.meta.dirname,
  plugins: [lightSimplePeer()],
  build: { target: BROWSERS, modulePreload: { polyfill: false } },
});
