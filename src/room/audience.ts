import type { LinkRule } from '../node/network/link-rule.ts';
import type { NodeId } from '../node/vocabulary.ts';
import { type Activity, type LabActivity, type LabResult, lastSlideOf } from './activity/activity.ts';
import type { LiveClass } from './live/live-class.ts';
import { labOf, liveOf, NO_ATTACHMENTS, NO_LESSON } from './lesson.ts';
import type { RoomState, RoomUpdate } from './room-state.ts';

/** Which part of the room's state a student's tab gets, and how little of that has to be sent after a change. */

/** Above this many link rules of the teacher's, each node only gets those about its own links. */
const MAX_UNFILTERED_RULES = 500;

/**
 * The state as a student's tab gets it. It lacks the plan with its notes, a question's solution, what the lab tells
 * other nodes alone, and other students' results. Where the projector is looking is left out, too, so a press that only
 * shows another slide changes nothing here, except that the last one sets `slide`.
 *
 * @param role an `observer` watches the whole class, so it gets the rules of all links
 */
export function roomStateFor(id: NodeId, roomState: RoomState, role: 'node' | 'observer' = 'node'): RoomState {
  const { lesson, rules, result, recorded, code, upcoming } = roomState;
  const ownOf = (all: readonly LinkRule[]) => all.filter(({ from, to }) => from === id || to === id);
  const isOfClass = role === 'observer' || belongsToClass(id, roomState);
  const live = role === 'node' ? liveOf(lesson) : null;
  const shown = isOfClass || !showsResult(lesson.activity) ? lesson.activity : null;
  const activity = live ? liveFor(id, live) : shown;
  const lab = labOf({ ...lesson, activity });
  const links = lab && role === 'node' ? ownOf(lab.links) : (lab?.links ?? []);
  return {
    ...roomState,
    ...NO_ATTACHMENTS,
    lesson: { ...NO_LESSON, activity: lab ? { ...labFor(id, lab), links, slide: slideFor(lab, roomState) } : activity },
    ...(lab && { result: result && resultFor(id, lab, result), recorded, code }),
    upcoming,
    rules: rules.length > MAX_UNFILTERED_RULES && role === 'node' ? ownOf(rules) : rules,
  };
}

/** A newcomer may belong to the next class, so it sees no result that it hasn't been there for. */
function belongsToClass(id: NodeId, { lesson: { nodes, activity } }: RoomState): boolean {
  if (nodes.includes(id)) return true;
  if (activity?.kind !== 'lab') return false;
  return [...activity.groups, ...Object.values(activity.classRound?.sides ?? {})].some((group) => group.includes(id));
}

export function showsResult(activity: Activity | null): boolean {
  return activity?.kind === 'lab' && activity.phase === 'result';
}

/** A node only knows its own links, and whether the teacher has unplugged it. */
function liveFor(id: NodeId, live: LiveClass): LiveClass {
  const links = live.links.filter(({ ends }) => ends.includes(id));
  const unplugged = live.unplugged.filter((each) => each === id);
  return { ...live, lens: 'gossip', hasHealed: false, seats: [], cuts: [], slow: [], otherCuts: [], unplugged, links };
}

function labFor(id: NodeId, lab: LabActivity): LabActivity {
  const teams = lab.teams.filter((team) => team.includes(id));
  return {
    ...lab,
    teams,
    cues: entryOf(id, lab.cues),
    secrets: entryOf(id, lab.secrets),
    solution: null,
    hasActed: true,
  };
}

/**
 * The index of a result's last slide once the projector has shown it, and 0 before. The slides travel with their result,
 * and a phone holds them back until then (SLIDE-5).
 */
function slideFor({ slide }: LabActivity, { result }: RoomState): number {
  return slide >= lastSlideOf(result) ? lastSlideOf(result) : 0;
}

function resultFor(id: NodeId, { groups }: LabActivity, result: LabResult): LabResult {
  const endings = result.endings.filter(({ team }) => groups[team]?.includes(id));
  return { ...result, endings, own: entryOf(id, result.own) };
}

function entryOf<Value>(id: NodeId, byNode: { readonly [id: NodeId]: Value }): { readonly [id: NodeId]: Value } {
  const value = byNode[id];
  return value === undefined ? {} : { [id]: value };
}

/** What `withUpdate` needs to make `after` out of `before`. */
export function updateBetween(before: RoomState, after: RoomState): RoomUpdate {
  const { lesson, ...others } = changedFields(before, after);
  if (lesson === undefined) return others;
  const [was, is] = [before.lesson.activity, lesson.activity];
  const hasOnlyMovedOn = was && is && was.kind === is.kind && isSameJson({ ...before.lesson, activity: is }, lesson);
  return hasOnlyMovedOn ? { ...others, activity: changedFields(was, is) } : { ...others, lesson };
}

function changedFields<Fields extends object>(before: Fields, after: Fields): Partial<Fields> {
  const changed = Object.entries(after).filter(([name, value]) => !isSameJson(Reflect.get(before, name), value));
  return Object.fromEntries(changed) as Partial<Fields>;
}

/** The tabs of a room share their bulky parts, so each pair of these is only compared once. */
const knownEqual = new WeakMap<object, object>();

export function isSameJson(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  if (knownEqual.get(one) === other) return true;
  const names = Object.keys(one);
  const isSame =
    Array.isArray(one) === Array.isArray(other) &&
    names.length === Object.keys(other).length &&
    names.every((name) => isSameJson(Reflect.get(one, name), Reflect.get(other, name)));
  if (isSame) knownEqual.set(one, other);
  return isSame;
}
