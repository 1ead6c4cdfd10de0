import * as v from 'valibot';
import { expect, test, vi } from 'vitest';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { TEAM_LABS } from '#src/course/contents.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import type { PlayerGroups } from '#src/lesson/lab-kit/players.ts';
import { defaultSettings, answerTextOf } from '#src/lesson/lab-kit/question.ts';
import { ownPicture, teamPicture } from '#src/lesson/lab-kit/live-pictures.ts';
import { recordedActivitySchema } from '#src/room/activity/activity-schema.ts';
import { type LabWithResult, BLANK_LAB, withResult } from '#src/room/activity/activity.ts';
import { type RoundConditions, playRound } from '#src/simulator/rounds/lab-round.ts';
import { Random } from '#src/node/runtime/random.ts';
import { TracedIncarnation } from '../../../../support/traces/incarnation.ts';
import { SIMULATED_LABS } from '../../../../support/simulated/lab-variants.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { tries } from '../../../../support/tries.ts';
import { CAUSE } from '#src/lesson/lab-kit/cause.ts';
import { detailOfReport, REPORT_KIND, type ReportedFields, uncheckedFieldsIn } from '#src/lesson/lab-kit/report.ts';
import { actorsIn } from '#src/room/slides/view.ts';
import { NOTHING_IMAGINED, slidesOf } from '#src/lesson/lab-kit/telling.ts';
import { FRAMES, layOut } from '#client/views/slides/layout/panels.ts';
import { fixedSizesOf } from '#src/lesson/lab-kit/group-size.ts';
import { resultOf } from '#src/lesson/observer/team-lab-view.ts';
import { VOTES, Votes } from '#src/lesson/lab-kit/votes.ts';
import { guardedLab } from '../../../../support/simulated/course-lab.ts';

// Pages log what a lab couldn't handle, and go on.
vi.stubGlobal('reportError', () => {});

/** Some labs play in groups of four. One of two groups goes on. */
const CLASS = { nodes: 8, reportLossShare: 0, isBrief: true };

/** No field of any lab may hold these. In `npm test`, each lab gets one of them. */
const NONSENSE = ['x'.repeat(30_000), NaN, Infinity, Array(30_000).fill(0)];

/** Some fields may hold these, but no lab expects them. */
const UNLIKELY = [
  0,
  -1,
  0.5,
  1e308,
  true,
  false,
  null,
  '',
  'constructor',
  '1 '.repeat(900),
  testNodeId(99),
  [],
  [1e308, -1],
  ['constructor'],
  [null],
  {},
];

const changed = (reported: ReportedFields, to: (field: string) => ReportedFields[string]): ReportedFields =>
  Object.fromEntries(Object.keys(reported).map((field) => [field, to(field)]));

/** Makes the last player hostile: its reports reach the teacher's page with what `forge` returns instead of the truth. */
function withLiar(forge: (reported: ReportedFields, self: string) => ReportedFields): Partial<RoundConditions> {
  let liar: string | undefined;
  return {
    onProgress: ({ groups }) => (liar = groups.flat().at(-1)),
    onEvent(event) {
      if (event.type !== 'annotation' || event.kind !== REPORT_KIND || event.node !== liar) return;
      // Besides the reported fields, `detail` names the round and the message that caused the report.
      const { round, [CAUSE]: _cause, ...truth } = event.detail;
      Object.assign(event, { detail: { ...detailOfReport(forge(uncheckedFieldsIn(truth) ?? {}, liar)), round } });
    },
  };
}

/** Plays a round, which the teacher ends if it takes too long. */
async function play(name: string, some: Partial<RoundConditions>) {
  const lab = withSystemModels(await guardedLab(name));
  const settings = defaultSettings(lab);
  const played = playRound(lab, settings, 1, { ...CLASS, ...some });
  const question = { title: lab.title, setup: '', text: '', answers: answersOf(lab) };
  const activity: LabWithResult = { ...withResult(BLANK_LAB), lab: name, phase: 'result', settings, question };
  const result = resultOf(lab, activity, played.groups as PlayerGroups<AnyLabTypes>, false);
  return { ...played, activity: { ...activity, ...result } };
}

