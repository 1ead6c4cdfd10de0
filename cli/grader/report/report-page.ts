import { render } from 'svelte/server';
import type { StoryView } from '#src/room/lesson/story.ts';
import StoryPicture from '#client/views/story/StoryPicture.svelte';
import CrdtStory from '#client/pages/write/crdt/CrdtStory.svelte';
import base from '#client/ui/base.css?inline';
import tokens from '#client/ui/tokens.css?inline';
import { plainText } from './plain-text.ts';
import type { CrdtStoryProps } from '../result.ts';

/** One step in a student's HTML report. */
export interface ReportSection {
  readonly title: string;
  readonly text: string;
  readonly story: StoryView | null;
  readonly crdtStory?: CrdtStoryProps | undefined;
}

const PAGE_CSS = `
body { max-width: 1100px; margin: 32px auto; padding: 0 24px; overflow: auto; }
h1 { font-size: 2rem; } h2 { margin-top: 48px; } .story { height: 480px; margin-top: 24px; display: grid; }
.crdt-story { max-width: 760px; margin-top: 16px; }`;

const plain = (text: string) => plainText(text).replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** Svelte escapes the texts of a picture, but some of them are a student's, and may have any length. */
const withPlainTexts = <Story>(story: Story) =>
  JSON.parse(
    JSON.stringify(story, (_key, value: unknown) => (typeof value === 'string' ? plainText(value) : value)),
  ) as Story;

export function pageOf(title: string, sections: readonly ReportSection[]): string {
  const heads = new Set<string>();
  const parts = sections.map(({ title: step, text, story, crdtStory }) => {
    const picture = crdtStory
      ? render(CrdtStory, { props: withPlainTexts(crdtStory) })
      : story && render(StoryPicture, { props: { story: withPlainTexts(story) } });
    if (picture) heads.add(picture.head);
    const figure = picture ? `<div class="${crdtStory ? 'crdt-story' : 'story'}">${picture.body}</div>` : '';
    return `<h2>${plain(step)}</h2><p>${plain(text)}</p>${figure}`;
  });
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${plain(title)}</title>
<style>${tokens}${base}${PAGE_CSS}</style>
${[...heads].join('')}
<h1>${plain(title)}</h1>
${parts.join('\n')}
</html>
`;
}
