import { defineConfig } from 'vite';
import { BROWSERS } from '#client/sandbox/vite-plugin.ts';
import { SIMPLE_PEER_ALIASES } from '../../../vite.config.ts';

export default defineConfig({
  root: import.meta.dirname,
  resolve: { alias: SIMPLE_PEER_ALIASES },
  build: { target: BROWSERS, modulePreload: { polyfill: false } },
});
