import type * as v from 'valibot';
import type { NodeId } from '../node/vocabulary.ts';
import { DEFAULT_OPTIONS } from './protocol-options.ts';
import type { roomChangeSchema, roomStateSchema } from './room-schemas.ts';

/**
 * The room's state has the faults of links and nodes, the protocols' options (`choices`), and the activity: the open
 * lab or question (`choices.lesson`). The server owns it, and each tab gets the part that it may see.
 */

/**
 * The size limit of a room's state, as JSON: enough for the link rules that split a full room in two. An undo carries
 * a whole earlier state, and must fit into one message.
 */
export const MAX_ROOM_STATE_CHARACTERS = 1024 * 1024;

export const MAX_CHANGE_CHARACTERS = MAX_ROOM_STATE_CHARACTERS + 1_024;

export type RoomState = v.InferOutput<typeof roomStateSchema>;
export type RoomChange = v.InferOutput<typeof roomChangeSchema>;

export const INITIAL_ROOM_STATE: RoomState = {
  version: 0,
  rules: [], // The faults of links.
  conditions: [], // The faults of nodes.
  choices: DEFAULT_OPTIONS,
  pulls: [], // The nodes that classmates have disconnected for a while.
  heals: 0, // How often the teacher has healed the network.
  editedIn: 0, // The `version` after the teacher's last undoable change.
  title: '', // Describes the last change, which was made at the time `at`.
  at: 0,
};

/** Adds the activity's own link rules to the state, while a round is being played. */
export function withActivityRules(roomState: RoomState): RoomState {
  const { lesson: activity } = roomState.choices;
  if (activity?.phase !== 'play' || activity.links.length === 0) return roomState;
  return { ...roomState, rules: [...roomState.rules, ...activity.links] };
}

/**
 * Above this many link rules, each node only gets those about its own links. Splitting a class of 24 takes 288 rules,
 * but splitting one of 150 takes 11,250, which is half a megabyte for each phone.
 */
const MAX_UNFILTERED_RULES = 500;

/** Whether every node may get the whole state, so that it needn't be filtered for each. */
export const isSameForAll = ({ rules, choices: { lesson: activity } }: RoomState): boolean =>
  rules.length <= MAX_UNFILTERED_RULES &&
  (activity === null ||
    (Object.keys(activity.secrets).length === 0 && activity.endings.length === 0 && !activity.solution));

/**
 * The state as one node gets it: without what the lab tells other nodes alone (`secrets`), other teams' results
 * (`endings`) and a question's solution. If there are many rules, it only has those about this node.
 */
export function roomStateFor(id: NodeId, roomState: RoomState): RoomState {
  if (isSameForAll(roomState)) return roomState;
  const { rules, choices } = roomState;
  const { lesson: activity } = choices;
  const ownRules =
    rules.length > MAX_UNFILTERED_RULES ? rules.filter(({ from, to }) => from === id || to === id) : rules;
  // A student's page that watches the whole class is named in no rule, and gets all rules.
  const filtered = { ...roomState, rules: ownRules.length === 0 ? rules : ownRules };
  if (activity === null) return filtered;
  const secret = activity.secrets[id];
  const secrets = secret === undefined ? {} : { [id]: secret };
  const endings = activity.endings.filter(({ team }) => activity.groups[team]?.includes(id));
  return { ...filtered, choices: { ...choices, lesson: { ...activity, secrets, endings, solution: null } } };
}
