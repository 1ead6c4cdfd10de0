import { render } from 'svelte/server';
import type { Timeline } from '#src/room/activity/timeline.ts';
import TimelinePicture from '#client/views/timeline/TimelinePicture.svelte';
import CrdtCounterexample from '#client/pages/write/crdt/CrdtCounterexample.svelte';
import baseCss from '#client/ui/base.css?inline';
import tokensCss from '#client/ui/tokens.css?inline';
import { safePlainText } from './plain-text.ts';
import type { CrdtCounterexampleProps } from '../result.ts';

/**
 * Renders the grader's report for one student as a single HTML file. A failed step gets a picture of its
 * counterexample, drawn by the same Svelte components as on the web pages.
 */

/** The part of the report about one step of the task. */
export interface ReportSection {
  readonly title: string;
  readonly text: string;
  readonly counterexample: Timeline | null;
  readonly crdtCounterexample?: CrdtCounterexampleProps | undefined;
}

const PAGE_CSS = `
body { max-width: 1100px; margin: 32px auto; padding: 0 24px; overflow: auto; }
h1 { font-size: 2rem; } h2 { margin-top: 48px; } .story { height: 480px; margin-top: 24px; display: grid; }
.crdt-story { max-width: 760px; margin-top: 16px; }`;

const safeHtml = (text: string) => safePlainText(text).replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** Shortens every string in a picture's data. Svelte escapes strings, but a student's may have any length. */
const withSafeTexts = <Props>(props: Props) =>
  JSON.parse(
    JSON.stringify(props, (_key, value: unknown) => (typeof value === 'string' ? safePlainText(value) : value)),
  ) as Props;

export function reportHtml(title: string, sections: readonly ReportSection[]): string {
  const headTags = new Set<string>();
  const sectionsHtml = sections.map(({ title: heading, text, counterexample, crdtCounterexample }) => {
    const picture = crdtCounterexample
      ? render(CrdtCounterexample, { props: withSafeTexts(crdtCounterexample) })
      : counterexample &&
        render(TimelinePicture, { props: { timeline: withSafeTexts(counterexample), hasFaces: false } });
    if (picture) headTags.add(picture.head);
    const figure = picture ? `<div class="${crdtCounterexample ? 'crdt-story' : 'story'}">${picture.body}</div>` : '';
    return `<h2>${safeHtml(heading)}</h2><p>${safeHtml(text)}</p>${figure}`;
  });
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${safeHtml(title)}</title>
<style>${tokensCss}${baseCss}${PAGE_CSS}</style>
${[...headTags].join('')}
<h1>${safeHtml(title)}</h1>
${sectionsHtml.join('\n')}
</html>
`;
}
