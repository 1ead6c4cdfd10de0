import { Replay } from '../../protocols/merge/comparison/replay.ts';
import {
  type Edit,
  type EditId,
  fieldId,
  type FieldKind,
  idOf,
  mergeSeen,
  type ReplicaKey,
  type Seen,
} from '../../protocols/merge/edit.ts';
import type { MergeEngine } from '../../protocols/merge/engine.ts';
import type { EngineFactory } from '../../protocols/merge/engines.ts';
import { compareStamps, LastWriteWins } from '../../protocols/merge/last-write-wins.ts';
import type { BoardScene, DisputeOutcome, ListOutcome, SceneCrdt, Thing, ThingFate } from '../../room/board-scene.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { ANSWERS, BAG_KEY, CAPTAIN_KEY, disputeEdits, disputeOf, guessesOf, listKey } from './edits.ts';
import { type GuessAct, type ListAct, type ThingEdit, thingEdits, wordsOf } from './edits.ts';
import { sideOf } from './steps.ts';

/**
 * Finds out what became of an act, by giving its real edits to the real engines. A lecture takes seconds, so the slow
 * functions are generators that pause after each edit. README.md has SCENE-6 to SCENE-8.
 */

/** What an observer knows of the board. */
export interface Evidence {
  /** In causal order. */
  readonly edits: readonly Edit[];
  /** True time. */
  madeAt(edit: Edit): Milliseconds;
  wasUnplugged(edit: Edit): boolean;
}

export type Crdts = ReadonlyMap<SceneCrdt, EngineFactory>;

const LWW: EngineFactory = (world) => new LastWriteWins('lww', world);

export function thingOf(scene: BoardScene, act: ListAct, edit: ThingEdit, evidence: Evidence): Thing {
  const side = act === 'together' ? null : sideOf(scene, edit.author.node);
  const place = evidence.wasUnplugged(edit) ? 'unplugged' : (side ?? 'together');
  return { ...wordsOf(edit), place, wall: edit.wall, at: evidence.madeAt(edit) };
}

/** The ones among these things that last write wins has, once it has all of them. */
export function keptByLastWriteWins(act: ListAct, edits: readonly ThingEdit[]): ReadonlySet<EditId> {
  const replay = new Replay(LWW);
  for (const edit of edits) replay.add(edit);
  return editsIn(replay.read().engine, 'list', listKey(act));
}

export function* judgeList(
  scene: BoardScene,
  act: 'split' | 'clock',
  evidence: Evidence,
  crdts: Crdts,
): Generator<void, ListOutcome> {
  const edits = thingEdits(evidence.edits, act);
  const written = edits.map((edit) => ({ edit, thing: thingOf(scene, act, edit, evidence) }));
  const lww = yield* replayed(LWW, edits);
  const listOf = (seen: Seen | null) => editsIn(lww.read(seen).engine, 'list', listKey(act));
  const merged = listOf(null);
  const ofSide = (side: Thing['place']) => written.flatMap(({ edit, thing }) => (thing.place === side ? edit : []));
  const sideLists = { blue: listOf(seenByAny(ofSide('blue'))), pink: listOf(seenByAny(ofSide('pink'))) };
  const fateOf = (edit: Edit, { place }: Thing): ThingFate => {
    if (merged.has(idOf(edit))) return 'kept';
    return (place === 'blue' || place === 'pink') && !sideLists[place].has(idOf(edit)) ? 'overwritten' : 'lost';
  };
  const things = written
    .toSorted((a, b) => compareStamps({ edit: a.edit, at: null }, { edit: b.edit, at: null }))
    .map(({ edit, thing }) => ({ ...thing, fate: fateOf(edit, thing) }));

  const counts = yield* readEach(crdts, edits, (engine) => ({ kept: editsIn(engine, 'list', listKey(act)).size }));
  return {
    things,
    crdts: counts,
    before: act === 'split' ? thingEdits(evidence.edits, 'together').length : 0,
    guesses: act === 'split' ? tally(evidence.edits, act) : [],
  };
}

export function* judgeDispute(thing: string, { edits: all }: Evidence, crdts: Crdts): Generator<void, DisputeOutcome> {
  const edits = disputeEdits(all, thing);
  const engines = new Map<SceneCrdt | 'lww', EngineFactory>([['lww', LWW], ...crdts]);
  const decisions = yield* readEach(engines, edits, (engine) => {
    // A captain is whoever made the edit, so nobody can put words of their own into the table.
    const named = editsIn(engine, 'value', CAPTAIN_KEY);
    return {
      hasThing: engine.value().set.get(BAG_KEY)?.includes(thing) ?? false,
      captains: [...new Set(edits.flatMap((edit) => (named.has(idOf(edit)) ? edit.author.node : [])))],
    };
  });
  return { ...disputeOf(all, thing), decisions, guesses: tally(all, 'dispute') };
}

/** Gives the edits to each engine, and reads it. An engine that throws is left out. */
function* readEach<Name, Reading>(
  engines: ReadonlyMap<Name, EngineFactory>,
  edits: readonly Edit[],
  read: (engine: MergeEngine) => Reading,
): Generator<void, ({ readonly engine: Name } & Reading)[]> {
  const readings = [];
  for (const [engine, make] of engines) {
    const replay = yield* replayed(make, edits);
    const merged = replay.read();
    const reading = read(merged.engine);
    if (merged.failure === null) readings.push({ engine, ...reading });
    replay.dispose();
  }
  return readings;
}

function* replayed(make: EngineFactory, edits: readonly Edit[]): Generator<void, Replay> {
  const replay = new Replay(make);
  for (const edit of edits) {
    replay.add(edit);
    yield;
  }
  return replay;
}

/** The edits whose items or values a field shows. */
function editsIn(engine: MergeEngine, kind: FieldKind, key: string): ReadonlySet<EditId> {
  return new Set(engine.read(fieldId({ kind, key }), kind).atoms.map(({ edit }) => edit));
}

function seenByAny(edits: readonly Edit[]): Seen {
  const all = new Map<ReplicaKey, number>();
  for (const { seen } of edits) mergeSeen(all, seen);
  return all;
}

function tally(edits: readonly Edit[], act: GuessAct): number[] {
  const guesses = [...guessesOf(edits, act).values()];
  return ANSWERS[act].map((_, answer) => guesses.filter((guess) => guess === answer).length);
}
