import { expect, test } from 'vitest';
import { Random } from '#src/node/runtime/random.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { LIST_ENGINES } from '#src/protocols/board/shared-list.ts';
import { readStanding } from '#src/protocols/raft/grid/standing.ts';
import { LENSES, MAX_VOTERS } from '#src/room/live/live-class.ts';
import { wiresOf } from '#src/room/live/seating.ts';
import { PLAYS_ALL, tries } from '../../support/tries.ts';
import { stateOf, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { HostileStudent } from '../../support/virtual/monkey/hostile/hostile-student.ts';
import { MOVES } from '../../support/virtual/monkey/hostile/moves.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';

/** A live class in which everybody does things at random, a third sleeps, and one student lies. */

const ACTION_COUNT = 60;
const LOOK_EVERY_MS: Milliseconds = 100;

/** The projector learns of a plug or a cut from the nodes' reports, and the nodes of a wall from the server. */
const LAG_MS: Milliseconds = 1_500;

const RUNS = (PLAYS_ALL ? [4, 28, 60] : [4, 12]).flatMap((size) =>
  Array.from({ length: tries(1, size > 4 ? 2 : 10) }, (_, run) => ({ size, run })),
);

test.for(RUNS)('LIVE-2 LIST-1 GRID-1 LENS-2 the monkey plays the live class with $size, run $run', async ({ size }) => {
  const room = await openClass();
  const { teacher, world } = room;
  const random = new Random(world.seed);
  const oneOf = <Item>(items: readonly Item[]) => items[random.below(items.length)]!;
  const hostile = new HostileStudent(room.scan());
  const honest = await room.join(size - 1);
  await hostile.student.isInside();
  await teacher.order(({ choose }) => choose({ studentsMayUnplug: true }));
  const live = await VirtualLiveClass.open(room);
  hostile.takeOverLinks();

  const keyOf = (ends: readonly NodeId[]) => ends.toSorted().join(' and ');
  /** When each link was drawn as open. A liar can have its own drawn as down, and use them all the same. */
  const drawnAt = new Map<string, Milliseconds[]>();
  const look = (): void => {
    for (const { ends, state } of live.view.activity.links) {
      if (state === 'cut' || (state === 'down' && !ends.includes(hostile.student.id))) continue;
      if (!drawnAt.has(keyOf(ends))) drawnAt.set(keyOf(ends), []);
      drawnAt.get(keyOf(ends))!.push(world.now);
    }
    teacher.page.after(LOOK_EVERY_MS, look);
  };
  look();

  /** A phone that wakes up still gets what was sent to it before, so a message counts from when it was sent. */
  const sentAt = new Map<string, Milliseconds>();
  const crossings: { readonly link: string; readonly at: Milliseconds; readonly protocol: string }[] = [];
  const leaderByTerm = new Map<string, Set<NodeId>>();
  const candidacies = new Set<string>();
  /** What each thing's author had when it was added. */
  const seenBefore = new Map<string, readonly string[]>();
  function note(event: TraceEvent): void {
    if (event.type === 'send') sentAt.set(`${event.node} ${event.to} ${event.message}`, world.now);
    if (event.type === 'receive') {
      const at = sentAt.get(`${event.from} ${event.node} ${event.message}`);
      if (at !== undefined) crossings.push({ link: keyOf([event.node, event.from]), at, protocol: event.protocol });
    }
    const standing = event.type === 'annotation' ? readStanding(event) : null;
    if (standing?.role === 'candidate') candidacies.add(`${event.node} ${standing.term}`);
    if (standing?.role !== 'leader') return;
    const term = `${standing.lineage} ${standing.term}`;
    leaderByTerm.set(term, (leaderByTerm.get(term) ?? new Set<NodeId>()).add(event.node));
  }
  for (const student of honest) {
    student.onLoad = ({ node: { recorder } }) => {
      const { record } = recorder;
      Object.assign(recorder, { record: (event: TraceEvent) => [record, note].forEach((take) => take(event)) });
    };
    student.onLoad(student.content);
  }

  async function watch(ms: Milliseconds): Promise<void> {
    await room.pass(ms);
    // A node that is coloured for a thing has it.
    const { panel, tones = {} } = live.view;
    const things = panel?.kind === 'spread' ? [panel.thing] : panel?.kind === 'vectors' ? panel.things : [];
    for (const student of honest.filter(({ isLoaded }) => isLoaded)) {
      const [thing, { yjs }] = [things.find(({ tone }) => tone === tones[student.id]), stateOf(student).replicas];
      if (thing && yjs && thing.by !== hostile.student.id) expect(yjs).toContain(thing.id);
    }
    if (panel?.kind === 'spread') expect(panel.holderCount).toBe(Object.keys(tones).length);
    if (panel?.kind === 'vectors' && panel.things.every(({ id }) => seenBefore.has(id))) {
      const [first, second] = panel.things;
      expect(live.sentence).toContain(seenBefore.get(second.id)!.includes(first.id) ? 'happened before' : 'concurrent');
    }
    for (const { head, role, term, count, ids } of panel?.kind === 'election' ? panel.camps : []) {
      if (head === hostile.student.id) continue;
      const leaders = leaderByTerm.get(`${live.view.activity.election.lineage} ${term}`);
      expect(role === 'candidate' ? candidacies.has(`${head} ${term}`) : leaders?.has(head)).toBe(true);
      expect(count).toBeLessThanOrEqual(ids.length);
    }
  }

  const active = () =>
    honest.filter((student) => student.isLoaded && !student.isHidden && stateOf(student).replicas.automerge);
  const byStudent = (act: (student: Student) => unknown) => () => active().length > 0 && act(oneOf(active()));
  const onNeighbour = (act: (student: Student, neighbour: NodeId) => unknown) =>
    byStudent((student) => stateOf(student).neighbours.length > 0 && act(student, oneOf(stateOf(student).neighbours)));
  const adds = byStudent((student) =>
    student.act(({ netsplit }) => {
      const { yjs } = stateOf(student).replicas;
      const id = netsplit.live.add() as string;
      seenBefore.set(id, yjs!);
    }),
  );
  const actions: readonly (() => unknown)[] = [
    ...Array<typeof adds>(6).fill(adds),
    byStudent((student) =>
      student.act(({ session }) => (student.shows.self.plugged ? session.unplug() : session.plug())),
    ),
    onNeighbour((student, id) => student.act(({ session }) => session.setCut(id, true))),
    onNeighbour((student, id) => student.act(({ session }) => session.unplugClassmate(id))),
    byStudent((student) => student.reload()),
    byStudent((student) => {
      honest.find(({ isHidden }) => isHidden)?.wake();
      student.sleep();
    }),
    () => live.change({ do: oneOf(['split', 'heal', 'heal'] as const) }),
    () =>
      live.change({ do: 'wires', fault: oneOf(['cuts', 'slow'] as const), wires: [oneOf(wiresOf(size))], isOn: true }),
    () => live.change({ do: 'plug', id: oneOf(live.view.activity.seats).id, isIn: false }),
    () => live.change({ do: 'set', settings: { hopMs: oneOf([0, 400, 1_000]) } }),
    () => {
      const ids = [hostile.student.id, ...hostile.neighbours.slice(0, 3)];
      return hostile.student.act(() =>
        oneOf(Object.values(MOVES))({ hostile, random, protocol: oneOf(['board', 'grid-raft']), lab: null, ids }),
      );
    },
  ];
  for (const student of shuffled(honest, random.next).slice(0, Math.floor(size / 3))) student.sleep();
  for (let count = 0; count < ACTION_COUNT; count++) {
    await live.look(LENSES[count % LENSES.length]!);
    await watch(1_000);
    await oneOf(actions)();
  }

  await teacher.act(({ session }) => session.removeNodes([hostile.student.id]));
  for (const student of honest) student.wake();
  await live.change({ do: 'heal' });
  await live.look('merge');
  await watch(2 * LAG_MS);
  const isDrawn = ({ link, at }: (typeof crossings)[number]) =>
    drawnAt.get(link)?.some((time) => Math.abs(time - at) <= LAG_MS);
  expect(crossings.map(({ protocol }) => protocol)).toEqual(
    expect.arrayContaining(['board', 'grid-raft', 'membership']),
  );
  expect(crossings.filter((crossing) => !isDrawn(crossing)).slice(0, 5)).toEqual([]);

  await live.converges([...seenBefore.keys()], honest);
  await room.pass(5_000);
  const { replicas } = stateOf(honest[0]!);
  const { panel } = live.view;
  if (panel?.kind !== 'replicas') throw new Error(`The projector says: ${live.sentence}`);
  for (const engine of LIST_ENGINES) expect(panel.replicas[engine]?.counts.kept).toBe(replicas[engine]!.length);
  expect(panel).toMatchObject({ upToDateCount: honest.length, nodeCount: honest.length });
  const lostCount = replicas.yjs!.length - replicas.lww!.length;
  expect(live.sentence).toMatch(lostCount === 0 ? 'lost nothing' : new RegExp(`lost ${lostCount} thing`));

  await live.look('leader');
  const leader = await live.leaderAmong(honest);
  const voterCount = Math.min(honest.length, MAX_VOTERS);
  const reach = `${voterCount} of ${voterCount} voters, and a quorum is ${Math.floor(voterCount / 2) + 1}`;
  await live.says(`${live.placeOf(leader.id)} leads in term ${stateOf(leader).term}. Its heartbeats reach ${reach}.`);
  expect([...leaderByTerm].filter(([, leaders]) => leaders.size > 1)).toEqual([]);
  // A liar may break its own page.
  world.errors.splice(
    0,
    Infinity,
    ...world.errors.filter(({ where }) => !where.startsWith(`${hostile.student.title},`)),
  );
});
