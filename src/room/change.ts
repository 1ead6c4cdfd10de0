import type { Milliseconds, NodeId } from '../node/vocabulary.ts';
import type { RefusalCode } from '../node/wire/refusals.ts';
import { canonicalRules, type LinkRule, MAX_RULES, partition, effectiveFields } from '../node/network/link-rule.ts';
import { MAX_ROOM_STATE_CHARACTERS, type NetworkChange, type RoomState } from './room-state.ts';
import type { NodeCondition } from '../node/network/node-condition.ts';
import { withChoices, type RoomChoices } from './choices.ts';
import { shownName } from './hidden.ts';
import { mayPull, type Pull } from './plugs/pulled-plugs.ts';
import { titleOfChange } from './titles/titles.ts';

/** If nothing changed, `roomState` is the same object as before. */
export type ChangeResult =
  | { readonly ok: true; readonly roomState: RoomState }
  | {
      readonly ok: false;
      readonly code: Extract<RefusalCode, 'unknown-node' | 'changed-meanwhile' | 'too-many-rules'>;
      readonly message: string;
    };

type NetworkSettings = Pick<RoomState, 'rules' | 'conditions' | 'choices'>;

/**
 * @param nodes the nodes with a seat in the room, and their names
 * @param at true milliseconds since 1970
 */
export function applyChange(
  before: RoomState,
  change: NetworkChange,
  nodes: ReadonlyMap<NodeId, string>,
  at: Milliseconds,
): ChangeResult {
  const stranger = idsNamedBy(change).find((id) => !nodes.has(id));
  if (stranger !== undefined)
    return refuse('unknown-node', `No node ${stranger} is in this room now. Nothing was changed.`);
  if (change.do === 'restore' && change.editedIn !== before.editedIn)
    return refuse('changed-meanwhile', 'The network has changed since. Nothing was undone.');

  if (change.do === 'choose' && change.choices.lesson) {
    const { turn } = change.choices.lesson;
    const next = (before.choices.lesson?.turn ?? 0) + 1;
    if (change.since === undefined ? turn !== next : turn < next)
      return refuse('changed-meanwhile', 'The lesson has moved on since. Nothing was changed.');
  }

  const scene = change.do === 'choose' ? change.choices.boardScene : null;
  if (scene && scene.turn !== (before.choices.boardScene?.turn ?? 0) + 1)
    return refuse('changed-meanwhile', 'The board has moved on since. Nothing was changed.');

  const settings = tidy(resultOf(before, change), nodes);
  if (settings.rules.length > MAX_RULES)
    return refuse(
      'too-many-rules',
      `A room takes ${MAX_RULES} rules, and this would make ${settings.rules.length}. Nothing was changed.`,
    );
  const written = JSON.stringify([settings.rules, settings.conditions, settings.choices]);
  if (written.length > MAX_ROOM_STATE_CHARACTERS)
    return refuse('too-many-rules', 'These rules have more fields than a room can hold. Nothing was changed.');
  const isSame = written === JSON.stringify([before.rules, before.conditions, before.choices]);
  // Only tabs know which links their students have cut, so healing always makes a new version.
  const isHealing = change.do === 'heal';
  if (isSame && !isHealing) return { ok: true, roomState: before };

  const title = titleOfChange(change, before, (id) => shownName(before.choices.hidden, id, nodes.get(id) ?? id));
  // A round on the board begins with a new one, and so may the board's scene.
  const isOfLesson =
    change.do === 'choose' && /^(boardEdition,)?(lesson|boardScene)$/.test(Object.keys(change.choices).sort().join());
  const since = change.do === 'choose' ? (change.since ?? 0) : 0;
  const version = Math.max(before.version, since) + 1;
  // Hiding has its own way back, so that undoing a wall never shows an insult again.
  const isHiding = change.do === 'choose' && Object.keys(change.choices).join() === 'hidden';
  const editedIn = isOfLesson || isHiding || isSame ? before.editedIn : version;
  const pulls = isHealing || !mayPull(settings.choices) ? [] : before.pulls;
  const heals = before.heals + (isHealing ? 1 : 0);
  return { ok: true, roomState: { version, ...settings, pulls, heals, editedIn, title, at } };
}

