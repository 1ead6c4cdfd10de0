import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { CACHE_FOR_EVER, type PageHandler } from '#signaling/http/web.ts';
import { commandLine } from '../usage.ts';
import { LabFolder } from './folder.ts';

/**
 * Adds a lecturer's labs to pages that were built without them: a script for each lab, and their list in each
 * document, where `client/session/connection/own-labs.ts` reads it.
 */

const hashOf = (text: string) => createHash('sha256').update(text).digest('hex').slice(0, 12);

/** @param base the address of the site, as a document names it */
export function siteOf(folder: LabFolder, base: string) {
  const scripts = new Map<string, string>();
  const labs = [...folder.labs.keys()].sort().map((name) => {
    const { title, teaser, code } = folder.labs.get(name)!;
    const file = `assets/${name}-${hashOf(code)}.js`;
    scripts.set(file, `export default ${code}`);
    return { name, title, teaser, address: base + file };
  });
  const version = hashOf(JSON.stringify(labs));
  const content = JSON.stringify({ version, labs }).replace(/[&"<]/g, (mark) => `&#${mark.charCodeAt(0)};`);
  const withList = (html: string) =>
    html.replace('</head>', () => `<meta name="own-labs" content="${content}" /></head>`);
  return { version, scripts, withList };
}

/** Checks the labs in this folder, and serves the good ones beside `pages`. */
export async function serveLabs(path: string, pages: PageHandler) {
  const folder = new LabFolder(path);
  if (folder.names.length === 0)
    console.error(`${path} has no lab yet. To write one: ${commandLine('new-lab')} ${join(path, 'my-lab')}\n`);
  await folder.update();
  /** Earlier versions stay, because a page without a room doesn't reload itself. */
  const scripts = new Map<string, Buffer>();
  let site: ReturnType<typeof siteOf>;
  const update = () => {
    site = siteOf(folder, '/');
    for (const [file, text] of site.scripts) scripts.set(`/${file}`, gzipSync(text));
  };
  update();

  const servePage: PageHandler = (request, response, next) => {
    const script = scripts.get(request.url!);
    if (script) {
      const headers = {
        'Content-Type': 'text/javascript',
        'Content-Encoding': 'gzip',
        'Cache-Control': CACHE_FOR_EVER,
      };
      return void response.writeHead(200, headers).end(script);
    }
    if (request.url!.endsWith('.html')) {
      // The document is changed on its way out, so it must come whole and as text.
      delete request.headers['accept-encoding'];
      delete request.headers['if-none-match'];
      const end = response.end.bind(response);
      response.end = (html?: unknown) => {
        if (!response.headersSent) for (const header of ['Content-Length', 'ETag']) response.removeHeader(header);
        return end(site.withList(String(html ?? '')));
      };
    }
    pages(request, response, next);
  };
  const watch = (onChange: () => void) =>
    folder.watch(() => {
      update();
      onChange();
    });
  return { pages: servePage, version: () => site.version, watch };
}
