import { expect, test } from 'vitest';
import { leadView, resultOf } from '#src/lesson/observer/lead-view.ts';
import { startingSettings, textOf } from '#src/lesson/lab-kit/lab.ts';
import { RoundState } from '#src/lesson/lab-kit/round.ts';
import shop from '#src/course/labs/did-it-arrive/lab.ts';
import lab from '#src/course/labs/rumours/lab.ts';
import traitors from '#src/course/labs/traitors/lab.ts';
import { NO_LESSON, type Lesson } from '#src/room/lesson/lesson.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

test('a page that has missed what nodes reported shows the measures that were saved with the result', () => {
  const ids = Array.from({ length: 7 }, (_, i) => testNodeId(i));
  const missed = { name: 'missed', label: 'Never heard it', isShare: false, value: 1, theory: 0 };
  const lesson: Lesson = {
    ...NO_LESSON,
    lab: lab.name,
    phase: 'result',
    size: 7,
    groups: [ids],
    settings: startingSettings(lab) as Lesson['settings'],
    measures: [missed],
  };
  const nodes = ids.map((id) => ({ id, name: id, isClassmate: true }));
  const notes = new RoundState(lab, lesson);
  const view = leadView({ lab, lesson, notes, nodes, rounds: [] });
  expect(view.measures).toEqual([missed]);
});

test('a round that the teacher ends early confirms no answer, and isn’t in the plots', () => {
  const settings = startingSettings(shop) as Lesson['settings'];
  const { groups } = playRound(shop, settings, 1, { nodes: 7, notesLost: 0 });
  const answers = shop.question(settings as never, 7).answers.map(textOf);
  const question = { title: '', before: '', ask: '', answers };
  const endedWith = (isEarly: boolean) =>
    resultOf(shop, { ...NO_LESSON, settings, question }, groups as never, isEarly);
  expect(endedWith(false)).toMatchObject({ outcome: answers[2], isDisturbed: false });
  expect(endedWith(true)).toMatchObject({ outcome: null, isDisturbed: true });
  expect(endedWith(true).result).toMatchInlineSnapshot(
    `"Ended early. 6 of you wanted one ticket each. The shop sold 9."`,
  );
});

test('a team waits for its sleeper, unless it has finished and everybody is ready', () => {
  const settings = startingSettings(shop) as Lesson['settings'];
  const { groups: finished } = playRound(shop, settings, 1, { nodes: 7, notesLost: 0 });
  const begun = finished.map((group) => group.map((player) => ({ ...player, reported: {} })));
  const ids = finished[0]!.map(({ id }) => id);
  const nodes = ids.map(
    (id, nth) => ({ id, name: `S${nth}`, isClassmate: false, state: nth ? 'joined' : 'asleep' }) as const,
  );
  const question = { title: '', before: '', ask: '', answers: [] };
  const lesson: Lesson = {
    ...NO_LESSON,
    lab: shop.name,
    phase: 'play',
    step: 1,
    size: 7,
    groups: [ids],
    settings,
    question,
  };
  const awaitedBy = (groups: unknown, areReady = true) => {
    const notes = { groups: () => groups, answers: () => new Map(), areReady, open: [] } as unknown as RoundState;
    const { sleepers, cards } = leadView({ lab: shop, lesson, notes, nodes, rounds: [] });
    return [sleepers, cards[0]!.waitingFor];
  };
  expect(awaitedBy(begun)).toEqual([['S0'], ['S0']]);
  expect(awaitedBy(finished)).toEqual([[], []]);
  expect(awaitedBy(finished, false)).toEqual([['S0'], ['S0']]);
});

test('the projector names a commander who dawdles, but doesn’t give a traitor away', () => {
  const settings = startingSettings(traitors) as Lesson['settings'];
  const { groups } = playRound(traitors, settings, 1, { nodes: 7, notesLost: 0 });
  const ids = groups.map((group) => group.map(({ id }) => id));
  const nodes = ids.flat().map((id, nth) => ({ id, name: `S${nth}`, isClassmate: false }));
  const lesson: Lesson = { ...NO_LESSON, lab: traitors.name, phase: 'play', size: 7, groups: ids, settings };
  const open = [
    { id: ids[1]![1], question: 'say' },
    { id: ids[1]![1], question: 'say' },
    { id: ids[0]![0], question: 'order' },
  ];
  const notes = { groups: () => groups, answers: () => new Map(), areReady: true, open } as unknown as RoundState;
  const { waitingFor, cards } = leadView({ lab: traitors, lesson, notes, nodes, rounds: [] });
  expect(waitingFor).toEqual(['S0', 'somebody']);
  expect(cards.map((card) => card.waitingFor)).toEqual([['S0'], ['somebody']]);
});
