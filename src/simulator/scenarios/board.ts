import { componentsOf } from '../../node/network/connected-components.ts';
import * as v from 'valibot';
import type { Operation } from '../checkers/history.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import { AutomergeEngine, type AutomergeLibrary } from '../../protocols/merge/automerge/automerge-engine.ts';
import { type Board, boardProtocolOf } from '../../protocols/board/board.ts';
import type { EngineName } from '../../protocols/merge/engine.ts';
import { type EngineFactory, OUR_ENGINES } from '../../protocols/merge/engines.ts';
import { type BoardAction, editIdOf } from '../../protocols/merge/edit.ts';
import { YjsEngine } from '../../protocols/merge/yjs/yjs-engine.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { ALL_FAULTS } from '../fault.ts';
import type { Random } from '../../node/runtime/random.ts';
import { type ClientAction, survivorGraph, type ScenarioRun, type Scenario, type Violation } from './scenario.ts';
import { type RecordedEdit, ORACLES } from './board-oracle.ts';

/**
 * Simulation tests of the board, a replicated document that runs several merge algorithms (engines) side by side. For
 * each engine, the board keeps a ledger that gives every edit a fate, such as visible or lost. Faults and edits last
 * `safetyMs`. Then the faults heal, and the boards have `livenessMs` to converge.
 */

interface BoardNode {
  readonly board: Board;
  /**
   * Each edit's id is also saved here, in the same write to the disk as the edit. So the checks know which edits must
   * have survived: if a disk was wiped, its edits may be gone from every node.
   */
  readonly savedIds: SavedIds;
}

interface ScenarioEdit extends ClientAction, RecordedEdit {}
type BoardRun = ScenarioRun<BoardNode, ScenarioEdit>;

/**
 * The share of edits that another node follows with an edit of the same field. That node may or may not have received
 * the first edit.
 */
const RIVAL_EDIT_SHARE = 0.7;
const RIVAL_EDIT_WITHIN_MS: Milliseconds = 400;
/** This share of the rival edits is made at the same moment as the first, since equal timestamps are otherwise rare. */
const SIMULTANEOUS_SHARE = 0.3;

/** The time to converge after the faults: a few syncs along a chain of nodes, with replies that wait for slow disks. */
const CONVERGENCE_MS: Milliseconds = 20_000;

/** How many of a board's newest edits each check looks at. A board receives fewer than this between two checks. */
const CHECKED_NEWEST_EDITS = 10;

/**
 * The engines that may lose any edit: last write wins, by wall clocks and by hybrid logical clocks. In the others, an
 * edit may only be lost if the oracle says so.
 */
const LOSSY_ENGINES: ReadonlySet<EngineName> = new Set(['lww', 'lww-hybrid']);

/**
 * Everybody edits a few fields at once, with clocks that jump. In the end, all connected nodes have the same
 * boards and ledgers, and these agree with an oracle that has seen every edit.
 */
function boardScenarioOf(name: string, engines: readonly EngineFactory[]): Scenario<BoardNode, ScenarioEdit> {
  return {
    ...sharedByAllBoardScenarios,
    name,
    protocols: (node) => ({ board: node.add(boardProtocolOf(engines)), savedIds: node.add(savedIdsProtocol) }),
  };
}

const sharedByAllBoardScenarios: Omit<Scenario<BoardNode, ScenarioEdit>, 'name' | 'protocols'> = {
  faults: ALL_FAULTS,
  safetyMs: 30_000,
  livenessMs: CONVERGENCE_MS,

  // This is one operation of the workload, at the node `index`. `value` is a unique number.
  operate(run, index, value) {
    const { members, time } = run.cluster;
    const boardAction = drawAction(run.random, value);
    makeEdit(run, index, value, boardAction);
    if (run.random.next() >= RIVAL_EDIT_SHARE) return;
    const rivalIndex = run.random.below(members.length);
    const rivalAction = drawAction(run.random, value, boardAction.key);
    const delayMs = run.random.next() < SIMULTANEOUS_SHARE ? 0 : run.random.below(RIVAL_EDIT_WITHIN_MS);
    time.after(delayMs, () => {
      if (members[rivalIndex]!.isRunning) makeEdit(run, rivalIndex, value, rivalAction);
    });
  },

  healed() {},

  safety: (run) =>
    run.cluster.members.flatMap(({ protocols: { board } }, index): Violation[] => {
      const rule = brokenOrderRule(board);
      return rule === null ? [] : [{ rule, text: `node ${index} does not` }];
    }),

  liveness: (run) => componentsOf(survivorGraph(run)).flatMap((component) => violationsIn(run, component)),
};

export const boardScenario = boardScenarioOf('board', OUR_ENGINES);

export const yjsBoardScenario = boardScenarioOf('board-yjs', [(context) => new YjsEngine(context)]);

