import type { EditRecord } from '../../protocols/merge/comparison/ledger.ts';
import { READER_REPLICA, Replay } from '../../protocols/merge/comparison/replay.ts';
import {
  type Edit,
  type EditId,
  fieldKindOf,
  editIdOf,
  hasSeenEdit,
  mergeSeen,
  replicaKeyOf,
  type ReplicaKey,
  type VersionVector,
} from '../../protocols/merge/edit.ts';
import { editsIn, type MergeEngine } from '../../protocols/merge/engine.ts';
import { BoardEngine, type EngineFactory } from '../../protocols/merge/engines.ts';
import { compareTimestamps, LastWriteWins } from '../../protocols/merge/last-write-wins.ts';
import type { BoardScene, DisputeOutcome, ListOutcome, SceneCrdt, Thing, ThingFate } from '../../room/board-scene.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { GUESS_ANSWERS, BAG_KEY, CAPTAIN_KEY, disputeEdits, disputeOf, guessesOf, listKey } from './edits.ts';
import { type GuessAct, type ListAct, type ThingEdit, isOfDispute, thingEdits, phraseOf } from './edits.ts';
import { sideOf } from './steps.ts';

/**
 * Works out the result of one act of the board's scene, a guided exercise in which two sides add short texts (‘things’)
 * to a list while they're split. Last write wins gets the operations that the authors signed, as on every phone. No
 * phone runs all the CRDTs, so the act's edits are replayed in those. That takes seconds for a large class,
 * so the slow functions are generators that pause after each edit.
 */

/** What the teacher's page, or a replay, knows of the board. */
export interface Evidence {
  /** In causal order. */
  readonly edits: readonly Edit[];
  /** The same edits, and any beyond their authors' limits, each with the operations that its author signed. */
  readonly records: readonly EditRecord[];
  /** When the edit was really made, whatever its author's clock said. */
  madeAt(edit: Edit): Milliseconds;
  /** Whether its author was cut off from all other nodes when it was made. */
  wasUnplugged(edit: Edit): boolean;
}

export type Crdts = ReadonlyMap<SceneCrdt, EngineFactory>;

/** How many edits from consoles the first act's list may have. Pages merge that list each time they draw. */
export const MAX_CONSOLE_EDITS = 50;

export function thingOf(scene: BoardScene, act: ListAct, edit: ThingEdit, evidence: Evidence): Thing {
  // In the first act, `together`, the class isn't split yet.
  const side = act === 'together' ? null : sideOf(scene, edit.author.node);
  const place = evidence.wasUnplugged(edit) ? 'unplugged' : (side ?? 'together');
  return { ...phraseOf(edit), place, wallClockMs: edit.wallClockMs, at: evidence.madeAt(edit) };
}

/**
 * Which things of the first act last write wins has kept, on a phone at which these edits of the log have arrived. Null
 * if a console has flooded the list, or has done anything but add to it: a missing thing then says nothing of merging.
 */
export function keptBeforeSplit(
  log: readonly EditRecord[],
  hasArrived: (edit: Edit) => boolean,
): ReadonlySet<EditId> | null {
  const records = recordsOfList(log, 'together').filter(({ edit }) => hasArrived(edit));
  const edits = records.map(({ edit }) => edit);
  if (edits.length > thingEdits(edits, 'together').length + MAX_CONSOLE_EDITS) return null;
  if (edits.some(({ action }) => action.do !== 'insert')) return null;
  const phone = newPhoneEngine();
  phone.receiveAll(records);
  return editsIn(phone.engine, 'list', listKey('together'));
}

/** The result of an act in which both sides add things. In `clock`, one side's clocks are also set ahead. */
export function* judgeList(
  scene: BoardScene,
  act: 'split' | 'clock',
  evidence: Evidence,
  crdts: Crdts,
): Generator<void, ListOutcome> {
  const edits = thingEdits(evidence.edits, act);
  const editedThings = edits.map((edit) => ({ edit, thing: thingOf(scene, act, edit, evidence) }));
  const records = recordsOfList(evidence.records, act);
  const mergedList = editsIn(yield* lastWriteWinsOf(records), 'list', listKey(act));
  function* listOfSide(side: 'blue' | 'pink') {
    const seen = seenByAny(editedThings.flatMap(({ edit, thing }) => (thing.place === side ? edit : [])));
    // No edit crosses the wall, whatever an author claims to have seen.
    const ofSide = records.filter(({ edit }) => sideOf(scene, edit.author.node) === side && hasSeenEdit(seen, edit));
    return editsIn(yield* lastWriteWinsOf(ofSide), 'list', listKey(act));
  }
  const sideLists = { blue: yield* listOfSide('blue'), pink: yield* listOfSide('pink') };
  const firstEdits = [...new Map(records.toReversed().map(({ edit }) => [replicaKeyOf(edit.author), edit])).values()];
  // A `lost` thing disappeared in the merge. An `overwritten` one was already missing from its own side's list.
  const fateOf = (edit: Edit, { place }: Thing): ThingFate => {
    if (mergedList.has(editIdOf(edit))) return 'kept';
    if ((place !== 'blue' && place !== 'pink') || sideLists[place].has(editIdOf(edit))) return 'lost';
    // A console can write to this list before the wall. A side's own edits then don't say what its list was.
    const isAcross = (other: Edit) => sideOf(scene, other.author.node) !== place;
    return firstEdits.some((other) => isAcross(other) && hasSeenEdit(edit.seen, other)) ? 'lost' : 'overwritten';
  };
  const things = editedThings
    .toSorted((a, b) => compareTimestamps({ edit: a.edit, hybridTime: null }, { edit: b.edit, hybridTime: null }))
    .map(({ edit, thing }) => ({ ...thing, fate: fateOf(edit, thing) }));

  const keptCounts = yield* readEach(crdts, edits, (engine) => ({ kept: editsIn(engine, 'list', listKey(act)).size }));
  return {
    things,
    crdts: keptCounts,
    // How many things the class had added before the split.
    before: act === 'split' ? thingEdits(evidence.edits, 'together').length : 0,
    guesses: act === 'split' ? guessCountsOf(evidence.edits, act) : [],
  };
}

