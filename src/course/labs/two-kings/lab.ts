import type { NodeId } from '../../../node/vocabulary.ts';
import {
  isComplete,
  between,
  oneOf,
  right,
  type Group,
  type Lab,
  type PlayerView,
} from '../../../lesson/lab-kit/lab.ts';
import { haveReported } from '../../../lesson/lab-kit/live.ts';
import { always, eventually, sometimes } from '../../../lesson/lab-kit/property.ts';
import { elections } from './elections.ts';
import type { LabTypes } from './member.ts';
import { concept, story, labels } from './story.ts';

/** How long the leader is down: long enough for another one to take over. */
const DOWN_MS = 5_000;

/** 3 of 8 nodes, so that the others are a majority of the whole class. */
const smallerOf = (size: number) => Math.floor((3 * size) / 8);

/** The smaller part of the split: the first leader, and the nodes that come after it in the group. */
function smallerPart([{ group, reported }]: Group<LabTypes>): readonly NodeId[] {
  const leader = group.indexOf(reported.first!);
  return [...group, ...group].slice(leader, leader + smallerOf(group.length));
}

/** Nodes that were down have missed something, so they don't count. */
const stayed = (all: Group<LabTypes>) => all.filter(({ downAt }) => downAt === null);
const hadLeader = (all: Group<LabTypes>) => all.every(({ reported }) => reported.first !== undefined);
const haveReportedAfterFault = (all: Group<LabTypes>) =>
  stayed(all).every(({ reported }) => reported.last !== undefined);
const haveOneLeader = (all: Group<LabTypes>) =>
  all.every(({ reported }) => reported.leader && reported.leader === all[0].reported.leader);

/** If half of the nodes have left, nobody can get a majority any more, so don't wait for one. */
const hasHalfLeft = (all: Group<LabTypes>) => 2 * all.length <= all[0].group.length;
const orHalfHasLeft = (until: (all: Group<LabTypes>) => boolean) => (all: Group<LabTypes>) =>
  hasHalfLeft(all) || until(all);

/** The leaders that somebody followed long after the fault. A leader follows itself. */
const leadersOf = (all: Group<LabTypes>) => [...new Set(stayed(all).flatMap(({ reported }) => reported.last ?? []))];
const followersOf = (all: Group<LabTypes>, leader: NodeId | null) =>
  stayed(all).filter(({ reported }) => reported.last === leader).length;

/** The leader that crashed, if it was back in time. If it was back very soon, its page was only reloaded. */
function crashedLeader(all: Group<LabTypes>): PlayerView<LabTypes> | undefined {
  const [old, ...more] = all.filter(({ downAt }) => downAt !== null);
  const isOnlyFault = more.length === 0 && isComplete(all);
  if (!old || !isOnlyFault || old.upAt! - old.downAt! < DOWN_MS / 2) return undefined;
  return stayed(all).every(({ at }) => at.last! > old.upAt! + DOWN_MS) ? old : undefined;
}

/** Whether the others had a new leader by the time the old one woke up. */
const takenOver = (all: Group<LabTypes>) => {
  const old = all.find(({ downAt }) => downAt !== null);
  return stayed(all).some(({ at }) => old !== undefined && at.hasLed! > old.downAt! && at.hasLed! < old.upAt!);
};

function secondsWithout(all: Group<LabTypes>): number | undefined {
  const downAt = crashedLeader(all)?.downAt ?? Infinity;
  const next = stayed(all).flatMap(({ at }) => (at.hasLed! > downAt ? at.hasLed! : []));
  return next.length === 0 ? undefined : (Math.min(...next) - downAt) / 1_000;
}

/** If too many have left, nobody can get a majority. */
const canElect = (all: Group<LabTypes>) =>
  2 * all.filter(({ id }) => !smallerPart(all).includes(id)).length > all[0].group.length;

const termsLed = (all: Group<LabTypes>) => all.flatMap(({ reported }) => reported.ledIn ?? []);
const isWonTwice = (all: Group<LabTypes>) => new Set(termsLed(all)).size < termsLed(all).length;

const SETUPS: { readonly [by in LabTypes['settings']['by']]: string } = {
  'no heartbeat': 'One of you leads and keeps saying so. A node that hears no leader for a second or two becomes one.',
  'the highest id': 'Each of you has a number, the id. The highest id leads among all nodes that can hear each other.',
  'a majority': 'You vote for a leader. It needs the votes of more than half of the class.',
};

const ASKS_LOG = 'what’s in the log';
const GONE = 'It’s gone';
const SAVED = 'Everyone gets it';

/** Entries of the first leader that nobody has any more. */
const lostBy = (all: Group<LabTypes>) => all.find(({ id, reported }) => reported.first === id)?.reported.lost ?? 0;

const marked = (answers: readonly string[], truth: string) =>
  answers.map((answer) => (answer === truth ? right(answer) : answer));

