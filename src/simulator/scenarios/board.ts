import { componentsOf } from '../../node/network/parts.ts';
import * as v from 'valibot';
import type { Operation } from '../checkers/history.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import { AutomergeEngine, type AutomergeLibrary } from '../../protocols/merge/automerge/automerge-engine.ts';
import { type Board, boardOf } from '../../protocols/board/board.ts';
import type { EngineName } from '../../protocols/merge/engine.ts';
import { type EngineFactory, OUR_ENGINES } from '../../protocols/merge/engines.ts';
import { type BoardAction, idOf } from '../../protocols/merge/edit.ts';
import { YjsEngine } from '../../protocols/merge/yjs/yjs-engine.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { ALL_FAULTS } from '../fault.ts';
import type { Random } from '../../node/runtime/random.ts';
import { type ClientAction, linksOf, type ScenarioRun, type Scenario, type Violation } from './scenario.ts';
import { type RecordedEdit, ORACLES } from './board-oracle.ts';

interface Editing {
  readonly board: Board;
  /**
   * Each edit leaves a mark on the disk, in the same write. Edits that a wiped disk lost may be unknown to
   * everybody.
   */
  readonly marks: Effects;
}

interface ScenarioEdit extends ClientAction, RecordedEdit {}
type BoardRun = ScenarioRun<Editing, ScenarioEdit>;

/**
 * The share of edits that another node follows with an edit of the same field. That node may or may not have received
 * the first edit.
 */
const RIVAL_EDIT_SHARE = 0.7;
const RIVAL_EDIT_WITHIN_MS: Milliseconds = 400;
/** Equal timestamps would be rare in so few edits, so this share is made at the same moment. */
const SIMULTANEOUS_SHARE = 0.3;

/** The time to converge after the faults: a few syncs along a chain of nodes, with replies that wait for slow disks. */
const CATCHING_UP_MS: Milliseconds = 20_000;

/** How many of a board's newest edits each check looks at. A board receives fewer than this between two checks. */
const CHECKED_NEWEST_EDITS = 10;

/** The engines that may lose any edit. In the others, an edit may only be lost if the oracle says so. */
const LOSSY: ReadonlySet<EngineName> = new Set(['lww', 'lww-hybrid']);

/**
 * Everybody edits a few fields at once, with clocks that jump. In the end, all connected nodes have the same
 * boards and ledgers, and these agree with an oracle that has seen every edit.
 */
function boardScenarioOf(name: string, engines: readonly EngineFactory[]): Scenario<Editing, ScenarioEdit> {
  return {
    ...commonToAll,
    name,
    protocols: (node) => ({ board: node.add(boardOf(engines)), marks: node.add(effects) }),
  };
}

const commonToAll: Omit<Scenario<Editing, ScenarioEdit>, 'name' | 'protocols'> = {
  faults: ALL_FAULTS,
  safetyMs: 30_000,
  livenessMs: CATCHING_UP_MS,

  operate(run, index, value) {
    const { members, time } = run.cluster;
    const boardAction = drawAction(run.random, value);
    edit(run, index, value, boardAction);
    if (run.random.next() >= RIVAL_EDIT_SHARE) return;
    const other = run.random.below(members.length);
    const answer = drawAction(run.random, value, boardAction.key);
    const delay = run.random.next() < SIMULTANEOUS_SHARE ? 0 : run.random.below(RIVAL_EDIT_WITHIN_MS);
    time.after(delay, () => {
      if (members[other]!.responsive) edit(run, other, value, answer);
    });
  },

  healed() {},

  safety: (run) =>
    run.cluster.members.flatMap(({ protocols: { board } }, index): Violation[] => {
      const rule = brokenOrder(board);
      return rule === null ? [] : [{ rule, text: `node ${index} does not` }];
    }),

  liveness: (run) => componentsOf(linksOf(run)).flatMap((part) => violationsIn(run, part)),
};

export const boardScenario = boardScenarioOf('board', OUR_ENGINES);

export const yjsBoardScenario = boardScenarioOf('board-yjs', [(world) => new YjsEngine(world)]);

