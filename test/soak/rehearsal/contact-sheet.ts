import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { launchBrowser } from '../../support/browsers/browser.ts';
import { countsOf, type Picture, type Report, type StepReport } from './report.ts';

/** Two pairs of pictures side by side are still large enough to read. */
const SHEET_WIDTH_PX = 2000;

/** An image viewer shrinks a long picture until nothing can be read, so each overview has only this many steps. */
const STEPS_PER_OVERVIEW = 5;

const STYLE = `
  body { margin: 16px; font: 16px/1.35 system-ui, sans-serif; color: #111; background: #fff; }
  section { padding: 4px 8px; border-top: 1px solid #888; }
  h2, ul { margin: 6px 0; }
  .pictures { display: grid; grid-template-columns: repeat(2, 1fr); gap: 8px 24px; }
  figure { margin: 0; display: grid; grid-template-columns: 1280fr 333fr; gap: 0 6px; }
  figcaption { grid-column: span 2; }
  img { display: block; width: 100%; outline: 1px solid #888; }
  .overview .pictures { grid-template-columns: repeat(4, 1fr); font-size: 13px; }
  .overview ul { display: none; }`;

/**
 * Replaces `folder` with the report as text, the contact sheet as `index.html`, and pictures of that sheet: overviews,
 * and one for each step.
 */
export async function saveContactSheet(report: Report, folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true });
  await mkdir(join(folder, 'pictures'), { recursive: true });
  for (const picture of report.steps.flatMap(({ pictures }) => pictures))
    for (const screen of SCREENS) await writeFile(join(folder, fileOf(picture, screen)), picture[screen]);
  await writeFile(join(folder, 'report.txt'), `${[report.title, summaryOf(report), ...report.steps].join('\n\n')}\n`);
  const sheet = join(folder, 'index.html');
  await writeFile(sheet, htmlOf(report));

  const browser = await launchBrowser();
  try {
    const page = await browser.newPage({ viewport: { width: SHEET_WIDTH_PX, height: SHEET_WIDTH_PX } });
    await page.goto(pathToFileURL(sheet).href);
    const sections = await page.locator('section').all();
    for (const [index, section] of sections.entries())
      await section.screenshot({ path: join(folder, `step-${report.steps[index]!.number}.png`) });
    await page.evaluate(() => document.body.classList.add('overview'));
    for (const [index, part] of (await page.locator('article').all()).entries())
      await part.screenshot({ path: join(folder, `overview-${index + 1}.png`) });
  } finally {
    await browser.close();
  }
}

const SCREENS = ['projector', 'phone'] as const;

const fileOf = ({ name }: Picture, screen: (typeof SCREENS)[number]) => `pictures/${name}-${screen}.png`;

function summaryOf(report: Report): string {
  const counts = countsOf(report).map(({ title, count }) => `${title}: ${count}`);
  return [report.failure ?? 'The plan was taught to its end.', ...counts].join('\n');
}

function htmlOf(report: Report): string {
  const parts: string[] = [];
  for (let first = 0; first < report.steps.length; first += STEPS_PER_OVERVIEW) {
    const steps = report.steps.slice(first, first + STEPS_PER_OVERVIEW);
    parts.push(`<article>${steps.map(sectionOf).join('\n')}</article>`);
  }
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>${escaped(report.title)}</title>
<style>${STYLE}</style>
<h1>${escaped(report.title)}</h1>
<pre>${escaped(summaryOf(report))}</pre>
${parts.join('\n')}
</html>
`;
}

function sectionOf({ heading, pictures, lines }: StepReport): string {
  const items = lines.map(({ kind, text }) => `<li><b>${kind}</b> ${escaped(text)}</li>`);
  return `<section>
<h2>${escaped(heading)}</h2>
<div class="pictures">${pictures.map(figureOf).join('\n')}</div>
<ul>${items.join('\n')}</ul>
</section>`;
}

function figureOf(picture: Picture): string {
  const images = SCREENS.map((screen) => {
    const file = fileOf(picture, screen);
    return `<a href="${file}"><img src="${file}" alt="The ${screen}"></a>`;
  });
  return `<figure>${images.join('')}<figcaption><b>${picture.name}</b> ${escaped(picture.caption)}</figcaption></figure>`;
}

const escaped = (text: string) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