/**
 * The next version of the state, with these pulled plugs. It doesn't count as a change by the teacher, who can
 * therefore still undo their last one.
 */
export function withPulls(before: RoomState, pulls: Pull[], title: string, at: Milliseconds): RoomState {
  return { ...before, version: before.version + 1, pulls, title, at };
}

function refuse(code: Extract<ChangeResult, { ok: false }>['code'], message: string): ChangeResult {
  return { ok: false, code, message };
}

/**
 * The nodes that must be in the room for this change. `restore` needs none, because older rules may name nodes that
 * have left.
 */
function idsNamedBy(change: NetworkChange): readonly NodeId[] {
  switch (change.do) {
    case 'links':
      return change.rules.flatMap(({ from, to }) => [from, to]);
    case 'partition':
      return change.groups.flat();
    case 'node':
      return [change.condition.id];
    case 'choose':
      return change.choices.election ? [change.choices.election.by.id] : [];
    case 'refound':
      return [change.by.id];
    case 'heal':
    case 'restore':
      return [];
  }
}

function resultOf(before: RoomState, change: NetworkChange): NetworkSettings {
  const { rules, conditions, choices } = before;
  switch (change.do) {
    case 'links': {
      const changed = new Set(change.rules.map(directionOf));
      const others = rules.filter((rule) => !changed.has(directionOf(rule)));
      return { rules: [...others, ...change.rules], conditions, choices };
    }
    case 'partition': {
      const named = new Set(change.groups.flat());
      const opened = rules.map((rule) =>
        named.has(rule.from) && named.has(rule.to) ? { ...rule, cut: false, blackhole: false } : rule,
      );
      const parted = [...opened, ...partition(change.groups, change.style)];
      return { rules: parted, conditions, choices };
    }
    case 'heal':
      return { rules: [], conditions, choices };
    case 'node':
      return { rules, conditions: [...conditions, change.condition], choices };
    case 'choose':
      return { rules, conditions, choices: withChoices(choices, change.choices) };
    case 'refound': {
      const { epoch, by } = change;
      const election = { algorithm: 'raft', epoch, by } as const;
      return { rules, conditions, choices: withChoices(choices, { election }) };
    }
    case 'restore':
      return {
        rules: change.rules,
        conditions: change.conditions,
        choices: restoredChoices(choices, change.choices),
      };
  }
}

/**
 * The choices after an undo. Some keep their current values: nodes follow the newest election they know, neither
 * the lesson nor the board goes back, and hidden words stay hidden.
 */
const restoredChoices = (
  { election, lesson, boardEdition, boardCrdt, boardScene, hidden }: RoomChoices,
  before: RoomChoices,
) => ({
  ...before,
  election,
  lesson,
  boardEdition,
  boardCrdt,
  boardScene,
  hidden,
});

const directionOf = ({ from, to }: LinkRule) => `${from}${to}`;

/** In canonical form, without nodes that have left. */
function tidy({ rules, conditions, choices }: NetworkSettings, nodes: ReadonlyMap<NodeId, string>): NetworkSettings {
  return {
    rules: [...canonicalRules(rules.filter(({ from, to }) => nodes.has(from) && nodes.has(to)))],
    conditions: canonicalConditions(conditions.filter(({ id }) => nodes.has(id))),
    choices,
  };
}

/** One condition per node, sorted by id. Later fields replace earlier ones. */
function canonicalConditions(conditions: readonly NodeCondition[]): NodeCondition[] {
  const byId = new Map<NodeId, NodeCondition>();
  for (const condition of conditions) byId.set(condition.id, { ...byId.get(condition.id), ...condition });
  return [...byId.values()]
    .map((condition) => effectiveFields(condition))
    .filter((condition) => Object.keys(condition).length > 1)
    .sort((a, b) => (a.id < b.id ? -1 : 1));
}