export const automergeBoardScenario = (automerge: AutomergeLibrary) =>
  boardScenarioOf('board-automerge', [(world) => new AutomergeEngine(world, automerge)]);

/** The rule that this board breaks, if any. */
function brokenOrder({ records, seen }: Board): string | null {
  let counted = 0;
  for (const count of seen.values()) counted += count;
  if (counted !== records.length) return 'each edit is taken once, in its author’s order';
  const hasPast = records
    .slice(-CHECKED_NEWEST_EDITS)
    .every(({ edit }) => [...edit.seen].every(([key, count]) => count <= (seen.get(key) ?? 0)));
  return hasPast ? null : 'who has an edit has all that its author had seen';
}

function edit({ cluster, history }: BoardRun, index: number, value: number, boardAction: BoardAction): void {
  const { id: process, node, protocols, wall: clock } = cluster.members[index]!;
  const { board, marks } = protocols;
  const knew = new Set<string>(board.records.map(({ edit }) => idOf(edit)));
  const wall = clock.now();
  const calledAt = cluster.time.now();
  const position = history.length;
  node.step(() => {
    const { edit: id } = board.edit(boardAction, () => {
      const returnedAt = cluster.time.now();
      const known: Operation<ScenarioEdit> = { ...history[position]!, outcome: 'ok', returnedAt };
      history[position] = known;
    });
    const [, incarnation, number] = id.split('/');
    const made = {
      id,
      node: process,
      incarnation: Number(incarnation),
      number: Number(number),
      wall,
      action: boardAction,
      knew,
    };
    const action: ScenarioEdit = { kind: boardAction.do, value, at: process, ...made };
    history.push({ process, action, outcome: 'unknown', calledAt, returnedAt: Infinity });
    marks.happen(id);
  });
}

const KEYS = ['a', 'b'];
const ITEMS = ['tea', 'milk', 'rye'];

/** Any kind of edit, also at positions that don't exist. */
function drawAction(random: Random, value: number, key = oneOf(random, KEYS)): BoardAction {
  const place = () => random.below(6);
  const item = oneOf(random, ITEMS);
  return oneOf<() => BoardAction>(random, [
    () => ({ do: 'set', key, value }),
    () => ({ do: 'set', key, value }),
    () => ({ do: 'increment', key, by: random.below(9) - 4 }),
    () => ({ do: 'add', key, item }),
    () => ({ do: 'remove', key, item }),
    () => ({ do: 'type', key, position: place(), text: 'words🦦'.slice(0, 1 + random.below(7)) }),
    () => ({ do: 'erase', key, position: place(), count: 1 + random.below(3) }),
    () => ({ do: 'insert', key, position: place(), item }),
    () => ({ do: 'drop', key, position: place() }),
    () => ({ do: 'move', key, from: place(), to: place() }),
  ])();
}

function violationsIn(run: BoardRun, part: readonly number[]): Violation[] {
  const { members } = run.cluster;
  const boards = part.map((index) => members[index]!.protocols.board);
  const different = boards.findIndex((board) => imageOf(board) !== imageOf(boards[0]!));
  if (different > 0) {
    const text = `nodes ${part[0]} and ${part[different]}: ${difference(boards[0]!, boards[different]!)}`;
    return [{ rule: 'after the faults all boards are the same', text }];
  }
  return [...lostEdits(run, part), ...wrongFates(run, boards[0]!)];
}

/** Everything that people and checkers see of a board. */
function imagesOf(board: Board): string[] {
  const ledgers = board.ledger();
  const images = board.engineNames.map((name) => {
    const { engine } = board.engine(name)!;
    return image([name, engine.value(), engine.conflicts(), engine.fields(), ledgers.get(name)]);
  });
  return [image([...board.seen].sort()), ...images];
}

function imageOf(board: Board): string {
  return imagesOf(board).join('\n');
}

function difference(a: Board, b: Board): string {
  const others = imagesOf(b);
  return imagesOf(a)
    .flatMap((one, i) => (one === others[i] ? [] : [`\n  ${one}\n  ${others[i]}`]))
    .join('');
}

