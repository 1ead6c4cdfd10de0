import type { LinkRule } from '../node/network/link-rule.ts';
import type { Json, NodeId } from '../node/vocabulary.ts';
import {
  type Activity,
  type LabResult,
  lastSlideOf,
  isVoted,
  type TeamLabActivity,
  type VotedActivity,
} from './activity/activity.ts';
import type { StudentActivity, StudentLive, StudentResult, StudentVoted } from './activity/student-activity.ts';
import type { LiveClass } from './live/live-class.ts';
import { votedOf } from './lesson.ts';
import type { RoomState, RoomUpdate, StudentRoomState } from './room-state.ts';
import type { Panel, Slide } from './slides/slide.ts';
import type { Cast } from './slides/words.ts';

/** Which part of the room's state a student's tab gets, and how little of that has to be sent after a change. */

/** Above this many link rules of the teacher's, each node only gets those about its own links. */
const MAX_UNFILTERED_RULES = 500;

/**
 * A phone has no room for more faces, and ‘What if?’ plays with fewer nodes. So what a phone gets of a round and of its
 * result stops growing with the class here (NET-14).
 */
const MAX_PEOPLE_ON_PHONE = 40;

type Role = 'node' | 'observer';

/**
 * The state as a student's tab gets it. It's built field by field, so whatever is added to the room's state or to an
 * activity stays with the teacher until it's listed here. Where the projector is looking isn't listed, so a press that
 * only shows another slide changes nothing here, except that the last one sets `slide`.
 *
 * @param role an `observer` watches the whole class, so it gets the rules of all links
 */
export function roomStateFor(id: NodeId, roomState: RoomState, role: Role = 'node'): StudentRoomState {
  const { lesson, rules, result } = roomState;
  const isShown = role === 'observer' || isActivityShownTo(id, roomState);
  const lab = isShown ? votedOf(lesson) : null;
  return {
    version: roomState.version,
    lead: roomState.lead,
    lesson: { activity: isShown ? activityFor(id, roomState, role) : null },
    result: lab && result && resultFor(id, lab, result),
    code: lab && roomState.code,
    upcoming: roomState.upcoming,
    rules: rules.length > MAX_UNFILTERED_RULES ? rulesFor(id, rules, role) : rules,
    wall: roomState.wall,
    conditions: roomState.conditions,
    choices: roomState.choices,
    pulls: roomState.pulls,
    heals: roomState.heals,
    title: roomState.title,
    at: roomState.at,
  };
}

/** The data for ‘What if?’ is larger than all the rest, so a tab only gets it when its student asks. */
export function recordedFor(id: NodeId, roomState: RoomState): Json {
  return isActivityShownTo(id, roomState) ? roomState.recorded : null;
}

const isActivityShownTo = (id: NodeId, roomState: RoomState): boolean =>
  belongsToClass(id, roomState) || !showsResult(roomState.lesson.activity);

function rulesFor(id: NodeId, rules: readonly LinkRule[], role: Role): LinkRule[] {
  return rules.filter(({ from, to }) => role === 'observer' || from === id || to === id);
}

/** A newcomer may belong to the next class, so it sees no result that it hasn't been there for. */
function belongsToClass(id: NodeId, { lesson: { nodes, activity } }: RoomState): boolean {
  if (nodes.includes(id)) return true;
  if (activity?.kind === 'class lab') return Object.values(activity.classRound.sides).flat().includes(id);
  return activity?.kind === 'lab' && activity.groups.flat().includes(id);
}

export function showsResult(activity: Activity | null): boolean {
  return isVoted(activity) && activity.phase === 'result';
}

function activityFor(id: NodeId, { lesson: { activity }, result }: RoomState, role: Role): StudentActivity | null {
  if (isVoted(activity)) return votedFor(id, activity, result, role);
  if (activity?.kind === 'live') return liveFor(id, activity);
  return activity && { kind: activity.kind, exercise: activity.exercise };
}

/** A node only knows its own links, and whether the teacher has unplugged it. */
function liveFor(id: NodeId, live: LiveClass): StudentLive {
  return {
    kind: live.kind,
    id: live.id,
    shares: live.shares,
    mayMove: live.mayMove,
    paused: live.paused,
    seats: live.seats.flatMap((seat) => (seat.id === id ? { id, thing: seat.thing, state: seat.state } : [])),
    ...(live.studentsUntil !== undefined && { studentsUntil: live.studentsUntil }),
    hopMs: live.hopMs,
    phonesRunAutomerge: live.phonesRunAutomerge,
    election: live.election,
    unplugged: live.unplugged.filter((each) => each === id),
    links: live.links.filter(({ ends }) => ends.includes(id)),
  };
}

