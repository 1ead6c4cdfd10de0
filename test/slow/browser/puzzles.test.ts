import { expect, onTestFinished, test } from 'vitest';
import { moveCountText, moveSentence } from '#client/views/puzzle/move-texts.ts';
import { PUZZLES } from '#src/course/puzzles.ts';
import { launchBrowser } from '../../support/browsers/browser.ts';
import { PHONE_SCREEN } from '../../support/phones/phone.ts';
import { startTestServer } from '../../support/server/server.ts';
import { listenForErrors } from '../../gallery/faults.ts';
import { PUZZLE } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { playedPuzzle } from '../../support/tabs/played-puzzle.ts';

test('on a phone, two failures bring a hint, two moves solve a puzzle, and its tick stays', async () => {
  const server = await startTestServer();
  onTestFinished(() => server.stop());
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const phone = await browser.newContext(PHONE_SCREEN);
  const page = await phone.newPage();
  const errors = listenForErrors(page);
  const tap = (name: string | RegExp) => page.getByRole('button', { name }).first().tap();
  const moves = page.getByRole('list', { name: PUZZLE.moves });
  const { title, puzzle, result, messages } = await playedPuzzle('empty-handed');
  const [request, reply] = [messages[0]!, messages[1]!];
  const retry = (await playedPuzzle('empty-handed', [{ message: reply.number, do: 'lose' }])).messages[2]!;
  const hint = words(page, puzzle.hint);

  await page.goto(`${server.origin}/puzzles`);
  await page.getByRole('link', { name: title }).tap();
  await sees(page, 'puzzle-result-untouched', result);
  expect(page.url()).toBe(`${server.origin}/puzzles#empty-handed`);

  // Two moves in vain are the first failure.
  await tap(PUZZLE.message(reply));
  await tap(PUZZLE.lose);
  await sees(moves, 'next-move');
  await tap(PUZZLE.message(retry));
  await tap(PUZZLE.lose);
  await sees(page, 'puzzle-result-failed');
  expect(await hint.count()).toBe(0);

  // Taking a move back is the second.
  await tap(PUZZLE.startAgain);
  await sees(page, 'puzzle-result-untouched');
  await tap(PUZZLE.message(request));
  await tap(PUZZLE.duplicate);
  await tap(PUZZLE.undo(1));
  // It's offered, not forced on anybody.
  await hint.waitFor({ state: 'attached' });
  expect(await hint.isVisible()).toBe(false);
  await words(page, PUZZLE.hint).click();
  await hint.waitFor();
  await sees(page, 'puzzle-result-untouched');

  await tap(PUZZLE.message(request));
  await tap(PUZZLE.pause(request.to));
  await words(moves, moveSentence({ message: request.number, do: 'pause', node: 'receiver' }, request)).waitFor();
  await tap(PUZZLE.message(retry));
  await tap(PUZZLE.pause(retry.to));
  await sees(page, 'puzzle-solved', moveCountText(2));

  await tap(PUZZLE.next);
  const { default: next } = await PUZZLES.get('good-statistics')!.load();
  await page.getByRole('heading', { name: next.goal }).waitFor();
  await sees(page, 'puzzle-result-untouched');
  expect([await moves.getByRole('listitem').count(), await words(page, PUZZLE.hint).count()]).toEqual([0, 0]);

  const later = await phone.newPage();
  await later.goto(`${server.origin}/puzzles`);
  await sees(later, 'solved-puzzles', 1, PUZZLES.size);
  const ticked = later.getByRole('link').filter({ has: later.getByRole('img', { name: PUZZLE.solved }) });
  expect(await ticked.getAttribute('href')).toBe('#empty-handed');
  expect(errors.take()).toEqual([]);
});