export const automergeBoardScenario = (automerge: AutomergeLibrary) =>
  boardScenarioOf('board-automerge', [(context) => new AutomergeEngine(context, automerge)]);

/**
 * Checks that a board has applied edits once each, and in causal order. Returns the rule that it breaks, if any.
 * `records` are its edits in the order of their arrival. `seen` is a version vector, of the board or of an edit's
 * author.
 */
function brokenOrderRule({ records, seen }: Board): string | null {
  let seenCount = 0;
  for (const count of seen.values()) seenCount += count;
  if (seenCount !== records.length) return 'each edit is taken once, in its author’s order';
  const hasDependencies = records
    .slice(-CHECKED_NEWEST_EDITS)
    .every(({ edit }) => [...edit.seen].every(([key, count]) => count <= (seen.get(key) ?? 0)));
  return hasDependencies ? null : 'who has an edit has all that its author had seen';
}

/** Makes an edit at a node, and adds it to the history. Its outcome is unknown until the board acknowledges it. */
function makeEdit({ cluster, history }: BoardRun, index: number, value: number, boardAction: BoardAction): void {
  const { id: process, node, protocols, wallClock } = cluster.members[index]!;
  const { board, savedIds } = protocols;
  const knownIds = new Set<string>(board.records.map(({ edit }) => editIdOf(edit)));
  const wallClockMs = wallClock.now();
  const calledAt = cluster.time.now();
  const historyIndex = history.length;
  node.step(() => {
    const { edit: id } = board.edit(boardAction, () => {
      const returnedAt = cluster.time.now();
      const acknowledged: Operation<ScenarioEdit> = { ...history[historyIndex]!, outcome: 'ok', returnedAt };
      history[historyIndex] = acknowledged;
    });
    // An edit's id is `node/incarnation/number`.
    const [, incarnation, number] = id.split('/');
    const recordedEdit = {
      id,
      node: process,
      incarnation: Number(incarnation),
      number: Number(number),
      wallClockMs,
      action: boardAction,
      knownIds,
    };
    const action: ScenarioEdit = { kind: boardAction.do, value, target: process, ...recordedEdit };
    history.push({ process, action, outcome: 'unknown', calledAt, returnedAt: Infinity });
    savedIds.add(id);
  });
}

const KEYS = ['a', 'b'];
const ITEMS = ['tea', 'milk', 'rye'];
/** Positions in texts and lists are below this. They're few, so that edits collide. */
const POSITION_COUNT = 6;

/** Draws any kind of edit, even at a position that doesn't exist. Edits can split the emoji's two UTF-16 units. */
function drawAction(random: Random, value: number, key = oneOf(random, KEYS)): BoardAction {
  const drawPosition = () => random.below(POSITION_COUNT);
  const item = oneOf(random, ITEMS);
  return oneOf<() => BoardAction>(random, [
    () => ({ do: 'set', key, value }),
    () => ({ do: 'set', key, value }),
    () => ({ do: 'increment', key, by: random.below(9) - 4 }),
    () => ({ do: 'add', key, item }),
    () => ({ do: 'remove', key, item }),
    () => ({ do: 'type', key, position: drawPosition(), text: 'words🦦'.slice(0, 1 + random.below(7)) }),
    () => ({ do: 'erase', key, position: drawPosition(), count: 1 + random.below(3) }),
    () => ({ do: 'insert', key, position: drawPosition(), item }),
    () => ({ do: 'drop', key, position: drawPosition() }),
    () => ({ do: 'move', key, from: drawPosition(), to: drawPosition() }),
  ])();
}

/** Checks one connected component of the surviving nodes, given by their indexes. */
function violationsIn(run: BoardRun, component: readonly number[]): Violation[] {
  const { members } = run.cluster;
  const boards = component.map((index) => members[index]!.protocols.board);
  const differentIndex = boards.findIndex((board) => snapshotOf(board) !== snapshotOf(boards[0]!));
  if (differentIndex > 0) {
    const text = `nodes ${component[0]} and ${component[differentIndex]}: ${differenceText(boards[0]!, boards[differentIndex]!)}`;
    return [{ rule: 'after the faults all boards are the same', text }];
  }
  return [...lostEdits(run, component), ...wrongFates(run, boards[0]!)];
}

/** All that can be seen of a board, as texts to compare: its version vector, and one text for each engine. */
function snapshotParts(board: Board): string[] {
  const ledgers = board.ledger();
  const engineSnapshots = board.engineNames.map((name) => {
    const { engine } = board.engine(name)!;
    return canonicalJson([name, engine.value(), engine.conflicts(), engine.fields(), ledgers.get(name)]);
  });
  return [canonicalJson([...board.seen].sort()), ...engineSnapshots];
}

function snapshotOf(board: Board): string {
  return snapshotParts(board).join('\n');
}

