import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { IconifyJSON } from '@iconify-json/fluent-emoji-flat';
import type { Plugin } from 'vite';
import { type Face, FACES } from '#src/node/faces.ts';

/** The faces whose icons have other names in Fluent Emoji. */
const ICON_NAMES: { readonly [Name in Face]?: string } = {
  Tiger: 'tiger-face',
  Rabbit: 'rabbit-face',
  Cat: 'cat-face',
  Mouse: 'mouse-face',
  Bee: 'honeybee',
  Gecko: 'lizard',
  Phoenix: 'phoenix-bird',
  Squirrel: 'chipmunk',
  Ladybird: 'lady-beetle',
};

/** Makes a file of each face, so that a page only fetches those that it draws, and no script has to list them. */
export function faces(): Plugin {
  const files = new Map([...pictures(), ['LICENSE.txt', licence()]]);
  // Browsers keep whatever is in `assets/`, so the folder's name changes with its contents.
  const folder = `assets/faces-${createHash('sha256')
    .update([...files].join())
    .digest('hex')
    .slice(0, 8)}/`;
  return {
    name: 'faces',
    config: ({ base = '/' }) => ({ define: { FACES_URL: JSON.stringify(base + folder) } }),
    generateBundle() {
      for (const [name, source] of files) this.emitFile({ type: 'asset', fileName: folder + name, source });
    },
    configureServer({ middlewares }) {
      for (const face of FACES)
        middlewares.use(`/${folder}${face}.svg`, (_request, response) => {
          response.setHeader('Content-Type', 'image/svg+xml').end(files.get(`${face}.svg`));
        });
    },
  };
}

function pictures(): [fileName: string, svg: string][] {
  const { icons, width, height } = createRequire(import.meta.url)(
    '@iconify-json/fluent-emoji-flat/icons.json',
  ) as IconifyJSON;
  return FACES.map((face) => {
    const icon = icons[ICON_NAMES[face] ?? face.toLowerCase()];
    if (!icon) throw new Error(`Fluent Emoji has no icon for ‘${face}’. Name one in ICON_NAMES.`);
    return [
      `${face}.svg`,
      `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}">${icon.body}</svg>`,
    ];
  });
}

/** The package only links to its licence, which is the MIT licence, like ours. */
function licence(): string {
  const ours = readFileSync(new URL('../../../LICENSE', import.meta.url), 'utf8');
  const theirs = ours.replace(/^Copyright .*/m, 'Copyright (c) Microsoft Corporation.');
  return `These pictures are from https://github.com/microsoft/fluentui-emoji\n\n${theirs}`;
}
