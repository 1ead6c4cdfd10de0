import { expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { advanceScript } from '#src/lesson/lab-kit/director.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { divideIntoGroups, groupSizes, newRound, RoundState } from '#src/lesson/lab-kit/round.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { TracedIncarnation } from '../../../../support/traces/incarnation.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';
import { VOTES, Votes } from '#src/lesson/lab-kit/votes.ts';

const lab = await courseLab('all-or-nothing');

const [A, B] = [testNodeId(1), testNodeId(2)];

function roundStateOf(gone: readonly NodeId[] = []): RoundState {
  return new RoundState(lab, {
    number: 2,
    settings: {},
    groups: [[A, B]],
    gone,
    secrets: {},
  });
}
const ready = (isBack = false, round = 2) =>
  ({ type: 'annotation', protocol: lab.name, kind: 'ready', detail: { round, isBack } }) as const;

test('a crash counts in the round in which it happened, and not in the next one', () => {
  const roundState = roundStateOf();
  const [first, second] = [new TracedIncarnation(A), new TracedIncarnation(A, 2)];
  roundState.add(first.did(1, ready(false, 1)));
  roundState.add(first.did(2, { type: 'crash' }));
  roundState.add(second.did(5, { type: 'start' }));
  roundState.add(second.did(6, ready()));
  expect(roundState.playerView(A)).toMatchObject({ downAt: null, isUp: true });
  roundState.add(second.did(7, { type: 'crash' }));
  expect(roundState.playerView(A)).toMatchObject({ downAt: 7, isUp: false });
});

test('LEAD-14 only a player’s choice is open, and only until its page is reloaded', () => {
  const roundState = roundStateOf();
  const detail = { round: 2, question: 'vote', isOpen: true };
  const asked = { type: 'annotation', protocol: lab.name, kind: 'asked', detail } as const;
  const player = new TracedIncarnation(A);
  roundState.add(new TracedIncarnation(testNodeId(3)).did(1, asked));
  roundState.add(player.did(1, ready()));
  roundState.add(player.did(2, asked));
  expect(roundState.openChoices).toMatchObject([{ id: A }]);
  roundState.add(player.did(3, ready(true)));
  expect(roundState.openChoices).toEqual([]);
});

test('a node whose page was reloaded has been down, though nobody was told', () => {
  const roundState = roundStateOf();
  const incarnation = new TracedIncarnation(A, 3);
  roundState.add(incarnation.did(5, { type: 'start' }));
  roundState.add(incarnation.did(6, ready(true)));
  expect(roundState.playerView(A)).toMatchObject({ downAt: 5, upAt: 5, isUp: true });
});

test.for([
  { code: '{"commit.ts":"// mine"}', ownCode: { 'commit.ts': '// mine' }, gone: [] },
  { code: '{"commit.ts":1}', ownCode: null, gone: [A] },
  { code: '{"Rude words":""}', ownCode: null, gone: [A] },
  { code: 'not JSON', ownCode: null, gone: [A] },
])('LAB-12 a student’s code is checked as it arrives: $code', ({ code, ownCode, gone }) => {
  const roundState = roundStateOf();
  const detail = { round: 2, code };
  roundState.add(new TracedIncarnation(A).did(1, { type: 'annotation', protocol: lab.name, kind: 'own code', detail }));
  expect({ ownCode: roundState.playerView(A)!.ownCode, gone: roundState.gone }).toEqual({ ownCode, gone });
});

test('a student’s changed answer replaces the first, in whichever order the two arrive', () => {
  const student = new TracedIncarnation(A);
  const events = ['Yes', 'No'].map((text, nth) =>
    student.did(nth + 1, { type: 'annotation', protocol: VOTES, kind: 'answered', detail: { round: 2, text } }),
  );
  for (const arrived of [events, events.toReversed()]) {
    const votes = new Votes();
    for (const event of arrived) votes.add(event);
    const question = { title: '', setup: '', text: '', answers: ['Yes', 'No'] };
    expect(votes.byStudent({ number: 2, question })).toEqual(new Map([[A, 'No']]));
  }
});

test('a page that was reloaded in a later step waits until it has heard from everybody', () => {
  const roundState = roundStateOf();
  const quick = { ...lab, steps: () => [{ label: 'Nothing happens', until: () => true }] };
  const isOver = () => advanceScript(quick, {}, { step: 1, cues: {}, links: [], gone: [] }, roundState).isOver;
  roundState.add(new TracedIncarnation(A).did(1, ready()));
  expect(isOver()).toBe(false);
  roundState.add(new TracedIncarnation(B).did(1, ready()));
  expect(isOver()).toBe(true);
});

test('LAB-7 a role’s title doesn’t give away its secret', async () => {
  const ids = Array.from({ length: 12 }, (_, i) => testNodeId(i));
  const labs = await Promise.all(TEAM_LABS.map(async ({ name }) => await courseLab(name)));
  const withSecrets = labs.filter(({ group }) => group.secrets !== undefined);
  const { next: random } = new Random(1);
  expect(withSecrets.length).toBeGreaterThan(3);
  for (const one of withSecrets) {
    const settings = defaultSettings(one);
    const groups = divideIntoGroups(groupSizes(one, settings, ids.length, ids.length), ids);
    const round = newRound(one, 1, settings, groups, random);
    const titleOf = (seen: object) => one.look.role(seen as never, settings, String).title;
    for (const group of new RoundState(one, round).groups())
      for (const seen of group)
        expect(group.map(({ secret }) => titleOf({ ...seen, secret }))).toEqual(group.map(() => titleOf(seen)));
  }
});

test('a round that has lost somebody whom it needs has no group left', () => {
  expect(roundStateOf().groups()).toHaveLength(1);
  expect(roundStateOf([A]).groups()).toEqual([]);
});
