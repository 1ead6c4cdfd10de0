import { type LinkRule, effectiveRule } from '../../node/network/link-rule.ts';
import type { NodeCondition } from '../../node/network/node-condition.ts';
import { withOptions, type ProtocolOptions, type SomeOptions } from '../protocol-options.ts';
import { type Activity, isVoted } from '../activity/activity.ts';
import { isSameJson } from '../audience.ts';
import { MAX_TITLE_LENGTH } from '../room-schemas.ts';
import type { RoomChange, RoomState } from '../room-state.ts';
import { aheadOrBack, mention, roundedText, durationText } from './node-titles.ts';

/**
 * Gives each change of the room's state a title, for pages, traces and recordings. A title is a phrase whose subject is
 * the teacher, such as ‘cuts Otter → Heron’.
 */

/** A title lists the sizes of up to this many groups. If there are more, it only says how many. */
const MAX_LISTED_GROUPS = 8;

/** @param before the state before the change */
export function titleOfChange(change: Exclude<RoomChange, { do: 'lesson' }>, before: RoomState): string {
  switch (change.do) {
    case 'links':
      return clipToLimit(titleOfLinks(change.rules));
    case 'partition':
      return titleOfPartition(change.groups, change.style);
    case 'heal':
      return 'heals all links';
    case 'node':
      return clipToLimit(titleOfCondition(change.condition));
    // Sets some of the room's options, which the state calls `choices`.
    case 'choose':
      return titleOfOptions(change.choices, before.choices);
    case 'restore':
      // An undo. `editedIn` is the version that the undone change made. If a student or a lab has changed the state
      // since, `before.title` describes that later change instead.
      return before.editedIn === before.version ? titleOfRestore(before.title) : 'takes back an earlier change';
  }
}

function titleOfLinks(rules: readonly LinkRule[]): string {
  const verbs = new Set(rules.map(verbOf));
  const [firstVerb] = verbs;
  const verb = verbs.size === 1 ? firstVerb! : 'changes';
  const directions = new Map(rules.map(({ from, to }) => [`${from}${to}`, { from, to }]));
  const [firstDirection, secondDirection] = [...directions.values()] as [LinkRule, LinkRule?];
  const [from, to] = [mention(firstDirection.from), mention(firstDirection.to)];
  if (!secondDirection) return `${verb} ${from} → ${to}`;
  if (directions.size === 2 && secondDirection.from === firstDirection.to && secondDirection.to === firstDirection.from)
    return `${verb} ${from} ⇄ ${to}`;
  return `${verb} ${directions.size} directions`;
}

/** The verb for the worst fault of a rule. */
function verbOf(rule: LinkRule): string {
  const { cut, blackhole, latencyMs, bytesPerSecond, loss, ...rest } = effectiveRule(rule);
  if (cut) return 'cuts';
  if (blackhole) return 'silences';
  if (latencyMs !== undefined || bytesPerSecond !== undefined) return 'slows';
  if (loss !== undefined) return 'thins';
  // `rest` always has `from` and `to`. Any further field is another fault.
  return Object.keys(rest).length > 2 ? 'disturbs' : 'clears';
}

type Partition = Extract<RoomChange, { do: 'partition' }>;

function titleOfPartition(allGroups: Partition['groups'], style: Partition['style']): string {
  const groups = allGroups.map((group) => new Set(group)).filter(({ size }) => size > 0);
  const silently = style === 'blackhole' ? ' silently' : '';
  const nodeCount = new Set(allGroups.flat()).size;
  const membershipCount = groups.reduce((sum, { size }) => sum + size, 0);
  if (groups.length < 2) return `joins ${nodeCount} nodes again`;
  if (groups.length > MAX_LISTED_GROUPS) return `splits ${nodeCount} nodes into ${groups.length} groups${silently}`;
  const sizes = groups.map(({ size }) => size).join(' | ');
  // A node that is in two groups is a bridge between them.
  return `splits ${sizes}${membershipCount > nodeCount ? ' with a bridge' : ''}${silently}`;
}

/** A condition holds the lasting faults of one node, such as a wrong clock. */
function titleOfCondition({ id, ...fields }: NodeCondition): string {
  const name = mention(id);
  const parts = Object.entries(fields).flatMap(([field, value]) =>
    value === undefined ? [] : CONDITION_TITLES[field as keyof typeof CONDITION_TITLES](name, value as never),
  );
  return parts.length === 0 ? `leaves ${name} as it is` : parts.join(', ');
}

