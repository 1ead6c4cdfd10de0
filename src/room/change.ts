import type { Milliseconds, NodeId } from '../node/vocabulary.ts';
import type { RefusalCode } from '../node/wire/refusals.ts';
import { canonicalRules, type LinkRule, MAX_RULES, effectiveFields } from '../node/network/link-rule.ts';
import {
  type LessonWrite,
  MAX_ROOM_STATE_CHARACTERS,
  type RoomChange,
  type RoomState,
  type Wall,
} from './room-state.ts';
import type { NodeCondition } from '../node/network/node-condition.ts';
import { withOptions, type ProtocolOptions } from './protocol-options.ts';
import { isSameJson } from './audience.ts';
import { teacherRulesOf } from './class-faults.ts';
import { separates } from './faults.ts';
import type { LessonChange } from './lesson.ts';
import { mayPull, type Pull } from './plugs/pulled-plugs.ts';
import { titleOfChange, titleOfLesson } from './titles/titles.ts';

/**
 * How the room's state changes: `applyChange` checks one of the teacher's changes, and makes the next version of the
 * state. In that state, `rules` and `wall` are the faults of links, `conditions` those of nodes, and `choices` the protocols'
 * options. A change's `do` says what it does: `choose` sets options, `heal` clears the faults of all links,
 * `restore` is an undo, and `lesson` comes from the leading page.
 */

/** If nothing changed, `roomState` is the same object as before. */
export type ChangeResult =
  | { readonly ok: true; readonly roomState: RoomState }
  | {
      readonly ok: false;
      readonly code: Extract<RefusalCode, 'unknown-node' | 'changed-meanwhile' | 'too-many-rules'>;
      readonly message: string;
    };

type EditableState = Pick<RoomState, 'rules' | 'wall' | 'conditions' | 'choices'>;

type TeacherChange = Exclude<RoomChange, LessonWrite>;

/**
 * A page that takes the lead raises the version by this much. That's more than the former leader can have counted up
 * on its own, and nodes ignore older versions, so it's fenced off.
 */
const VERSIONS_PER_LEAD = 100_000;

/** Whether the lead has passed to another page since that version, even if it has come back. */
export const hasLeadPassedSince = (earlierVersion: number, { version }: RoomState): boolean =>
  version > earlierVersion + VERSIONS_PER_LEAD / 2;

/** The numbers of rounds jump, too, so that the new leader repeats none that nodes have played with the former one. */
const ROUNDS_PER_LEAD = 1_000;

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
  if (change.do === 'lesson') return applyLessonChange(before, change, now);
  const unknownId = idsNamedBy(change).find((id) => !nodeNames.has(id));
  if (unknownId !== undefined)
    return refuse('unknown-node', `No node ${unknownId} is in this room now. Nothing was changed.`);
  // `editedIn` is the version that the teacher's last undoable change made. Only that change can be undone.
  if (change.do === 'restore' && change.editedIn !== before.editedIn)
    return refuse('changed-meanwhile', 'The network has changed since. Nothing was undone.');

  const edited = canonicalState(applyUnchecked(before, change), nodeNames);
  if (edited.rules.length > MAX_RULES)
    return refuse(
      'too-many-rules',
      `A room takes ${MAX_RULES} rules, and this would make ${edited.rules.length}. Nothing was changed.`,
    );
  if (isTooLarge({ ...before, ...edited }))
    return refuse('too-many-rules', 'These rules have more fields than a room can hold. Nothing was changed.');
  const isSame = isSameJson({ ...before, ...edited }, before);
  // Only tabs know which links their students have cut, so healing always makes a new version.
  const isHealing = change.do === 'heal';
  if (isSame && !isHealing) return { ok: true, roomState: before };

  const title = titleOfChange(change, before);
  const version = before.version + 1;
  // Hiding a student's words isn't undoable, so that undoing a fault never shows an insult again.
  const onlyHidesWords = change.do === 'choose' && Object.keys(change.choices).join() === 'hidden';
  const editedIn = onlyHidesWords || isSame ? before.editedIn : version;
  // Nodes that classmates have disconnected (`pulls`) come back on healing, or once students may no longer do that.
  const pulls = isHealing || !mayPull({ ...before, ...edited }) ? [] : before.pulls;
  const heals = before.heals + (isHealing ? 1 : 0);
  return { ok: true, roomState: { ...before, version, ...edited, pulls, heals, editedIn, title, at: now } };
}

function applyLessonChange(
  before: RoomState,
  { do: _do, since = 0, ...change }: LessonWrite,
  now: Milliseconds,
): ChangeResult {
  const after = withLesson(before, change, now);
  if (isTooLarge(after)) return refuse('too-many-rules', 'This lesson is more than a room can hold.');
  const version = Math.max(before.version, since) + 1;
  // A lesson can't be undone. Once it has cleared the teacher's faults, an undo mustn't bring earlier ones back.
  const faultsIn = ({ rules, wall, conditions }: RoomState) => [rules, wall, conditions];
  const editedIn = isSameJson(faultsIn(before), faultsIn(after)) ? before.editedIn : version;
  return { ok: true, roomState: { ...after, version, editedIn } };
}