function votedFor(id: NodeId, lab: VotedActivity, result: LabResult | null, role: Role): StudentVoted {
  const { number, askedIn, phase, question, answers } = lab;
  const vote = { number, askedIn, phase, question, answers, slide: slideFor(lab, result) };
  if (lab.kind === 'question') return { ...vote, kind: lab.kind, solution: phase === 'result' ? lab.solution : null };
  const inLab = { ...vote, lab: lab.lab, briefedCount: lab.briefedCount, step: lab.step };
  if (lab.kind === 'class lab') return { ...inLab, kind: lab.kind, classRound: lab.classRound };
  const groups = role === 'observer' ? lab.groups : groupsFor(id, lab.groups);
  const isKnown = (player: NodeId) => groups.some((group) => group.includes(player));
  return {
    ...inLab,
    kind: lab.kind,
    settings: lab.settings,
    size: lab.size,
    playsOverOverlay: lab.playsOverOverlay,
    groups,
    gone: lab.gone.filter(isKnown),
    leftBehind: lab.leftBehind.filter(isKnown),
    teams: lab.teams.filter((team) => team.includes(id)),
    hurried: lab.hurried.filter((each) => each === id),
    cues: entryOf(id, lab.cues),
    secrets: entryOf(id, lab.secrets),
    links: rulesFor(id, lab.links, role),
  };
}

/** Its own group, and the first ones, which ‘What if?’ plays again. The others are empty, so each keeps its number. */
function groupsFor(id: NodeId, groups: TeamLabActivity['groups']): TeamLabActivity['groups'] {
  let playerCount = 0;
  return groups.map((group) => {
    const isAmongFirst = playerCount < MAX_PEOPLE_ON_PHONE;
    playerCount += group.length;
    return isAmongFirst || group.includes(id) ? group : [];
  });
}

/**
 * The index of a result's last slide once the projector has shown it, and 0 before. The slides travel with their result,
 * and a phone holds them back until then.
 */
function slideFor({ slide }: VotedActivity, result: LabResult | null): number {
  return slide >= lastSlideOf(result) ? lastSlideOf(result) : 0;
}

/** Of the cast, a tab only gets those who appear on its slides. */
function resultFor(id: NodeId, activity: VotedActivity, result: LabResult): StudentResult {
  const ending = result.endings.find(({ team }) => activity.kind === 'lab' && activity.groups[team]?.includes(id));
  const [ofClass, ofTeam] = [onPhone(result.slides, result.cast), onPhone(ending?.slides ?? null, result.cast)];
  return {
    result: result.result,
    outcome: result.outcome,
    broken: result.broken,
    story: result.story,
    slides: ofClass.slides,
    cast: result.cast.filter((member) => ofClass.ids.has(member.id) || ofTeam.ids.has(member.id)),
    endings: ending ? [{ ...ending, slides: ofTeam.slides }] : [],
    own: entryOf(id, result.own),
  };
}

interface PhoneSlides {
  readonly slides: LabResult['slides'];
  /** The nodes that appear on them. */
  readonly ids: ReadonlySet<string>;
}

/** All tabs share a result's slides, so these are only searched once. */
const phoneSlidesOf = new WeakMap<readonly Slide[], PhoneSlides>();

/** A picture of too many people stays on the projector. Its slide keeps its sentence and its term. */
function onPhone(allSlides: LabResult['slides'], cast: Cast): PhoneSlides {
  if (allSlides === null) return { slides: null, ids: new Set() };
  if (!phoneSlidesOf.has(allSlides)) {
    const castIds = new Set<string>(cast.map(({ id }) => id));
    const idsIn = (part: object) => new Set(stringsIn(part).filter((text) => castIds.has(text)));
    const fits = (panel: Panel) => idsIn(panel).size <= MAX_PEOPLE_ON_PHONE;
    const slides = allSlides.map((slide) => ({ ...slide, panels: slide.panels.filter(fits) }));
    phoneSlidesOf.set(allSlides, { slides, ids: idsIn(slides) });
  }
  return phoneSlidesOf.get(allSlides)!;
}

function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

function entryOf<Value>(id: NodeId, byNode: { readonly [id: NodeId]: Value }): { readonly [id: NodeId]: Value } {
  const value = byNode[id];
  return value === undefined ? {} : { [id]: value };
}

/** What `withUpdate` needs to make `after` out of `before`. */
export function updateBetween(before: StudentRoomState, after: StudentRoomState): RoomUpdate {
  const { lesson, ...others } = changedFields(before, after);
  if (lesson === undefined) return others;
  const [was, is] = [before.lesson.activity, lesson.activity];
  // Changed fields can't say that one has gone.
  const keepsFields = was && is && was.kind === is.kind && Object.keys(was).every((name) => name in is);
  const hasOnlyMovedOn = keepsFields && isSameJson({ ...before.lesson, activity: is }, lesson);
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
