import { expect, test } from 'vitest';
import { describeSlide } from '#client/views/slides/describe.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { teamPicture } from '#src/lesson/lab-kit/live-pictures.ts';
import { NOTHING_IMAGINED, slidesOf, factsOf } from '#src/lesson/lab-kit/telling.ts';
import type { Slide } from '#src/room/slides/slide.ts';
import { actorsIn, arrowsIn } from '#src/room/slides/view.ts';
import { textOf } from '#src/room/slides/words.ts';
import { SIMULATED_LABS } from '../../../../support/simulated/lab-variants.ts';
import { castOf, tellRound } from '../../../../support/simulated/told-rounds.ts';
import { courseLab, pressing } from '../../../../support/simulated/course-lab.ts';

const sentencesOf = (slides: readonly Slide[]) => slides.map(({ says }) => textOf(says, () => 'X')).join('\n');

const firstTeamOf = (lab: TeamLab, changes = {}, nodes = 7) => tellRound(lab, { nodes, seed: 1, changes }).teams[0]!;

test.for(SIMULATED_LABS)('what a screen reader gets of a round of $name', (lab) => {
  const { players, teams } = tellRound(lab, { nodes: 7, seed: 1 });
  const cast = castOf(players, false);
  const texts = teams[0]!.slides.map((slide) => describeSlide(slide, cast).join('\n  '));
  expect(texts.join('\n')).toMatchSnapshot();
});

test('a round without the lab’s case says so, and all that follows is imagined', async () => {
  const { slides } = firstTeamOf(pressing(await courseLab('all-or-nothing'), 'vote', false), { mayVoteNo: true });
  expect(sentencesOf(slides)).toMatch(/^Nobody paid, because not everyone voted yes/);
  expect(new Set(slides.flatMap(({ panels }) => panels.map(({ isImagined }) => isImagined)))).toEqual(new Set([true]));
});

test('the slides say so if a general chooses before the messengers have arrived', async () => {
  const { slides } = firstTeamOf(
    pressing(await courseLab('two-generals'), 'attack', true),
    { messages: 8, loss: 0 },
    2,
  );
  expect(sentencesOf(slides)).toContain('X didn’t follow the plan');
});

test('somebody who learns alone sees their own pair', async () => {
  const lab = await courseLab('two-generals');
  const { seen } = firstTeamOf(lab);
  for (const [{ id: learner }] of seen.groups) {
    const [, ofPair] = slidesOf(lab, { ...seen, learner }, NOTHING_IMAGINED)!;
    expect(actorsIn(ofPair!.panels[0]!).map(({ id }) => id)).toContain(learner);
  }
});

/** Phones also fall asleep by themselves, and then nobody sees when. */
test('a late write is told, even if nobody saw its writer fall asleep', async () => {
  const lab = await courseLab('sleeping-holder');
  const { seen, slides } = firstTeamOf(lab, {}, 4);
  const groups = seen.groups.map((group) => group.map((player) => ({ ...player, downAt: null })));
  expect(sentencesOf(slidesOf(lab, { ...seen, groups: groups as never }, NOTHING_IMAGINED)!)).toBe(sentencesOf(slides));
});

test('no herd is told of if a slow network has kept the waiting nodes from noticing the releases', async () => {
  const lab = await courseLab('one-lock-for-all');
  const { seen, slides } = firstTeamOf(lab);
  const historyOf: typeof seen.historyOf = (group) => {
    const history = seen.historyOf(group);
    const second = history.reports.find(({ reported }) => reported['notificationCount'] > 0)!.id;
    return { ...history, reports: history.reports.filter(({ id }) => id === second) };
  };
  expect(sentencesOf(slides)).toContain('a whole herd');
  expect(sentencesOf(slidesOf(lab, { ...seen, historyOf }, NOTHING_IMAGINED)!)).not.toContain('a whole herd');
});

test('the slides don’t say that only the minority waited, if the majority waited just as long', async () => {
  const lab = await courseLab('the-last-seat');
  const { seen, slides } = firstTeamOf(lab);
  const groups = seen.groups.map((group) =>
    group.map((player) => ({ ...player, reported: { ...player.reported, raftWaitMs: 9_000 } })),
  );
  expect(sentencesOf(slides)).toContain('the minority waited');
  expect(sentencesOf(slidesOf(lab, { ...seen, groups: groups as never }, NOTHING_IMAGINED)!)).toContain(
    'reaching a quorum took time',
  );
});

test('if one café’s last messages aren’t in the trace, the slides show another one’s', async () => {
  const lab = await courseLab('undo-the-coffee');
  const { seen } = firstTeamOf(lab, {}, 8);
  for (const [late] of seen.groups) {
    const historyOf: typeof seen.historyOf = (group) => {
      const history = seen.historyOf(group);
      return { ...history, messages: history.messages.filter(({ type }) => type !== 'undo' || group[0] !== late) };
    };
    const arrows = slidesOf(lab, { ...seen, historyOf }, NOTHING_IMAGINED)!.flatMap(({ panels }) =>
      panels.flatMap(arrowsIn),
    );
    expect(JSON.stringify(arrows)).toContain('undo');
  }
});

test('without signatures, three generals are never marked as sure to agree, and obeying the commander splits them', async () => {
  const lab = await courseLab('traitors');
  for (const changes of [{ ties: 'obey' }, { lies: 'any' }, { lies: 'none' }])
    expect(lab.question({ ...defaultSettings(lab), ...changes }, 7).answers).toContainEqual({
      right: 'Groups of four',
    });
  const { seen } = firstTeamOf(lab, { ties: 'obey' });
  expect(factsOf(lab, seen.groups, seen.settings).outcome).toBe('Groups of four');
});

test('LAB-7 while they play, the projector shows neither the traitor nor an order', async () => {
  const lab = await courseLab('traitors');
  const { groups, settings, historyOf } = firstTeamOf(lab).seen;
  const picture = teamPicture(lab.look, groups[0], settings, historyOf(groups[0]).messages);
  expect(picture.arrows).not.toEqual([]);
  expect(JSON.stringify(picture)).not.toMatch(/lies|traitor|attack|stay|tone/);
});

test('participants in doubt are only blocked if they can’t reach the one who knows', async () => {
  const lab = await courseLab('all-or-nothing');
  const paidWhileDown = (asks: string) => {
    const [{ upAt }, ...participants] = firstTeamOf(lab, { asks }).seen.groups[0];
    return participants.filter(({ reportedAt }) => reportedAt['didCommit']! < upAt!).length;
  };
  expect([paidWhileDown('all, but one is cut off'), paidWhileDown('all')]).toEqual([1, 6]);
});

test('the odds of a quick rumour are only called poor in a group in which they are', async () => {
  const lab = await courseLab('rumours');
  const hasOdds = (nodes: number) => sentencesOf(firstTeamOf(lab, {}, nodes).slides).includes('takes luck');
  expect([3, 7].map(hasOdds)).toEqual([false, true]);
});
