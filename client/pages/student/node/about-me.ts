import type { Milliseconds } from '#src/vocabulary.ts';
import { linkedTo } from '../../../session/student/arrival.ts';
import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
import { listOf } from '../../../ui/list.ts';
import { duration } from '../../../views/words/time-words.ts';
import { shortNameList } from '../../../views/words/sentences.ts';

/** A node's status in the first person: ordinary text, and a warning to highlight after it, if there is one. */
export interface AboutMe {
  readonly plain: string;
  readonly alarm: string | null;
}

export function aboutMe(snapshot: StudentSnapshot): AboutMe {
  const { self, peers, room, imposedFaults, partial } = snapshot;
  switch (self.state) {
    case 'unplugged':
      return {
        plain: imposedFaults.unplugged
          ? `My plug is pulled by ${imposedFaults.unpluggedBy ?? 'the teacher'}. Nobody hears me.`
          : 'I am unplugged. Nobody hears me.',
        alarm: null,
      };
    case 'paused':
      return {
        plain: `${imposedFaults.stoppedByTeacher ? 'Your teacher has paused me.' : 'I am paused.'} I hear nothing and do nothing until I go on${inSeconds(self.pausedForMs)}.`,
        alarm: null,
      };
    case 'crashed':
      return {
        plain: `${imposedFaults.stoppedByTeacher ? 'Your teacher has crashed me' : 'I have crashed'}${
          snapshot.diskProblem === null
            ? '. Only what I had stored is left. Restart me, and I go on with that.'
            : ', and nothing was stored. Restart me, and I begin with nothing.'
        }`,
        alarm: null,
      };
    case 'joining':
    case 'joined':
    case 'isolated':
      break;
  }
  if (peers.length === 0) {
    const share = room === null ? 'the code' : `the code ${room.code}`;
    return {
      plain: `Nobody else is here yet: share ${share}.`,
      alarm: null,
    };
  }
  const open = peers.filter((peer) => peer.link === 'open').length;
  const isIndirect = partial && open > 0 && open < peers.length;
  const linked = `${linkedTo(open, peers.length)}${isIndirect ? ', and through them to the rest' : ''}.`;
  if (self.state === 'isolated' && peers.every(({ link, plugged }) => link === 'cut' || !plugged))
    return { plain: linked, alarm: 'I reach nobody.' };
  if (self.state === 'isolated')
    return {
      plain: `${linked} I keep trying. Check that this device is still in the Wi-Fi.`,
      alarm: 'I reach nobody.',
    };
  if (self.declaredDead)
    return {
      plain: linked,
      alarm: 'Most nodes have declared me dead. Until they hear from me again, I can’t lead or write.',
    };
  const connecting = peers.filter((peer) => peer.link === 'connecting').map((peer) => peer.name);
  const lost = partial ? [] : peers.filter((peer) => peer.plugged && peer.link === 'closed');
  // If a split silently drops everything, links stay open.
  const silent = peers.filter((peer) => peer.link === 'open' && peer.verdict === 'dead');
  const [verb, affected] = lost.length > 0 ? ['cannot reach', lost] : ['hear nothing from', silent];
  return {
    plain: connecting.length === 0 ? linked : `${linked} Connecting to ${shortNameList(connecting)}.`,
    alarm: affected.length === 0 ? null : `I ${verb} ${shortNameList(affected.map((peer) => peer.name))}.`,
  };
}

function inSeconds(ms: Milliseconds | null): string {
  if (ms === null) return '';
  const seconds = Math.ceil(ms / 1_000);
  return seconds < 120 ? `, in ${seconds} s` : `, in ${Math.ceil(seconds / 60)} minutes`;
}

/** The longest list of names that is easier to read than their number. */
const MAX_NAMES = 2;

/** What the teacher has done to this node, in sentences. Its state and plug are shown elsewhere. */
export function teacherChanges({ imposedFaults, peers, self }: StudentSnapshot): readonly string[] {
  const sentences: string[] = [];
  const cut = peers.filter((peer) => peer.cutBy === 'teacher').map(({ name }) => name);
  const { clockAheadMs, driftPpm, slowMs, sendOmission, receiveOmission } = imposedFaults;
  if (cut.length > MAX_NAMES) sentences.push(`Your teacher has cut ${cut.length} of my links.`);
  else if (cut.length > 0)
    sentences.push(`Your teacher has cut my ${cut.length === 1 ? 'link' : 'links'} to ${shortNameList(cut)}.`);

  const clock = [
    ...(clockAheadMs === 0 ? [] : [`is ${aheadOrBehind(clockAheadMs)}`]),
    ...(driftPpm === 0 ? [] : [`runs ${percent(Math.abs(driftPpm) / 1e6)} ${driftPpm > 0 ? 'fast' : 'slow'}`]),
  ];
  if (clock.length > 0) sentences.push(`My clock ${listOf(clock)} because the teacher set it so.`);

  if (self.state === 'crashed') return sentences;
  if (slowMs > 0) sentences.push(`Your teacher has made me slow: I need ${duration(slowMs)} for each message.`);
  if (sendOmission > 0) sentences.push(`Your teacher lets ${percent(sendOmission)} of what I send get lost.`);
  if (receiveOmission > 0)
    sentences.push(`Your teacher lets ${percent(receiveOmission)} of what is sent to me get lost.`);
  return sentences;
}

function aheadOrBehind(ms: number): string {
  return `${durationText(Math.abs(ms))} ${ms > 0 ? 'ahead' : 'behind'}`;
}

/** As a person sets it: '5 s', not '5.0 s'. */
function durationText(ms: number): string {
  if (ms < 1_000) return `${rounded(ms)} ms`;
  if (ms < 120_000) return `${rounded(ms / 1_000)} s`;
  return ms < 7_200_000 ? `${rounded(ms / 60_000)} min` : `${rounded(ms / 3_600_000)} h`;
}

const percent = (share: number): string => `${rounded(share * 100)}%`;
const rounded = (figure: number): string => String(Number(figure.toPrecision(3)));

export function leaderSentence({
  election,
  self,
  peers,
}: Pick<StudentSnapshot, 'election' | 'peers'> & {
  readonly self: Pick<StudentSnapshot['self'], 'id'>;
}): string {
  if (election === null) return '';
  const { role, leader, term } = election;
  const inTerm = term === 0 ? '' : ` in term ${term}`;
  if (leader === self.id) return `I lead${inTerm}.`;
  if (role === 'candidate') return `I want to lead${inTerm}.`;
  if (leader === null) return 'I know of no leader.';
  const name = peers.find(({ id }) => id === leader)?.name ?? 'Somebody I don’t know';
  return role === 'learner' ? `${name} leads${inTerm}. I learn from it, and have no vote.` : `${name} leads${inTerm}.`;
}