function differenceText(a: Board, b: Board): string {
  const partsOfB = snapshotParts(b);
  return snapshotParts(a)
    .flatMap((partOfA, i) => (partOfA === partsOfB[i] ? [] : [`\n  ${partOfA}\n  ${partsOfB[i]}`]))
    .join('');
}

function canonicalJson(value: unknown): string {
  return JSON.stringify(value, (_key, part: unknown) =>
    part instanceof Map ? [...part].sort(([a], [b]) => (a < b ? -1 : 1)) : part,
  );
}

/**
 * Checks that a node's board has every edit whose id is on its disk, and that the disk has every edit that was
 * acknowledged since it was last wiped.
 */
function lostEdits({ cluster, history }: BoardRun, component: readonly number[]): Violation[] {
  return component.flatMap((index): Violation[] => {
    const { id: process, protocols } = cluster.members[index]!;
    const boardIds = new Set<string>(protocols.board.records.map(({ edit }) => editIdOf(edit)));
    const diskIds = new Set(protocols.savedIds.ids());
    const nodeEdits = history.filter(({ action }) => action.target === process);
    const sinceWipe = nodeEdits.slice(nodeEdits.findIndex(({ action }) => diskIds.has(action.id)));
    const lost =
      diskIds.size === 0 ? [] : sinceWipe.filter(({ action: { id }, outcome }) => outcome === 'ok' && !diskIds.has(id));
    const missingIds = [...diskIds].filter((id) => !boardIds.has(id));
    return [...lost.map(({ action }) => action.id), ...missingIds].map((id) => ({
      rule: 'what was acknowledged is kept, and known to all',
      text: `node ${index} has forgotten ${id}`,
    }));
  });
}

/** Checks the ledger against the oracle, and against what each author knew. */
function wrongFates({ history, faults }: BoardRun, board: Board): Violation[] {
  const boardIds = new Set<string>(board.records.map(({ edit }) => editIdOf(edit)));
  const edits = history.map(({ action }) => action).filter(({ id }) => boardIds.has(id));
  const knownIdsByEdit = new Map(edits.map(({ id, knownIds }) => [id, knownIds]));
  return [...board.ledger()].flatMap(([name, { entries }]): Violation[] => {
    const violations: Violation[] = [];
    const check = (rule: string, isTrue: boolean, text: string) => {
      if (!isTrue) violations.push({ rule, text: `${name}: ${text}` });
    };
    check('each edit is in the ledger', entries.length === edits.length, `${entries.length} are`);
    const expectedFates = ORACLES.get(name)?.(edits);
    // The hybrid logical clock doesn't follow a clock that is a minute ahead, so a jump voids its guarantee.
    const hasHybridGuarantee = name === 'lww-hybrid' && faults.every((fault) => fault.do !== 'jump');
    // A lost edit's `cause` is the edit that erased it.
    for (const { edit, fate, cause } of entries) {
      const id = editIdOf(edit);
      const expectedFate = expectedFates?.get(id) ?? fate;
      check('the ledger says what the oracle says', fate === expectedFate, `${id}: ${fate}, not ${expectedFate}`);
      const mayBeLost = LOSSY_ENGINES.has(name) || expectedFates?.get(id) === 'lost';
      check('where nothing can be lost nothing is', fate !== 'lost' || mayBeLost, id);
      const hasConcurrentCause = fate !== 'lost' || (cause !== null && !knownIdsByEdit.get(editIdOf(cause))!.has(id));
      check('a lost edit was erased by one that had not seen it', hasConcurrentCause, id);
      // The hybrid logical clock guarantees that no edit loses to an earlier one that its author had seen.
      const lostToEarlierEdit =
        hasHybridGuarantee && fate === 'lost' && cause !== null && knownIdsByEdit.get(id)!.has(editIdOf(cause));
      check('by the hybrid clock no edit is lost to one that it had seen', !lostToEarlierEdit, id);
    }
    return violations;
  });
}

function oneOf<Item>(random: Random, items: readonly Item[]): Item {
  return items[random.below(items.length)]!;
}

/** Saves the ids of edits on the node's disk. It sends nothing, and is only a protocol because protocols get a disk. */
class SavedIds implements Protocol<never> {
  readonly #host: Host<never>;

  constructor(host: Host<never>) {
    this.#host = host;
  }

  start(): void {}

  stop(): void {}

  receive(): void {}

  add(id: string): void {
    this.#host.disk.put(id, this.count(id) + 1);
  }

  count(id: string): number {
    return v.parse(v.number(), this.#host.disk.get(id) ?? 0);
  }

  ids(): readonly string[] {
    return this.#host.disk.keys();
  }
}

const savedIdsProtocol: ProtocolDefinition<never, SavedIds> = {
  name: 'effects',
  version: 1,
  schema: v.never(),
  lane: 'stream',
  create: (host) => new SavedIds(host),
};
