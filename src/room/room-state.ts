import type * as v from 'valibot';
import type { NodeId } from '../node/vocabulary.ts';
import { DEFAULT_CHOICES } from './choices.ts';
import type { networkChangeSchema, roomStateSchema } from './room-schemas.ts';

/**
 * The size limit of a room's state, as JSON. Rules with five numbers for every direction of a full room, plus a
 * partition, take half of it. Undoing a change must fit into one message.
 */
export const MAX_ROOM_STATE_CHARACTERS = 1024 * 1024;

export const MAX_CHANGE_CHARACTERS = MAX_ROOM_STATE_CHARACTERS + 1_024;

export type RoomState = v.InferOutput<typeof roomStateSchema>;
export type NetworkChange = v.InferOutput<typeof networkChangeSchema>;

/** The state of a new room. */
export const UNTOUCHED: RoomState = {
  version: 0,
  rules: [],
  conditions: [],
  choices: DEFAULT_CHOICES,
  pulls: [],
  heals: 0,
  editedIn: 0,
  title: '',
  at: 0,
};

/** Adds the lesson's own link rules to the state, while a round is being played. */
export function withLessonRules(roomState: RoomState): RoomState {
  const { lesson } = roomState.choices;
  if (lesson?.phase !== 'play' || lesson.links.length === 0) return roomState;
  return { ...roomState, rules: [...roomState.rules, ...lesson.links] };
}

/**
 * Above this many rules, each node only gets its own. Splitting a class of 24 takes 288 rules, but splitting a lecture
 * takes 11,250, which is half a megabyte for each phone.
 */
const MANY_RULES = 500;

/** Whether every node may get the whole state, so that it needn't be filtered for each. */
export const isForAll = ({ rules, choices: { lesson } }: RoomState): boolean =>
  rules.length <= MANY_RULES &&
  (lesson === null || (Object.keys(lesson.secrets).length === 0 && lesson.endings.length === 0 && !lesson.solution));

/**
 * The state as one node gets it: without other nodes' secrets, other teams' stories and a question's solution. If
 * there are many rules, it only has those about this node.
 */
export function seenBy(id: NodeId, roomState: RoomState): RoomState {
  if (isForAll(roomState)) return roomState;
  const { rules, choices } = roomState;
  const { lesson } = choices;
  const own = rules.length > MANY_RULES ? rules.filter(({ from, to }) => from === id || to === id) : rules;
  // A student's page that watches the whole class is named in no rule, and gets all rules.
  const seen = { ...roomState, rules: own.length === 0 ? rules : own };
  if (lesson === null) return seen;
  const secret = lesson.secrets[id];
  const secrets = secret === undefined ? {} : { [id]: secret };
  const endings = lesson.endings.filter(({ team }) => lesson.groups[team]?.includes(id));
  return { ...seen, choices: { ...choices, lesson: { ...lesson, secrets, endings, solution: null } } };
}
