import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';
import { BROWSERS, sandboxed } from '#client/sandbox/vite-plugin.ts';
import { faces } from '#client/views/marks/faces-plugin.ts';
import pagesConfig from '../../vite.config.ts';

/** The server sends this with every page. A page that breaks it logs an error, and the gallery's test fails. */
const CONTENT_SECURITY_POLICY =
  "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self'; media-src data:";

export default defineConfig({
  root: import.meta.dirname,
  publicDir: '../../client/public',
  define: { ...pagesConfig.define },
  plugins: [sandboxed(), faces(), svelte({ configFile: false, compilerOptions: { runes: true } })],
  build: {
    target: BROWSERS,
    cssTarget: BROWSERS,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    emptyOutDir: true,
  },
  preview: { headers: { 'Content-Security-Policy': CONTENT_SECURITY_POLICY } },
});