/** The state after a change by the leading page, still under its old version. That page and the server both use this. */
export function withLesson(before: RoomState, change: LessonChange, now: Milliseconds): RoomState {
  const { choices = {}, heals = 0, ...fields } = change;
  const moved = {
    ...before,
    ...fields,
    choices: change.choices ? withOptions(before.choices, choices) : before.choices,
  };
  const after = {
    ...moved,
    ...(heals > before.heals && { heals, rules: [], wall: null, pulls: [] }),
    ...(!mayPull(moved) && before.pulls.length > 0 && { pulls: [] }),
    ...(moved.lesson.classNumber !== before.lesson.classNumber && { conditions: [] }),
  };
  const title = titleOfLesson(before, after);
  return title === null ? after : { ...after, title, at: now };
}

/** The next version of the state, in which this teacher's page leads. */
export function withLead(before: RoomState, lead: NodeId): RoomState {
  if (before.lead === null) return { ...before, version: before.version + 1, lead };
  const lesson = { ...before.lesson, lastNumber: before.lesson.lastNumber + ROUNDS_PER_LEAD };
  return { ...before, version: before.version + VERSIONS_PER_LEAD, lead, lesson };
}

const isTooLarge = (roomState: RoomState) => JSON.stringify(roomState).length > MAX_ROOM_STATE_CHARACTERS;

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
function idsNamedBy(change: TeacherChange): readonly NodeId[] {
  switch (change.do) {
    case 'links':
      return change.rules.flatMap(({ from, to }) => [from, to]);
    case 'partition':
      return change.groups.flat();
    case 'node':
      return [change.condition.id];
    case 'choose':
    case 'heal':
    case 'restore':
      return [];
  }
}

/** A change that affects only a part of the wall turns it into single rules first. */
function applyUnchecked(before: RoomState, change: TeacherChange): EditableState {
  const { rules, wall, conditions, choices } = before;
  const unchanged = { rules, wall, conditions, choices };
  switch (change.do) {
    case 'links': {
      const changedDirections = new Set(change.rules.map(directionKeyOf));
      const keepsWall = wall === null || !change.rules.some(({ from, to }) => separates(wall, from, to));
      const otherRules = (keepsWall ? rules : teacherRulesOf(before)).filter(
        (rule) => !changedDirections.has(directionKeyOf(rule)),
      );
      return { ...unchanged, rules: [...otherRules, ...change.rules], wall: keepsWall ? wall : null };
    }
    case 'partition': {
      const namedIds = new Set(change.groups.flat());
      const replacesWall = wall === null || wall.groups.flat().every((id) => namedIds.has(id));
      const reopened = (replacesWall ? rules : teacherRulesOf(before)).map((rule) =>
        namedIds.has(rule.from) && namedIds.has(rule.to) ? { ...rule, cut: false, blackhole: false } : rule,
      );
      return { ...unchanged, rules: reopened, wall: { groups: change.groups, style: change.style } };
    }
    case 'heal':
      return { ...unchanged, rules: [], wall: null };
    case 'node':
      return { ...unchanged, conditions: [...conditions, change.condition] };
    case 'choose':
      return { ...unchanged, choices: withOptions(choices, change.choices) };
    case 'restore':
      return {
        rules: change.rules,
        wall: change.wall,
        conditions: change.conditions,
        choices: restoredOptions(choices, change.choices),
      };
  }
}

/** The options after an undo. Some keep their current values: the board doesn't go back, and hidden words stay hidden. */
const restoredOptions = ({ boardEdition, hidden }: ProtocolOptions, earlierOptions: ProtocolOptions) => ({
  ...earlierOptions,
  boardEdition,
  hidden,
});

const directionKeyOf = ({ from, to }: LinkRule) => `${from}${to}`;

/** Drops the faults of nodes that have left, and normalises the rest, so that equal states have equal JSON. */
function canonicalState(
  { rules, wall, conditions, choices }: EditableState,
  nodeNames: ReadonlyMap<NodeId, string>,
): EditableState {
  return {
    rules: [...canonicalRules(rules.filter(({ from, to }) => nodeNames.has(from) && nodeNames.has(to)))],
    wall: wall && canonicalWall(wall, nodeNames),
    conditions: canonicalConditions(conditions.filter(({ id }) => nodeNames.has(id))),
    choices,
  };
}

/** Null if the wall separates nobody. */
function canonicalWall({ groups, style }: Wall, nodeNames: ReadonlyMap<NodeId, string>): Wall | null {
  const sortedGroups = groups.map((group) => [...new Set(group)].filter((id) => nodeNames.has(id)).sort());
  const distinct = new Map(sortedGroups.filter((group) => group.length > 0).map((group) => [group.join(), group]));
  const wall = { groups: [...distinct.values()].sort(), style };
  const nodeCount = new Set(wall.groups.flat()).size;
  return wall.groups.some((group) => group.length === nodeCount) || nodeCount === 0 ? null : wall;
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
