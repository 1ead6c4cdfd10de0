import * as v from 'valibot';
import { expect, test, vi } from 'vitest';
import template from '#src/course/template/lab.ts';
import printerLab from '#src/course/template/printer.ts';
import type { Seen } from '#src/lesson/lab-kit/history.ts';
import { protocolDefinitionOf } from '#src/lesson/lab-kit/lab-node.ts';
import { ownPicture, teamPicture } from '#src/lesson/lab-kit/live-pictures.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import { defaultSettings, markedRight } from '#src/lesson/lab-kit/question.ts';
import { factsOf } from '#src/lesson/lab-kit/telling.ts';
import type { Node } from '#src/node/runtime/node.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { Slide, StagePicture, TimePicture } from '#src/room/slides/slide.ts';
import { textOf, type Words } from '#src/room/slides/words.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';
import { tellRound } from '../../../../support/simulated/told-rounds.ts';
import type { PlayerGroup } from '#src/lesson/lab-kit/players.ts';
import { defineLabWith, defineLab } from '#src/lesson/lab-kit/define-lab.ts';
import { choice, pickRandom } from '#src/lesson/lab-kit/choice.ts';
import {
  annotationsOf,
  at,
  idOf,
  idsOf,
  orderedCluster,
  reload,
  sendsOf,
  step,
  stepAll,
} from '../../../../support/simulated/clusters.ts';

/** What the kit gives a lab that draws nothing itself. */

const lostUpdate = { ...template, name: 'lost-update', title: 'Lost update' };
const printer = { ...printerLab, name: 'printer', title: 'One printer' };
const passItOn = await courseLab('pass-it-on');
const readItTwice = await courseLab('read-it-twice');

/** Nodes are called by their places in the group. A lane lists its spans, and its arrows with where they lead. */
function inWords({ says, panels }: Slide, { groups }: Seen<AnyLabTypes>): string[] {
  const nameOf = (id: string) => `#${groups.flat().find((self) => self.id === id)!.indexInGroup}`;
  const text = (words: Words = []) => textOf(words, nameOf);
  const { lanes, arrows } = panels[0]!.picture as TimePicture;
  const laneText = ({ actor: { id }, spans }: (typeof lanes)[number]) =>
    [
      ...spans.map(({ from, thing }) => [from, `[${text(thing.text)}]`] as const),
      ...arrows
        .filter(({ from }) => from === id)
        .map(({ at, to, carries, fate }) => [at, `${text(carries.text)} ${fate ? '✗' : '→'} ${nameOf(to)}`] as const),
    ]
      .sort(([a], [b]) => a - b)
      .map(([, each]) => each);
  return [text(says), ...lanes.map((lane) => `${nameOf(lane.actor.id)}: ${laneText(lane).join(', ')}`)];
}

type History = ReturnType<Seen<AnyLabTypes>['historyOf']>;

const withHistory =
  (changesTo: (history: History) => Partial<History>) =>
  (seen: Seen<AnyLabTypes>): Seen<AnyLabTypes> => ({
    ...seen,
    historyOf: (group) => ({ ...seen.historyOf(group), ...changesTo(seen.historyOf(group)) }),
  });

const conclusionIn = (slides: readonly Slide[]) => slides.find(({ panels }) => panels[0]?.verdict?.tone)!;

test('a story has all that led to its witnesses’ reports, and the same choices in the variant that ends otherwise', () => {
  const { slides, seen } = tellRound(lostUpdate, { nodes: 3, seed: 1 }).teams[0]!;
  const imagined = slides.findLast(({ panels }) => panels[0]!.isImagined)!;
  expect([inWords(conclusionIn(slides), seen), inWords(imagined, seen)]).toMatchInlineSnapshot(`
    [
      [
        "#1 and #2 paid in €70, but #0 only has €50.",
        "#0: €0 → #1, €0 → #2, [has €20], [has €50]",
        "#1: [pays €20], set €20 → #0",
        "#2: [pays €50], set €50 → #0",
      ],
      [
        "The bank added each payment to the balance as it was then.",
        "#0: €0 → #1, €0 → #2, [has €20], [has €70]",
        "#1: [pays €20], add €20 → #0",
        "#2: [pays €50], add €50 → #0",
      ],
    ]
  `);
  expect(slides.at(-1)!.idea?.name).toBe('lost update');
});

