import type { Milliseconds, NodeId } from '../node/vocabulary.ts';
import type { RefusalCode } from '../node/wire/refusals.ts';
import { canonicalRules, type LinkRule, MAX_RULES, partition, effectiveFields } from '../node/network/link-rule.ts';
import { MAX_ROOM_STATE_CHARACTERS, type RoomChange, type RoomState } from './room-state.ts';
import type { NodeCondition } from '../node/network/node-condition.ts';
import { withOptions, type ProtocolOptions } from './protocol-options.ts';
import { shownName } from './hidden.ts';
import { mayPull, type Pull } from './plugs/pulled-plugs.ts';
import { titleOfChange } from './titles/titles.ts';

/**
 * How the room's state changes: `applyChange` checks one of the teacher's changes, and makes the next version of the
 * state. In that state, `rules` are the faults of links, `conditions` those of nodes, and `choices` the protocols'
 * options. A change's `do` says what it does: `choose` sets options, `heal` clears the faults of all links, and
 * `restore` is an undo.
 */

/** If nothing changed, `roomState` is the same object as before. */
export type ChangeResult =
  | { readonly ok: true; readonly roomState: RoomState }
  | {
      readonly ok: false;
      readonly code: Extract<RefusalCode, 'unknown-node' | 'changed-meanwhile' | 'too-many-rules'>;
      readonly message: string;
    };

type EditableState = Pick<RoomState, 'rules' | 'conditions' | 'choices'>;

/**
 * Applies a change as a whole, or not at all.
 *
 * @param nodeNames the names of all nodes that are members of the room
 * @param now the server's time, in milliseconds since 1970
 */
export function applyChange(
  before: RoomState,
  change: RoomChange,
  nodeNames: ReadonlyMap<NodeId, string>,
  now: Milliseconds,
): ChangeResult {
  const unknownId = idsNamedBy(change).find((id) => !nodeNames.has(id));
  if (unknownId !== undefined)
    return refuse('unknown-node', `No node ${unknownId} is in this room now. Nothing was changed.`);
  // `editedIn` is the version that the teacher's last undoable change made. Only that change can be undone.
  if (change.do === 'restore' && change.editedIn !== before.editedIn)
    return refuse('changed-meanwhile', 'The network has changed since. Nothing was undone.');

  // `lesson` is the activity: the open lab or question. Its `turn` is a version number, and only the next one is
  // accepted. A teacher's page that went on while the server was down may skip some. It then sets `since` to the
  // newest version of the room's state that the tabs have.
  if (change.do === 'choose' && change.choices.lesson) {
    const { turn } = change.choices.lesson;
    const nextTurn = (before.choices.lesson?.turn ?? 0) + 1;
    if (change.since === undefined ? turn !== nextTurn : turn < nextTurn)
      return refuse('changed-meanwhile', 'The lesson has moved on since. Nothing was changed.');
  }

  // The board's scene, a guided exercise on the shared whiteboard, is versioned in the same way.
  const scene = change.do === 'choose' ? change.choices.boardScene : null;
  if (scene && scene.turn !== (before.choices.boardScene?.turn ?? 0) + 1)
    return refuse('changed-meanwhile', 'The board has moved on since. Nothing was changed.');

  const edited = canonicalState(applyUnchecked(before, change), nodeNames);
  if (edited.rules.length > MAX_RULES)
    return refuse(
      'too-many-rules',
      `A room takes ${MAX_RULES} rules, and this would make ${edited.rules.length}. Nothing was changed.`,
    );
  const editedJson = JSON.stringify([edited.rules, edited.conditions, edited.choices]);
  if (editedJson.length > MAX_ROOM_STATE_CHARACTERS)
    return refuse('too-many-rules', 'These rules have more fields than a room can hold. Nothing was changed.');
  const isSame = editedJson === JSON.stringify([before.rules, before.conditions, before.choices]);
  // Only tabs know which links their students have cut, so healing always makes a new version.
  const isHealing = change.do === 'heal';
  if (isSame && !isHealing) return { ok: true, roomState: before };

  const title = titleOfChange(change, before, (id) => shownName(before.choices.hidden, id, nodeNames.get(id) ?? id));
  // The teacher can't undo a step of a lab or of the board's scene. Such a change only sets `lesson` or `boardScene`,
  // and perhaps `boardEdition`, which wipes the board.
  const isScriptedStep =
    change.do === 'choose' && /^(boardEdition,)?(lesson|boardScene)$/.test(Object.keys(change.choices).sort().join());
  const since = change.do === 'choose' ? (change.since ?? 0) : 0;
  const version = Math.max(before.version, since) + 1;
  // Hiding a student's words isn't undoable either, so that undoing a fault never shows an insult again.
  const onlyHidesWords = change.do === 'choose' && Object.keys(change.choices).join() === 'hidden';
  const editedIn = isScriptedStep || onlyHidesWords || isSame ? before.editedIn : version;
  // Nodes that classmates have disconnected (`pulls`) come back on healing, or once students may no longer do that.
  const pulls = isHealing || !mayPull(edited.choices) ? [] : before.pulls;
  const heals = before.heals + (isHealing ? 1 : 0);
  return { ok: true, roomState: { version, ...edited, pulls, heals, editedIn, title, at: now } };
}