const answersOf = (lab: TeamLab) => lab.question(defaultSettings(lab), CLASS.nodes).answers.map(answerTextOf);
const problemsOf = (activity: LabWithResult) =>
  v.safeParse(recordedActivitySchema, activity).issues?.map(({ message }) => message) ?? [];

test.each(TEAM_LABS)('LAB-12 $name goes on without a node that reports nonsense', async ({ name }) => {
  const place = TEAM_LABS.findIndex((lab) => lab.name === name);
  for (const nonsense of NONSENSE.filter((_, i) => (place + i) % tries(NONSENSE.length, 1) === 0)) {
    const { stuckStep, groups, activity } = await play(
      name,
      withLiar((reported) => changed(reported, () => nonsense)),
    );
    expect([stuckStep, problemsOf(activity), groups.length > 0]).toEqual([null, [], true]);
  }
});

test.each(TEAM_LABS)('$name has a result, whatever a node reports', async ({ name }) => {
  const { next } = new Random(name);
  const unlikely = () => UNLIKELY[Math.floor(next() * UNLIKELY.length)]!;
  const { activity } = await play(
    name,
    withLiar((reported) => changed(reported, unlikely)),
  );
  expect(problemsOf(activity)).toEqual([]);
});

test.each(SIMULATED_LABS)('the live pictures of $name keep a node that the lab can’t read', async ({ name }) => {
  const lab = await guardedLab(name);
  const pictures = lab.look;
  const { groups, activity } = await play(name, {
    nodes: Math.max(4, fixedSizesOf(lab, defaultSettings(lab))[0] ?? 0),
  });
  const unreadable = new Proxy({}, { get: () => expect.unreachable('the lab can’t read this') });
  const [first, ...others] = groups[0]!;
  const liar = { ...first, reported: unreadable };
  const message = Object.setPrototypeOf({ from: liar.id, to: others[0]!.id, fate: undefined }, unreadable);

  const drawn = [
    teamPicture(pictures, [liar, ...others], activity.settings, [message]),
    ownPicture(pictures, liar, activity.settings, [message]),
  ];

  for (const picture of drawn) expect(actorsIn({ picture }).map(({ id }) => id)).toContain(liar.id);
  expect(() => pictures.ofClass?.([[liar, ...others]], activity.settings)).not.toThrow();
});

test('a node that says that it heard the rumour from itself doesn’t freeze the page', async () => {
  const liar = withLiar((reported, self) => ({ ...reported, heardInRound: 59, heardFrom: self }));
  const lab = await guardedLab('rumours');
  const { groups, seenOf } = playRound(lab, defaultSettings(lab), 1, { ...CLASS, ...liar, keepsTrace: true });
  const [tree] = slidesOf(lab, seenOf(groups as PlayerGroups<AnyLabTypes>), NOTHING_IMAGINED)!;
  expect(layOut(tree!.panels, FRAMES.slide, { cast: [] }).marks).toContainEqual(
    expect.objectContaining({ text: 'round 59' }),
  );
});

test('only answers on offer are counted', async () => {
  const lab = await guardedLab('did-it-arrive');
  const [offered] = answersOf(lab);
  const question = { title: lab.title, setup: '', text: '', answers: answersOf(lab) };
  const activity: LabWithResult = { ...withResult(BLANK_LAB), lab: lab.name, question };
  const votes = new Votes();
  [offered!, offered!, 'constructor', '__proto__', 'x'.repeat(30_000), 7].forEach((text, i) => {
    const detail = { round: 0, text };
    votes.add(
      new TracedIncarnation(testNodeId(i)).did(1, { type: 'annotation', protocol: VOTES, kind: 'answered', detail }),
    );
  });
  expect(votes.countsFor(activity)).toEqual({ [offered!]: 2 });
});
