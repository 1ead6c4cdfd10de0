import type { Milliseconds } from '#src/node/vocabulary.ts';
import { linkCountText } from '../../../session/student/arrival.ts';
import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
import { shortNameList } from '../../../views/words/sentences.ts';

/** The sentences in which a student's node describes itself: its state and its links. */

/** A node's status in the first person: ordinary text, and perhaps a warning that is highlighted after it. */
export interface OwnStatusText {
  readonly plain: string;
  readonly alarm: string | null;
}

export function ownStatus(snapshot: StudentSnapshot): OwnStatusText {
  const { self, peers, room, imposedFaults, isPartial: isPartialMesh } = snapshot;
  // `imposedFaults` are those that the teacher or a classmate has caused. An unplugged node is off the network, and an
  // isolated one is on it, but has no open link.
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
        plain: `${imposedFaults.stoppedByTeacher ? 'Your teacher has paused me.' : 'I am paused.'} I hear nothing and do nothing until I go on${remainingTimeClause(self.pausedForMs)}.`,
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
    const codeText = room === null ? 'the code' : `the code ${room.code}`;
    return {
      plain: `Nobody else is here yet: share ${codeText}.`,
      alarm: null,
    };
  }
  const openCount = peers.filter((peer) => peer.link === 'open').length;
  // In a partial mesh, a node only links to a few neighbours, so closed links are normal.
  const isIndirect = isPartialMesh && openCount > 0 && openCount < peers.length;
  const linkSentence = `${linkCountText(openCount, peers.length)}${isIndirect ? ', and through them to the rest' : ''}.`;
  if (self.state === 'isolated' && peers.every(({ link, plugged }) => link === 'cut' || !plugged))
    return { plain: linkSentence, alarm: 'I reach nobody.' };
  if (self.state === 'isolated')
    return {
      plain: `${linkSentence} I keep trying. Check that this device is still in the Wi-Fi.`,
      alarm: 'I reach nobody.',
    };
  const connectingNames = peers.filter((peer) => peer.link === 'connecting').map((peer) => peer.name);
  const unreachablePeers = isPartialMesh ? [] : peers.filter((peer) => peer.plugged && peer.link === 'closed');
  // A partition that drops all messages leaves the links open. Only the failure detector's verdict shows it.
  const silentPeers = peers.filter((peer) => peer.link === 'open' && peer.verdict === 'dead');
  const [verb, affectedPeers] =
    unreachablePeers.length > 0 ? ['cannot reach', unreachablePeers] : ['hear nothing from', silentPeers];
  return {
    plain:
      connectingNames.length === 0 ? linkSentence : `${linkSentence} Connecting to ${shortNameList(connectingNames)}.`,
    alarm: affectedPeers.length === 0 ? null : `I ${verb} ${shortNameList(affectedPeers.map((peer) => peer.name))}.`,
  };
}

function remainingTimeClause(ms: Milliseconds | null): string {
  if (ms === null) return '';
  const seconds = Math.ceil(ms / 1_000);
  return seconds < 120 ? `, in ${seconds} s` : `, in ${Math.ceil(seconds / 60)} minutes`;
}
