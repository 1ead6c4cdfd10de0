import type { Milliseconds } from '#src/node/vocabulary.ts';
import { linkedTo } from '../../../session/student/arrival.ts';
import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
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