test('a story of broken safety ends with the report that broke it, and has one try of each lost message', () => {
  const until = (group: PlayerGroup<AnyLabTypes>) => group.flatMap(({ reported }) => reported.reads ?? []).length === 9;
  const readingOn = { ...readItTwice, steps: () => [{ label: 'All read three times', until }] };
  const { slides, seen } = tellRound(readingOn, { nodes: 4, seed: 1 }).teams[0]!;
  expect(inWords(conclusionIn(slides), seen)).toMatchInlineSnapshot(`
    [
      "#2 read €10 after #1 had read €12. Their quorums only shared #1, who still had €10.",
      "#0: [writes], €12 ✗ #1, €12 ✗ #2, €12 → #3",
      "#1: [has €10], €10 → #3, [reads €12], €10 → #2",
      "#2: [has €10], [reads €10]",
      "#3: [has €10], [has €12], [reads €12], €12 → #1",
    ]
  `);
});

test('held requests cross without a loss, and bars overlap only if two have printed at once', () => {
  const { slides } = tellRound(printer, { nodes: 3, seed: 2 }).teams[0]!;
  const [real, imagined] = slides
    .filter(({ panels }) => panels[0]?.verdict?.tone)
    .map(({ panels }) => panels[0]!.picture as TimePicture);
  const overlapIn = ({ lanes }: TimePicture) => {
    const bars = lanes
      .map(({ spans }) => spans.filter(({ thing }) => thing.tone === 'pink'))
      .filter(({ length }) => length > 0);
    return [
      bars.length,
      Math.min(...bars.map((spans) => spans.at(-1)!.to)) > Math.max(...bars.map(([span]) => span!.from)),
    ];
  };
  expect([overlapIn(real!), overlapIn(imagined!)]).toEqual([
    [2, true],
    [2, false],
  ]);
  expect([real!.leftOutCount, real!.arrows.filter(({ fate }) => fate)]).toEqual([undefined, []]);
});

test('a node that gets two held messages in one instant is drawn as handling one after the other', () => {
  for (const seed of [1, 2, 3, 4]) {
    const { slides } = tellRound(printer, { nodes: 3, seed, changes: { tie: 'lower id wins' } }).teams[0]!;
    const { lanes, arrows } = slides.findLast(({ panels }) => panels[0]!.isImagined)!.panels[0]!.picture as TimePicture;
    const sentWhilePrinting = lanes.flatMap(({ actor, spans }) =>
      arrows.filter(
        ({ from, at }) =>
          from === actor.id && spans.some((span) => span.thing.tone === 'pink' && span.from < at && at < span.to),
      ),
    );
    expect(sentWhilePrinting).toEqual([]);
  }
});

test('a message doesn’t share the hold of one that had the same number before its sender restarted', () => {
  const restarting = defineLab({
    question: { setup: '', question: '', answers: [markedRight('Yes')] },
    group: { size: 2 },
    resumesAfterRestart: true,
    messages: { note: { body: {} } },
    reports: { isReady: v.boolean(), noteCount: v.number() },
    create(host) {
      let noteCount = 0;
      return {
        start() {
          if (host.self === host.group[0]) host.after(1_000, () => host.send(host.group[1]!, 'note', {}));
          else host.after(3_000, () => host.report({ isReady: true }));
        },
        note: () => host.report({ noteCount: ++noteCount }),
      };
    },
    links: ([writer, reader]) => [{ from: writer.id, to: reader.id, hold: !reader.reported.isReady }],
    steps: [
      { label: 'One note', until: ([_writer, reader]) => reader.reported.noteCount! >= 1 },
      {
        label: 'Another',
        onStart: (orders, [writer]) => orders.crash(writer.id, 1_000, { keepDisk: true }),
        until: ([_writer, reader]) => reader.reported.noteCount === 2,
      },
    ],
  });
  const { seen } = tellRound({ ...restarting, name: 'notes', title: '' }, { nodes: 2, seed: 1 }).teams[0]!;
  const { messages, reports } = seen.historyOf(seen.groups[0]);
  expect(messages.map(({ arrivesAt }) => arrivesAt)).toEqual(reports.flatMap(({ at, cause }) => (cause ? at : [])));
});

