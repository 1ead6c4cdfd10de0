import { expect, onTestFinished, test } from 'vitest';
import { PUZZLES } from '#src/course/puzzles.ts';
import { launchBrowser } from '../../support/browsers/browser.ts';
import { PHONE_SCREEN } from '../../support/phones/phone.ts';
import { startTestServer } from '../../support/server/server.ts';
import { listenForErrors } from '../../gallery/faults.ts';

test('PUZZLE-4 on a phone, two failures bring a hint, two moves solve a puzzle, and its tick stays', async () => {
  const server = await startTestServer();
  onTestFinished(() => server.stop());
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const phone = await browser.newContext(PHONE_SCREEN);
  const page = await phone.newPage();
  const errors = listenForErrors(page);
  const tap = (name: string | RegExp) => page.getByRole('button', { name }).first().tap();
  const moves = page.getByRole('list', { name: 'Your moves' });
  const hint = page.getByText('You haven’t got enough moves to lose five replies.');

  await page.goto(`${server.origin}/puzzles`);
  await page.getByRole('link', { name: /Paid, but empty-handed/ }).tap();
  await page.getByText('Without a move: The shop sold Ada one ticket.').waitFor();
  expect(page.url()).toBe(`${server.origin}/puzzles#empty-handed`);

  // Two moves in vain are the first failure.
  await tap(/Ben → Ada ticket/);
  await tap('Lose it');
  await moves.getByText('Select a message for your next move.').waitFor();
  await tap(/Ada → Ben buy, again/);
  await tap('Lose it');
  await page.getByText('Not yet.').waitFor();
  expect(await hint.count()).toBe(0);

  // Taking a move back is the second.
  await tap('Start again');
  await page.getByText('Without a move:').waitFor();
  await tap(/Ada → Ben buy/);
  await tap('Deliver it twice');
  await tap('Undo move 1');
  // It's offered, not forced on anybody.
  await hint.waitFor({ state: 'attached' });
  expect(await hint.isVisible()).toBe(false);
  await page.getByText('Hint', { exact: true }).click();
  await hint.waitFor();
  await page.getByText('Without a move:').waitFor();

  await tap(/Ada → Ben buy/);
  await tap('Pause Ben for 3 s');
  await moves.getByText('Ben is paused after receiving ‘buy’.').waitFor();
  await tap(/Ada → Ben buy, again/);
  await tap('Pause Ben for 3 s');
  await page.getByText('You did it in two moves.').waitFor();

  await tap('Next puzzle');
  await page.getByRole('heading', { name: /^Make the round last/ }).waitFor();
  await page.getByText('Without a move:').waitFor();
  expect([await moves.getByRole('listitem').count(), await page.getByText('Hint').count()]).toEqual([0, 0]);

  const later = await phone.newPage();
  await later.goto(`${server.origin}/puzzles`);
  await later.getByText(`You have solved 1 of ${PUZZLES.size}.`).waitFor();
  const ticked = later.getByRole('link').filter({ has: later.getByRole('img', { name: 'solved' }) });
  expect(await ticked.getAttribute('href')).toBe('#empty-handed');
  expect(errors.take()).toEqual([]);
});