const CONDITION_TITLES: {
  readonly [Field in Exclude<keyof NodeCondition, 'id'>]-?: (
    name: string,
    value: NonNullable<NodeCondition[Field]>,
  ) => string;
} = {
  unplugged: (name, isUnplugged) => (isUnplugged ? `unplugs ${name}` : `plugs ${name} in again`),
  wallOffsetMs: (name, ms) =>
    ms === 0 ? `sets the clock of ${name} right` : `sets the clock of ${name} ${aheadOrBack(ms)}`,
  driftPpm: (name, ppm) => {
    if (ppm === 0) return `lets the clock of ${name} run evenly`;
    return `lets the clock of ${name} run ${percent(Math.abs(ppm) / 1e6)} ${ppm > 0 ? 'fast' : 'slow'}`;
  },
  sendOmission: (name, share) =>
    share === 0 ? `lets ${name} send all again` : `loses ${percent(share)} of what ${name} sends`,
  receiveOmission: (name, share) =>
    share === 0 ? `lets ${name} hear all again` : `loses ${percent(share)} of what reaches ${name}`,
  slowMs: (name, ms) => (ms === 0 ? `lets ${name} work at full speed` : `slows ${name} by ${durationText(ms)} a frame`),
};

/** Only mentions the options that have changed. */
function titleOfOptions(changes: SomeOptions, before: ProtocolOptions): string {
  const options = withOptions(before, changes);
  const phrases = (Object.keys(changes) as (keyof ProtocolOptions)[])
    .filter((option) => changes[option] !== undefined && changes[option] !== before[option])
    .map((option) => OPTION_TITLES[option](options));
  const distinct = [...new Set(phrases)];
  return distinct.length === 0 ? 'leaves the protocols as they are' : clipToLimit(distinct.join(', '));
}

/** A title for each phase of an open lab. They're short, because the time diagram only has room for a few words. */
const PHASE_TITLES = {
  ask: 'asks the question',
  answers: 'shows the answers',
  play: 'next step of the lab',
  result: 'the lab is over',
} as const;

/** Null if no student can notice the change, as when the projector shows another slide. */
export function titleOfLesson(before: RoomState, after: RoomState): string | null {
  if (after.lesson.classNumber !== before.lesson.classNumber) return 'begins a new class';
  const noticeable = ({ lesson: { activity } }: RoomState) => {
    // The live class changes with every phone that falls asleep, and each node's trace has its own links anyway.
    if (activity?.kind === 'live') return activity.id;
    return isVoted(activity) ? { ...activity, slide: 0, hasActed: true } : activity;
  };
  if (!isSameJson(noticeable(before), noticeable(after)))
    return titleOfActivity(after.lesson.activity, before.lesson.activity);
  if (after.heals !== before.heals) return 'heals all links';
  return isSameJson(before.choices.hidden, after.choices.hidden) ? null : OPTION_TITLES.hidden(after.choices);
}

function titleOfActivity(activity: Activity | null, before: Activity | null): string {
  switch (activity?.kind) {
    case undefined:
      return isVoted(before) ? 'closes the lab' : 'clears the phones';
    case 'question':
    case 'lab':
      return PHASE_TITLES[activity.phase];
    case 'class lab':
      return activity.classRound.wall ? 'keeps the sides apart' : PHASE_TITLES[activity.phase];
    case 'live':
      return 'begins the live class';
    case 'exercise':
      return `shows the ${activity.exercise.kind}`;
  }
}

const OPTION_TITLES: {
  readonly [Option in keyof ProtocolOptions]: (options: ProtocolOptions) => string;
} = {
  studentsMayUnplug: ({ studentsMayUnplug }) =>
    studentsMayUnplug ? 'lets students unplug each other' : 'stops students unplugging each other',
  boardEdition: () => 'begins a new board',
  hidden: () => 'changes which words are hidden',
  fullMeshUpTo: ({ fullMeshUpTo }) => `links all to all up to ${fullMeshUpTo} nodes`,
  activeView: ({ activeView }) => `gives each node ${activeView} neighbours`,
  inTeams: ({ inTeams }) => (inTeams ? 'plays in teams' : 'plays as a whole class'),
  choiceTime: ({ choiceTime }) =>
    `gives ${{ usual: 'the usual', double: 'twice the', unlimited: 'unlimited' }[choiceTime]} time for choices`,
  raft: ({ raft }) => (raft === null ? 'runs our own Raft' : 'runs a student’s Raft'),
};

const UNDO_PREFIX = 'takes back: ';

/** The title of a second undo in a row. The usual title would only describe the first undo. */
const SECOND_UNDO_TITLE = 'takes back one change more';

function titleOfRestore(undoneTitle: string): string {
  if (undoneTitle.startsWith(UNDO_PREFIX) || undoneTitle === SECOND_UNDO_TITLE) return SECOND_UNDO_TITLE;
  return clipToLimit(UNDO_PREFIX + undoneTitle);
}

const percent = (share: number) => `${roundedText(share * 100)}%`;

/** Cuts between words, so that no mention of a node is cut in half. */
function clipToLimit(title: string): string {
  if (title.length <= MAX_TITLE_LENGTH) return title;
  return `${title.slice(0, title.lastIndexOf(' ', MAX_TITLE_LENGTH - 1))}…`;
}