test('a class that takes minutes over its choices still gets its ‘What if’', () => {
  const altered = withHistory(({ choices }) => ({
    choices: choices.map((each) =>
      each.question === 'want' ? { ...each, afterMs: each.afterMs + 240_000, at: each.at + 240_000 } : each,
    ),
  }));
  const { slides } = tellRound(printer, { nodes: 3, seed: 1, altered }).teams[0]!;
  expect(slides.some(({ panels }) => panels[0]!.isImagined)).toBe(true);
});

test('reports with forged causes and times still make slides', () => {
  for (let seed = 0; seed < 20; seed++) {
    const { next } = new Random(`${seed}`);
    const altered = withHistory(({ reports, messages }) => ({
      reports: reports.map((each) => ({
        ...each,
        at: each.at * next(),
        cause: pickRandom(
          messages.filter(({ to }) => to === each.id),
          next,
        ),
      })),
    }));
    expect(tellRound(printer, { nodes: 3, seed: 1, altered }).teams[0]!.slides).not.toEqual([]);
  }
});

test('a ‘What if’ is the same round until the first decision that differs, and begins with that', () => {
  for (const seed of [1, 2, 4]) {
    const { slides, seen } = tellRound(printer, { nodes: 3, seed }).teams[0]!;
    const first = slides.find(({ panels }) => panels[0]!.isImagined)!;
    const before = ({ panels }: Slide, x = (first.panels[0]!.picture as TimePicture).cut!.at[0]!) =>
      (panels[0]!.picture as TimePicture).lanes.map(({ spans }) => spans.filter(({ from }) => from < x));
    expect(inWords(first, seen)[0]).toBe('#0 deferred the OK to #1.');
    expect(before(first)).toEqual(before(conclusionIn(slides)));
  }
});

test('a group of eight is drawn as eight', () => {
  const { look } = defineLabWith<AnyLabTypes>({ ...printer, group: { size: () => [8] }, look: {} });
  const { groups, settings } = tellRound(
    { ...lostUpdate, group: { ...lostUpdate.group, size: 8 }, steps: () => [] },
    { nodes: 8, seed: 1 },
  );
  const pictures = [look.setUp({}), teamPicture(look, groups[0]!, settings, [])] as StagePicture[];
  expect(pictures.map(({ rows }) => rows.flat().filter(({ sign }) => sign !== 'people').length)).toEqual([8, 8]);
});

test('a story has a message that its receiver kept until its student pressed a button', () => {
  const buffering = defineLab({
    question: { setup: '', question: '', answers: [markedRight('Yes')] },
    group: { size: 2 },
    messages: { note: { body: {} } },
    reports: { hasRead: v.boolean() },
    choices: { read: choice<boolean>({}) },
    create: (host) => ({
      start() {
        if (host.self === host.group[0]) host.send(host.group[1]!, 'note', {});
        else host.choose('read', [true], (hasRead) => host.report({ hasRead }));
      },
    }),
    steps: [{ label: 'One reads', until: ([_writer, reader]) => reader.reported.hasRead }],
    look: { reports: { hasRead: () => ({ text: 'reads' }) } },
  });
  const { slides, seen } = tellRound({ ...buffering, name: 'notes', title: '' }, { nodes: 2, seed: 1 }).teams[0]!;
  expect(inWords(slides[0]!, seen).slice(1)).toEqual(['#0: note → #1', '#1: [reads]']);
});

test('a report that seems earlier than its cause is still drawn after it', () => {
  const altered = withHistory(({ reports }) => ({
    reports: reports.map((each) => ({ ...each, at: each.at - (each.cause ? 40 : 0) })),
  }));
  const { slides } = tellRound(passItOn, { nodes: 4, seed: 1, changes: { relaying: 'never' }, altered }).teams[0]!;
  const { lanes, arrows } = conclusionIn(slides).panels[0]!.picture as TimePicture;
  const [news] = arrows;
  const hasIt = lanes.find(({ actor }) => actor.id === news!.to)!.spans.find(({ thing }) => thing.tone === 'blue')!;
  expect(hasIt.from).toBeGreaterThanOrEqual(news!.arrivesAt);
});