export default {
  name: 'two-kings',
  title: 'Two kings',
  protocol: elections,
  settings: {
    by: oneOf('What decides who leads', ['no heartbeat', 'the highest id', 'a majority'], 'no heartbeat'),
    breaks: oneOf('What breaks', ['the class', 'the leader', 'a pause'], 'the class'),
    asks: oneOf('You predict', ['who leads', ASKS_LOG], 'who leads'),
  },
  variants: {
    'The highest id leads': { by: 'the highest id' },
    'A majority decides': { by: 'a majority' },
    'The leader crashes': { breaks: 'the leader' },
    'The leader with the highest id crashes': { by: 'the highest id', breaks: 'the leader' },
    'The leader of a majority crashes': { by: 'a majority', breaks: 'the leader' },
    'The leader only falls asleep': { by: 'a majority', breaks: 'a pause' },
    'The leader writes during the split': { by: 'a majority', asks: ASKS_LOG },
  },
  question: ({ by, breaks, asks }, size) => {
    const smaller = smallerOf(size);
    const larger = size - smaller;
    if (breaks === 'a pause')
      return {
        setup: `${SETUPS[by]} The leader falls asleep for ${DOWN_MS / 1_000} seconds, and doesn’t notice.`,
        question: 'It wakes up. Who believes that they lead?',
        answers: marked(['Only the old leader', 'Only a new one', 'Both'], 'Both'),
      };
    if (breaks === 'the class' && by === 'a majority' && asks === ASKS_LOG)
      return {
        setup: `The leader writes a log, and everyone copies it. Then ${larger} of you are cut off from the leader’s side, which has ${smaller}. The leader writes one more entry.`,
        question: 'What becomes of that entry when the split is over?',
        answers: marked([SAVED, 'Half of you keep it', GONE], GONE),
      };
    return breaks === 'the class'
      ? {
          setup: `${SETUPS[by]} Then ${larger} of you are cut off from the other ${smaller}.`,
          question: `The class is split ${larger}\u00a0|\u2060\u00a0${smaller}. How many leaders are there?`,
          answers: marked(['0', '1', '2'], by === 'a majority' ? '1' : '2'),
        }
      : {
          setup: `${SETUPS[by]} The leader crashes and restarts after ${DOWN_MS / 1_000} seconds.`,
          question: 'Who leads in the end?',
          answers: marked(
            ['The old leader', 'A new one', 'Both'],
            by === 'the highest id' ? 'The old leader' : 'A new one',
          ),
        };
  },
  reservedRoles: 0,
  links: (all, { breaks }) => {
    if (breaks !== 'the class' || !hadLeader(all) || haveReportedAfterFault(all)) return [];
    const smaller = smallerPart(all);
    const isCut = (a: NodeId, b: NodeId) => smaller.includes(a) !== smaller.includes(b);
    // Only links with a rule are drawn, so links that work get a rule that does nothing.
    return all.flatMap(({ id: a }, i) =>
      all.slice(i + 1).flatMap(({ id: b }) => between(a, b, isCut(a, b) ? { blackhole: true } : {})),
    );
  },
  script: ({ breaks }) => [
    { label: 'You elect a leader', until: orHalfHasLeft(hadLeader) },
    {
      label: {
        'the class': 'The class is split',
        'the leader': 'The leader crashes and restarts',
        'a pause': 'The leader falls asleep and wakes up',
      }[breaks],
      does: (room, all) => {
        // The leader may have just left.
        const { id } = all.find(({ reported }) => reported.leads) ?? all[0];
        if (breaks === 'the leader') room.crash(id, DOWN_MS, { keepDisk: true });
        if (breaks === 'a pause') room.pause(id, DOWN_MS);
      },
      until: orHalfHasLeft(haveReportedAfterFault),
    },
    { label: 'Everyone follows one leader', until: orHalfHasLeft(haveOneLeader) },
  ],
  live: (all) => [haveReported(all, 'leads'), 'believe that they lead'],
  role: ({ id, group, reported: { leader, leads } }, { by }, nameOf) => {
    const number = `Your id is ${group.toSorted().indexOf(id) + 1} of ${group.length}.`;
    const says = leads
      ? 'You lead, and keep saying so.'
      : leader
        ? `You follow ${nameOf(leader)} now.`
        : 'You can’t hear a leader.';
    return {
      title: leads ? 'The leader' : leader ? 'A follower' : 'A node without a leader',
      text: by === 'the highest id' ? `${says} ${number}` : says,
    };
  },
  /** Followers of the first leader are blue, and those of any other leader are green. */
  badge: ({ leader, leads, first = leader }) =>
    leads ? '♚' : leader ? (leader === first ? 'blue' : 'green') : leader === null ? 'red' : null,
  /** Logs only show what was lost once the split is over. */
  hasResult: (all, { asks }) =>
    asks !== ASKS_LOG && hadLeader(all) && stayed(all).length > 0 && haveReportedAfterFault(all),
  result: ([all], { by, breaks, asks }) => {
    if (!haveReportedAfterFault(all) || (asks === ASKS_LOG && hasHalfLeft(all)))
      return 'Too many of you left to say how it ended.';
    if (breaks === 'a pause')
      return takenOver(all)
        ? 'When the old leader woke up, it still believed that it led. By then, the others had a new one.'
        : 'The old leader woke up before the others had a new one.';
    if (breaks === 'the class' && by === 'a majority' && asks === ASKS_LOG)
      return lostBy(all) > 0
        ? 'The entry that only the smaller side had is gone.'
        : 'The last entry had reached everyone before the split, so it’s still there.';
    const leaders = leadersOf(all);
    if (breaks === 'the leader')
      return `Nobody led for ${secondsWithout(all)?.toFixed(1) ?? 'some'} seconds. ${leaders.includes(all[0].reported.first!) ? 'When the old leader was back, it took over again.' : 'Then a new leader took over, and the old one followed it.'}`;
    const without = followersOf(all, null);
    const counts = leaders.map((id) => followersOf(all, id)).sort((a, b) => b - a);
    const parts = counts.map((count) => `one for ${count} of you`);
    if (without > 0) parts.push(`none for ${without}`);
    return `${leaders.length} ${leaders.length === 1 ? 'leader' : 'leaders'} during the split: ${parts.join(', ')}.`;
  },
  outcome: ([all], { by, breaks, asks }) => {
    if (breaks === 'a pause') return takenOver(all) ? 'Both' : 'Only the old leader';
    if (breaks === 'the class' && by === 'a majority' && asks === ASKS_LOG) return lostBy(all) > 0 ? GONE : SAVED;
    const leaders = leadersOf(all);
    const isOld = leaders.includes(all[0].reported.first!);
    if (breaks === 'the class') return `${leaders.length}`;
    return leaders.length > 1 ? 'Both' : isOld ? 'The old leader' : 'A new one';
  },
  story,
  leavesOut: ([all], shown, { breaks, asks }) => {
    if (breaks !== 'the class' || asks === ASKS_LOG) return null;
    const sides = [...leadersOf(all), null].map((id) => followersOf(all, id)).filter((count) => count > 0);
    if (sides.length < 2) return null;
    const some = shown.length < all.length ? 'The picture shows only some of you. ' : '';
    return `${some}The sides had ${sides.sort((a, b) => b - a).join(' and ')} members.`;
  },
  labels,
  concept,
  personalResult: ({ id, reported, at }, all) => {
    const old = crashedLeader(all);
    if (old?.id === id)
      return `You led, and were away for a while. When you were back, you ${reported.leads ? 'took over again' : 'followed the new leader'}.`;
    if (reported.last === undefined) return null;
    if (old)
      return `The leader was away for a while, and ${at.hasLed! > old.downAt! ? 'you took over' : 'you got a new one'}.`;
    const others = followersOf(all, reported.last) - 1;
    const count = others === 1 ? 'one other' : `${others} others`;
    if (reported.last === null) return 'You had no leader during the split.';
    return reported.last === id
      ? `You led ${others === 0 ? 'only yourself' : count} during the split.`
      : `During the split, you had the same leader as ${count}.`;
  },
  properties: () => [
    always('No two nodes win the same election', (all) => !isWonTwice(all)),
    // `last` is whom a node followed long after the fault, while a split still lasted.
    eventually(
      'No split or crash leaves two leaders',
      (all) => !canElect(all) || !haveReportedAfterFault(all) || leadersOf(all).length <= 1,
    ),
    // Not in every round: even in Raft, split votes can go on for a while.
    sometimes(
      'Somebody leads after the split or the crash',
      (all) => haveReportedAfterFault(all) && leadersOf(all).length > 0,
    ),
  ],
  measures: {
    leaders: {
      label: 'Leaders that somebody followed',
      theory: ({ by, breaks }) => (breaks === 'the class' && by !== 'a majority' ? 2 : 1),
      limits: () => ({ mayBeLower: true }),
      covers: canElect,
      mean: (all) => (haveReportedAfterFault(all) ? leadersOf(all).length : undefined),
    },
    terms: {
      label: 'Elections that two nodes won',
      theory: () => 0,
      share: (all) => (termsLed(all).length === 0 ? undefined : isWonTwice(all)),
    },
    again: {
      label: 'Old leaders that led again',
      theory: ({ by }) => (by === 'the highest id' ? 1 : 0),
      limits: () => ({}),
      share: (all) => {
        const old = crashedLeader(all);
        return old && leadersOf(all).includes(old.id);
      },
    },
    without: { label: 'Seconds without a leader', mean: secondsWithout },
    lost: {
      label: 'Log entries that the first leader had to give up',
      mean: (all) => (all[0].reported.newest === undefined || crashedLeader(all) ? undefined : lostBy(all)),
    },
  },
  explanation:
    'A node that hears no leader can’t tell a crash from a split. If it simply takes over, both sides get a leader. If it needs a majority, only one can.',
} satisfies Lab<LabTypes>;
