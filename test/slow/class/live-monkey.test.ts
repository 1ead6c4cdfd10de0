import { expect, test } from 'vitest';
import type { ElectionPanel, ReplicasPanel, SidesPanel } from '#src/lesson/observer/live/live-view.ts';
import { sidesOf } from '#src/node/network/connected-components.ts';
import { Random } from '#src/node/runtime/random.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { SHARED_THINGS } from '#src/protocols/list/things.ts';
import { editIdOf } from '#src/protocols/merge/edit.ts';
import { readStanding } from '#src/protocols/raft/grid/standing.ts';
import { liveOf } from '#src/room/lesson.ts';
import { LENSES, type LiveClass, MAX_VOTERS } from '#src/room/live/live-class.ts';
import { wiresOf } from '#src/room/live/seating.ts';
import type { RoomState } from '#src/room/room-state.ts';
import { PLAYS_ALL, tries } from '../../support/tries.ts';
import { mayMove, stateOf, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { HostileStudent } from '../../support/virtual/monkey/hostile/hostile-student.ts';
import { MOVES } from '../../support/virtual/monkey/hostile/moves.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';

/** A live class in which everybody does things at random, a third sleeps, and one student lies. */

const ACTION_COUNT = 60;
const LOOK_EVERY_MS: Milliseconds = 100;
const FOLLOW_EVERY_MS: Milliseconds = 10;

/** The projector learns of a plug or a cut from the nodes' reports, and the nodes of a wall from the server. */
const LAG_MS: Milliseconds = 1_500;

/** The longest that the projector takes to draw a change that it knows of. */
const DRAWING_MS: Milliseconds = 400;

const RUNS = (PLAYS_ALL ? [4, 28, 60] : [4, 12]).flatMap((size) =>
  Array.from({ length: tries(1, size > 4 ? 2 : 10) }, (_, run) => ({ size, run })),
);

test.for(RUNS)('LIVE-2 LIST-1 GRID-1 the monkey plays the live class with $size, run $run', async ({ size }) => {
  const room = await openClass();
  const { teacher, world } = room;
  const random = new Random(world.seed);
  const oneOf = <Item>(items: readonly Item[]) => items[random.below(items.length)]!;
  const hostile = new HostileStudent(room.scan());
  const honest = await room.join(size - 1);
  await hostile.student.isInside();
  await teacher.order(({ choose }) => choose({ studentsMayUnplug: true }));
  const live = await VirtualLiveClass.open(room);
  await live.change({ do: 'set', settings: { mayMove: true } });
  hostile.takeOverLinks();

  const keyOf = (ends: readonly NodeId[]) => ends.toSorted().join(' and ');
  /** When each link was drawn as open. A liar can have its own drawn as down, and use them all the same. */
  const drawnAt = new Map<string, Milliseconds[]>();
  /** Who could reach whom along the drawn links, at each look. */
  const pictures: { readonly at: Milliseconds; readonly sides: readonly (readonly NodeId[])[] }[] = [];
  const noteLinks = ({ links }: LiveClass): void => {
    for (const { ends, state } of links) {
      if (state === 'cut' || (state === 'down' && !ends.includes(hostile.student.id))) continue;
      if (!drawnAt.has(keyOf(ends))) drawnAt.set(keyOf(ends), []);
      drawnAt.get(keyOf(ends))!.push(world.now);
    }
  };
  // While phones wake up together, a bridge may come and go between two frames.
  const followLead = (before?: RoomState): void => {
    const { roomState } = room.server;
    if (roomState !== before) noteLinks(liveOf(roomState.lesson)!);
    teacher.page.after(FOLLOW_EVERY_MS, () => followLead(roomState));
  };
  followLead();
  const look = (): void => {
    noteLinks(live.view.activity);
    const open = new Set(live.view.activity.links.flatMap(({ ends, state }) => (state === 'open' ? keyOf(ends) : [])));
    const awake = live.view.activity.seats.flatMap(({ id, state }) => (state === 'awake' ? id : []));
    pictures.push({ at: world.now, sides: sidesOf(awake, (a, b) => !open.has(keyOf([a, b]))) });
    teacher.page.after(LOOK_EVERY_MS, look);
  };
  look();

  /** A phone that wakes up still gets what was sent to it before, so a message counts from when it was sent. */
  const sentAt = new Map<string, Milliseconds>();
  const crossings: { readonly link: string; readonly at: Milliseconds; readonly protocol: string }[] = [];
  const leaderByTerm = new Map<string, Set<NodeId>>();
  const candidacies = new Set<string>();
  /** Each is a node, a term, and whom the node has backed in it. */
  const backers = new Set<string>();
  const voterCounts = new Set<number>();
  /** By the id of each honest move: the edits that its author had before, and what last write wins had there afterwards. */
  const moves = new Map<
    string,
    {
      readonly by: NodeId;
      readonly at: Milliseconds;
      readonly seen: readonly string[];
      readonly list: readonly string[];
    }
  >();
  const editsAt = ({ content }: Student) => content.node.board?.records.map(({ edit }) => editIdOf(edit) as string);
  function note(event: TraceEvent): void {
    if (event.type === 'send') sentAt.set(`${event.node} ${event.to} ${event.message}`, world.now);
    if (event.type === 'receive') {
      const at = sentAt.get(`${event.from} ${event.node} ${event.message}`);
      if (at !== undefined) crossings.push({ link: keyOf([event.node, event.from]), at, protocol: event.protocol });
    }
    const standing = event.type === 'annotation' ? readStanding(event) : null;
    if (standing) backers.add(`${event.node} ${standing.term} ${standing.leader ?? standing.votedFor}`);
    if (standing) voterCounts.add(standing.voterCount);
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
      const [thing, edits] = [things.find(({ tone }) => tone === tones[student.id]), editsAt(student)];
      if (thing && edits && thing.by !== hostile.student.id) expect(edits).toContain(thing.id);
    }
    if (panel?.kind === 'spread') expect(panel.holderCount).toBe(Object.keys(tones).length);
    if (panel?.kind === 'vectors' && panel.things.every(({ id }) => moves.has(id))) {
      const [first, second] = panel.things;
      const isOrdered = moves.get(second.id)!.seen.includes(first.id);
      expect(live.sentence).toContain(isOrdered ? 'happened before' : 'concurrent');
    }
    if (panel?.kind === 'sides') checkSides(panel);
    if (panel?.kind === 'replicas') checkReplicas(panel);
    if (panel?.kind === 'election') checkElection(panel);
  }

  const numbersInSentence = () => (live.sentence.match(/\b\d+\b/g) ?? []).map(Number);

  /** No side is said to have a thing that none of its nodes has. */
  function checkSides({ sides }: SidesPanel): void {
    if (live.sentence.includes('partitions')) expect(numbersInSentence()).toEqual([pictures.at(-1)!.sides.length]);
    for (const { ids, things } of sides) {
      const logs = ids.map((id) => live.studentOf(id).content.node.board?.records);
      if (ids.includes(hostile.student.id) || logs.includes(undefined) || things === null) continue;
      const names = logs.flatMap((log) => log!.map(({ edit: { action } }) => 'item' in action && action.item));
      expect([...SHARED_THINGS, ...names]).toEqual(expect.arrayContaining(things.map(({ name }) => name)));
    }
  }

  /** Last write wins has one author's list, and a partition is only blamed if one has lain between the two. */
  function checkReplicas({ replicas: [lww] }: ReplicasPanel): void {
    const things = lww!.list?.present.map(({ thing }) => thing);
    const hasLiarWritten = honest.some(
      (student) => student.isLoaded && stateOf(student).vector[hostile.student.id as never],
    );
    if (!things || hasLiarWritten) return;
    expect([SHARED_THINGS, ...[...moves.values()].map(({ list }) => list)]).toContainEqual(things);
    const { loser, winner, cause } = live.view.conflict ?? {};
    if (cause !== 'partition') return;
    const lostAt = [...moves.values()].find(({ by }) => by === loser)!.at;
    const sideOf = (sides: (typeof pictures)[number]['sides'], id = loser) => sides.find((ids) => ids.includes(id!));
    const since = pictures.filter(({ at }) => at >= lostAt - DRAWING_MS);
    expect(since.some(({ sides }) => sideOf(sides, loser) !== sideOf(sides, winner))).toBe(true);
  }

  /** A camp only has nodes that have backed its head, and the sentence has no number but the camps'. */
  function checkElection({ camps, electorate }: ElectionPanel): void {
    const isHonest = (id: NodeId) => id !== hostile.student.id;
    for (const { head, role, term, count, ids, quorum, voterCount } of camps.filter(({ head }) => isHonest(head))) {
      const leaders = leaderByTerm.get(`${live.view.activity.election.lineage} ${term}`);
      expect(role === 'candidate' ? candidacies.has(`${head} ${term}`) : leaders?.has(head)).toBe(true);
      expect(ids.filter((id) => isHonest(id) && !backers.has(`${id} ${term} ${head}`))).toEqual([]);
      expect(count).toBeLessThanOrEqual(ids.length);
      if (size <= MAX_VOTERS && !live.view.markedVoters?.length) expect(count).toBe(Math.min(ids.length, voterCount));
      expect(voterCounts).toContain(voterCount);
      expect(quorum).toBe(Math.floor(voterCount / 2) + 1);
    }
    const [first] = camps;
    if (first && /heartbeats reach/.test(live.sentence) && first.role !== 'candidate')
      expect(numbersInSentence()).toEqual(expect.arrayContaining([first.arrivedCount, first.voterCount]));
    const isHopeless = pictures.at(-1)!.sides.every(({ length }) => length < (electorate?.quorum ?? 0));
    if (isHopeless && camps.every(({ quorum }) => quorum === electorate!.quorum))
      expect(live.sentence).not.toMatch(/has a quorum, and|leads in term/);
  }

  const active = () =>
    honest.filter((student) => student.isLoaded && !student.isHidden && stateOf(student).replicas.automerge);
  const byStudent = (act: (student: Student) => unknown) => () => active().length > 0 && act(oneOf(active()));
  const onNeighbour = (act: (student: Student, neighbour: NodeId) => unknown) =>
    byStudent((student) => stateOf(student).neighbours.length > 0 && act(student, oneOf(stateOf(student).neighbours)));
  const adds = byStudent((student) =>
    student.act(({ netsplit, node }) => {
      const seen = editsAt(student);
      if (!seen || !mayMove(student, room)) return;
      if (random.next() < 0.3) void netsplit.live.move(oneOf(SHARED_THINGS));
      else void netsplit.live[node.live!.list.thing!.isOn ? 'remove' : 'add']();
      moves.set(editsAt(student)!.at(-1)!, {
        by: student.id,
        at: world.now,
        seen,
        list: stateOf(student).replicas.lww!,
      });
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
    () => teacher.order(({ node }) => node(oneOf(honest).id, { wallOffsetMs: oneOf([0, 20_000]) })),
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

  await room.until('every move', () =>
    honest.every((student) => [...moves.keys()].every((id) => editsAt(student)?.includes(id))),
  );
  await live.converges(
    honest.flatMap(({ id, content }) => (content.node.live!.list.thing!.isOn ? id : [])),
    honest,
  );
  await room.pass(5_000);
  const { replicas } = stateOf(honest[0]!);
  const { panel } = live.view;
  if (panel?.kind !== 'replicas') throw new Error(`The projector says: ${live.sentence}`);
  for (const { engine, list } of panel.replicas)
    expect(list!.present.map(({ thing }) => thing)).toEqual(replicas[engine]);
  expect(panel).toMatchObject({ behindCount: 0, nodeCount: honest.length });

  await live.look('leader');
  const voterCount = Math.min(honest.length, MAX_VOTERS);
  const reach = `${voterCount} of ${voterCount} voters, and a quorum is ${Math.floor(voterCount / 2) + 1}`;
  const isSaid = (leader: Student) =>
    live.sentence ===
    `${live.placeOf(leader.id)} leads in term ${stateOf(leader).term}. Its heartbeats reach ${reach}.`;
  await room.until('one leader of all voters', () => honest.some(isSaid), 300_000);
  expect([...leaderByTerm].filter(([, leaders]) => leaders.size > 1)).toEqual([]);
  // A liar may break its own page.
  world.errors.splice(
    0,
    Infinity,
    ...world.errors.filter(({ where }) => !where.startsWith(`${hostile.student.title},`)),
  );
});