/**
 * In the dispute, one side removes `thing` while the other adds it again, and each writes a name into one register, the
 * captain.
 */
export function* judgeDispute(
  thing: string,
  { edits: allEdits, records }: Evidence,
  crdts: Crdts,
): Generator<void, DisputeOutcome> {
  const edits = disputeEdits(allEdits, thing);
  const decisionOf = (engine: MergeEngine) => {
    // The captain is taken from the edit's author and not from its value, which could be any text.
    const visibleEdits = editsIn(engine, 'value', CAPTAIN_KEY);
    return {
      hasThing: engine.value().set.get(BAG_KEY)?.includes(thing) ?? false,
      captains: [...new Set(edits.flatMap((edit) => (visibleEdits.has(editIdOf(edit)) ? edit.author.node : [])))],
    };
  };
  // No write of a set or a register builds on another, so the other items' edits aren't needed.
  const withoutQuota = new Set(allEdits.filter((edit) => isOfDispute(edit, thing)));
  const lww = yield* lastWriteWinsOf(records.filter(({ edit }) => withoutQuota.has(edit)));
  const decisions = [{ engine: 'lww', ...decisionOf(lww) } as const, ...(yield* readEach(crdts, edits, decisionOf))];
  return { ...disputeOf(allEdits, thing), decisions, guesses: guessCountsOf(allEdits, 'dispute') };
}

/** A console can also write to a set or a text with the list's key. */
function recordsOfList(records: readonly EditRecord[], act: ListAct): EditRecord[] {
  const key = listKey(act);
  return records.filter(({ edit: { action } }) => action.key === key && fieldKindOf(action) === 'list');
}

/** Last write wins as a phone runs it: on the operations that the authors signed. */
function newPhoneEngine(): BoardEngine {
  return new BoardEngine(new LastWriteWins('lww', { self: READER_REPLICA, wallClock: () => 0 }), () => 0);
}

/** The engine of a phone that has received these edits. */
function* lastWriteWinsOf(records: readonly EditRecord[]): Generator<void, MergeEngine> {
  const phone = newPhoneEngine();
  for (const record of records) {
    phone.receiveAll([record]);
    yield;
  }
  return phone.engine;
}

/** Gives the edits to each engine, and reads it. An engine that throws is left out. */
function* readEach<Name, Reading>(
  engines: ReadonlyMap<Name, EngineFactory>,
  edits: readonly Edit[],
  read: (engine: MergeEngine) => Reading,
): Generator<void, ({ readonly engine: Name } & Reading)[]> {
  const readings = [];
  for (const [engine, createEngine] of engines) {
    const replay = yield* replayed(createEngine, edits);
    const merged = replay.read();
    const reading = read(merged.engine);
    if (merged.failure === null) readings.push({ engine, ...reading });
    replay.dispose();
  }
  return readings;
}

function* replayed(createEngine: EngineFactory, edits: readonly Edit[]): Generator<void, Replay> {
  const replay = new Replay(createEngine);
  for (const edit of edits) {
    replay.add(edit);
    yield;
  }
  return replay;
}

/** The merged version vector of these edits: everything that any of their authors had seen. */
function seenByAny(edits: readonly Edit[]): VersionVector {
  const merged = new Map<ReplicaKey, number>();
  for (const { seen } of edits) mergeSeen(merged, seen);
  return merged;
}

function guessCountsOf(edits: readonly Edit[], act: GuessAct): number[] {
  const guesses = [...guessesOf(edits, act).values()];
  return GUESS_ANSWERS[act].map((_, answer) => guesses.filter((guess) => guess === answer).length);
}