/**
 * The next version of the state, with this list of the nodes that students have disconnected (‘pulled plugs’). It
 * doesn't count as a change by the teacher, who can therefore still undo their last one.
 */
export function withPulls(before: RoomState, pulls: Pull[], title: string, now: Milliseconds): RoomState {
  return { ...before, version: before.version + 1, pulls, title, at: now };
}

function refuse(code: Extract<ChangeResult, { ok: false }>['code'], message: string): ChangeResult {
  return { ok: false, code, message };
}

/** The nodes that must be in the room for this change. `restore` needs none: older rules may name nodes that left. */
function idsNamedBy(change: RoomChange): readonly NodeId[] {
  switch (change.do) {
    case 'links':
      return change.rules.flatMap(({ from, to }) => [from, to]);
    case 'partition':
      return change.groups.flat();
    case 'node':
      return [change.condition.id];
    // For `choose` and `refound`, `by` is the node that is to start a new Raft cluster.
    case 'choose':
      return change.choices.election ? [change.choices.election.by.id] : [];
    case 'refound':
      return [change.by.id];
    case 'heal':
    case 'restore':
      return [];
  }
}

function applyUnchecked(before: RoomState, change: RoomChange): EditableState {
  const { rules, conditions, choices } = before;
  switch (change.do) {
    case 'links': {
      const changedDirections = new Set(change.rules.map(directionKeyOf));
      const otherRules = rules.filter((rule) => !changedDirections.has(directionKeyOf(rule)));
      return { rules: [...otherRules, ...change.rules], conditions, choices };
    }
    case 'partition': {
      const namedIds = new Set(change.groups.flat());
      const reopened = rules.map((rule) =>
        namedIds.has(rule.from) && namedIds.has(rule.to) ? { ...rule, cut: false, blackhole: false } : rule,
      );
      const partitioned = [...reopened, ...partition(change.groups, change.style)];
      return { rules: partitioned, conditions, choices };
    }
    case 'heal':
      return { rules: [], conditions, choices };
    case 'node':
      return { rules, conditions: [...conditions, change.condition], choices };
    case 'choose':
      return { rules, conditions, choices: withOptions(choices, change.choices) };
    // The node `by` starts a new Raft cluster, in place of one that has lost its majority. A later `epoch` wins.
    case 'refound': {
      const { epoch, by } = change;
      const election = { algorithm: 'raft', epoch, by } as const;
      return { rules, conditions, choices: withOptions(choices, { election }) };
    }
    case 'restore':
      return {
        rules: change.rules,
        conditions: change.conditions,
        choices: restoredOptions(choices, change.choices),
      };
  }
}

/**
 * The options after an undo. Some keep their current values: nodes never return to an older Raft cluster (`election`),
 * neither the activity nor the board goes back, and hidden words stay hidden.
 */
const restoredOptions = (
  { election, lesson: activity, boardEdition, boardCrdt, boardScene, hidden }: ProtocolOptions,
  earlierOptions: ProtocolOptions,
) => ({
  ...earlierOptions,
  election,
  lesson: activity,
  boardEdition,
  boardCrdt,
  boardScene,
  hidden,
});

const directionKeyOf = ({ from, to }: LinkRule) => `${from}${to}`;

/** Drops the faults of nodes that have left, and normalises the rest, so that equal states have equal JSON. */
function canonicalState(
  { rules, conditions, choices }: EditableState,
  nodeNames: ReadonlyMap<NodeId, string>,
): EditableState {
  return {
    rules: [...canonicalRules(rules.filter(({ from, to }) => nodeNames.has(from) && nodeNames.has(to)))],
    conditions: canonicalConditions(conditions.filter(({ id }) => nodeNames.has(id))),
    choices,
  };
}

/** One condition per node, sorted by id. Later fields replace earlier ones. */
function canonicalConditions(conditions: readonly NodeCondition[]): NodeCondition[] {
  const byId = new Map<NodeId, NodeCondition>();
  for (const condition of conditions) byId.set(condition.id, { ...byId.get(condition.id), ...condition });
  return (
    [...byId.values()]
      .map((condition) => effectiveFields(condition))
      // A condition that only has its `id` left has no effect.
      .filter((condition) => Object.keys(condition).length > 1)
      .sort((a, b) => (a.id < b.id ? -1 : 1))
  );
}