function image(value: unknown): string {
  return JSON.stringify(value, (_key, part: unknown) =>
    part instanceof Map ? [...part].sort(([a], [b]) => (a < b ? -1 : 1)) : part,
  );
}

/** Every edit on a node's disk is known to all, and acknowledged edits are still on it, unless it was wiped. */
function lostEdits({ cluster, history }: BoardRun, part: readonly number[]): Violation[] {
  return part.flatMap((index): Violation[] => {
    const { id: process, protocols } = cluster.members[index]!;
    const known = new Set<string>(protocols.board.records.map(({ edit }) => idOf(edit)));
    const kept = new Set(protocols.marks.ids());
    const own = history.filter(({ action }) => action.at === process);
    const sinceWipe = own.slice(own.findIndex(({ action }) => kept.has(action.id)));
    const lost =
      kept.size === 0 ? [] : sinceWipe.filter(({ action: { id }, outcome }) => outcome === 'ok' && !kept.has(id));
    const unknown = [...kept].filter((id) => !known.has(id));
    return [...lost.map(({ action }) => action.id), ...unknown].map((id) => ({
      rule: 'what was acknowledged is kept, and known to all',
      text: `node ${index} has forgotten ${id}`,
    }));
  });
}

/** Checks the ledger against the oracle, and against what each author knew. */
function wrongFates({ history, faults }: BoardRun, board: Board): Violation[] {
  const known = new Set<string>(board.records.map(({ edit }) => idOf(edit)));
  const all = history.map(({ action }) => action).filter(({ id }) => known.has(id));
  const knowledge = new Map(all.map(({ id, knew }) => [id, knew]));
  return [...board.ledger()].flatMap(([name, { entries }]): Violation[] => {
    const wrong: Violation[] = [];
    const claim = (rule: string, isTrue: boolean, text: string) => {
      if (!isTrue) wrong.push({ rule, text: `${name}: ${text}` });
    };
    claim('each edit is in the ledger', entries.length === all.length, `${entries.length} are`);
    const right = ORACLES.get(name)?.(all);
    // The hybrid clock ignores clocks that are a minute ahead.
    const isSkewCorrected = name === 'lww-hybrid' && faults.every((fault) => fault.do !== 'jump');
    for (const { edit, fate, by } of entries) {
      const id = idOf(edit);
      const should = right?.get(id) ?? fate;
      claim('the ledger says what the oracle says', fate === should, `${id}: ${fate}, not ${should}`);
      const mayBeLost = LOSSY.has(name) || right?.get(id) === 'lost';
      claim('where nothing can be lost nothing is', fate !== 'lost' || mayBeLost, id);
      const isNamed = fate !== 'lost' || (by !== null && !knowledge.get(idOf(by))!.has(id));
      claim('a lost edit was erased by one that had not seen it', isNamed, id);
      // The hybrid clock prevents this. By the wall clock, a reply can be older than the edit that it replies
      // to.
      const wasSeen = isSkewCorrected && fate === 'lost' && by !== null && knowledge.get(id)!.has(idOf(by));
      claim('by the hybrid clock no edit is lost to one that it had seen', !wasSeen, id);
    }
    return wrong;
  });
}

function oneOf<Item>(random: Random, items: readonly Item[]): Item {
  return items[random.below(items.length)]!;
}

/** Counts how often each operation took effect, on the node's disk. Sends nothing. */
class Effects implements Protocol<never> {
  private readonly host: Host<never>;

  constructor(host: Host<never>) {
    this.host = host;
  }

  start(): void {}

  stop(): void {}

  receive(): void {}

  happen(id: string): void {
    this.host.disk.put(id, this.times(id) + 1);
  }

  times(id: string): number {
    return v.parse(v.number(), this.host.disk.get(id) ?? 0);
  }

  ids(): readonly string[] {
    return this.host.disk.keys();
  }
}

const effects: ProtocolDefinition<never, Effects> = {
  name: 'effects',
  version: 1,
  schema: v.never(),
  lane: 'stream',
  create: (host) => new Effects(host),
};
