import { join } from 'node:path';
import { servePage, type ServedPage } from '../support/browsers/served-page.ts';

export function serveGallery(): Promise<ServedPage> {
  return servePage(join(import.meta.dirname, 'vite.config.ts'));
}