test('a node that floods its round with reports costs the teacher’s page no more than a hundred do', () => {
  const lookAtPaid = vi.fn(lostUpdate.look.reports['paid']);
  const watched = defineLabWith<AnyLabTypes>({
    ...lostUpdate,
    slides: undefined as never,
    look: { reports: { paid: lookAtPaid } },
  });
  const altered = withHistory(({ reports }) => {
    const payment = reports.find(({ fields }) => fields.includes('paid'))!;
    return { reports: [...reports, ...Array.from({ length: 5_000 }, () => ({ ...payment }))] };
  });
  const { slides } = tellRound({ ...lostUpdate, slides: watched.slides }, { nodes: 3, seed: 1, altered }).teams[0]!;
  expect(slides.at(-1)!.idea?.name).toBe('lost update');
  expect(lookAtPaid.mock.calls.length).toBeLessThan(500);
});

test('a round only shows the right answer if just those properties break that the lab breaks on purpose', () => {
  const broken = tellRound(lostUpdate, { nodes: 3, seed: 1 });
  const kept = tellRound(lostUpdate, { nodes: 3, seed: 1, changes: { bankAdds: true } });
  const outcomes = [broken, kept].flatMap(({ seen }) =>
    [broken, kept].map(({ settings }) => factsOf(lostUpdate, seen.groups, settings).outcome),
  );
  expect(outcomes).toEqual(['Yes', 'Yes', 'No', 'No']);
});

test('during a round, the projector shows no report, body or crash, and a phone only its own', () => {
  const { seen, settings } = tellRound(passItOn, { nodes: 4, seed: 1, changes: { relaying: 'always' } });
  const [group] = seen.groups;
  const { messages } = seen.historyOf(group);
  const projector = teamPicture(passItOn.look, group, settings, messages);
  expect(projector.rows.flat().flatMap(({ holds = [], state }) => [...holds, ...(state ? [state] : [])])).toEqual([]);
  expect(new Set(projector.arrows.map(({ carries, fate }) => JSON.stringify([carries, fate])))).toEqual(
    new Set(['[{"sign":"letter"},"flying"]']),
  );
  const phone = JSON.stringify(ownPicture(passItOn.look, group[1], settings, []));
  expect([phone.match(/has it/g)?.length, phone.includes('crashed')]).toEqual([1, false]);
});

test('a crashed node’s last message arrives, and it stays crashed and in its group after a reload', () => {
  const cluster = orderedCluster({ nodes: 4, protocols: (node) => node.add(protocolDefinitionOf(passItOn)) });
  const group = idsOf(cluster);
  const assignment = {
    number: 1,
    group,
    startingGroup: group,
    gone: [],
    secret: {},
    settings: defaultSettings(passItOn),
  };
  stepAll(cluster, (node) => node.assign(assignment));
  step(cluster, 0, (node) => node.choose('first', idOf(cluster, 1)));
  cluster.time.runFor(1_000);
  reload(cluster, 0);
  step(cluster, 0, (node) => node.assign(assignment));
  cluster.time.runFor(1_000);

  const hasNews = (index: number) =>
    annotationsOf(cluster, 'told', index).some(({ detail }) => detail['hasNews'] === true);
  expect([1, 2, 3].map(hasNews)).toEqual([true, false, false]);
  expect([annotationsOf(cluster, 'out'), at(cluster, 0).pendingChoices()]).toEqual([[], []]);
});

test('after `crash`, a node sends, asks, reports and handles nothing', () => {
  const create: typeof passItOn.create = (host) => ({
    start() {
      host.after(100, () => host.report({ relayed: true }));
      host.choose('relay', [true], () => {});
      if (host.self !== host.group[0]) return host.send(host.group[0]!, 'news', {});
      host.crash();
      host.send(host.group[1]!, 'news', {});
      host.report({ willRelay: true });
    },
    news: () => expect.unreachable('only a crashed node sends or gets this'),
  });
  const protocols = (node: Node) => node.add(protocolDefinitionOf({ ...passItOn, create }));
  const cluster = orderedCluster({ nodes: 2, protocols });
  const group = idsOf(cluster);
  stepAll(cluster, (node) =>
    node.assign({ number: 1, group, startingGroup: group, gone: [], secret: {}, settings: {} }),
  );
  cluster.time.runFor(1_000);

  expect(annotationsOf(cluster, 'told', 0).map(({ detail }) => detail['crashed'])).toEqual([true]);
  expect([0, 1].map((index) => at(cluster, index).pendingChoices().length)).toEqual([0, 1]);
  expect([sendsOf(cluster, 0).length, sendsOf(cluster, 1).length]).toEqual([0, 1]);
});
