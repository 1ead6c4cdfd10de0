import { MS_A_DAY_PER_PPM } from '#src/clocks/clock-sync.ts';
import { shortened } from '#src/trace/describe-event.ts';
import type { Json, Milliseconds } from '#src/vocabulary.ts';
import type { Path, ConnectionStage } from '#src/wire/link-messages.ts';
import type { DiskProblem } from '../../platform/storage/disk-problem.ts';
import type { OtherClockView } from '../../session/student/snapshot/other-clocks.ts';
import type { PeerView } from '../../session/student/snapshot/peer-view.ts';
import { listOf } from '../../ui/list.ts';

const AMNESIA_TEXT = 'A reload or a crash makes my node forget everything.';

export const DISK_WORDS: { readonly [T in DiskProblem]: string } = {
  refused: `This browser stores nothing for this page; a private window may be why. ${AMNESIA_TEXT}`,
  blocked: `This browser did not open its storage in time. ${AMNESIA_TEXT}`,
  full: `This browser has no room left to store anything. ${AMNESIA_TEXT}`,
  broken: `This browser’s storage failed. ${AMNESIA_TEXT}`,
};

export const PATH_WORDS: { readonly [P in Path]: { readonly word: string; readonly explanation: string } } = {
  host: {
    word: 'direct',
    explanation: 'Straight from one device to the other, inside the same network.',
  },
  srflx: {
    word: 'direct, by STUN',
    explanation: 'Straight from one device to the other. A STUN server told them the addresses to use.',
  },
  relay: {
    word: '◇ relayed by the server',
    explanation:
      'The two devices cannot reach each other, so the server passes every packet on. When it stops, this link ends.',
  },
};

/** The steps of setting up a link. `waiting` comes before them, and isn't drawn. */
export const LADDER = ['signaled', 'offered', 'candidates', 'channel', 'joined'] as const;

export const CONNECTION_STAGE_WORDS: { readonly [R in ConnectionStage]: string } = {
  waiting: 'It waits for its turn to be called.',
  signaled: 'The server has passed on that we want to talk.',
  offered: 'One has said how it can talk; the other is answering.',
  candidates: 'We try the addresses at which each can be reached.',
  channel: 'A channel is open. We tell each other our names.',
  joined: 'We are linked.',
};

/** '8 ms', '0.4 ms', '3.4 s', '2 min'. */
export function duration(ms: Milliseconds): string {
  if (ms < 1) return `${ms.toFixed(1)} ms`;
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${(ms / 1000).toFixed(1)} s`;
  return `${Math.floor(ms / 60_000)} min`;
}

/** '10:42:07.310', in local time. */
export function timeOfDay(wall: Milliseconds): string {
  const at = new Date(wall);
  return `${at.toTimeString().slice(0, 8)}.${String(at.getMilliseconds()).padStart(3, '0')}`;
}

/** 'Otter', 'Otter and Lynx', 'Otter, Lynx and 3 more'. */
export function shortNameList(names: readonly string[], maxNames = 3): string {
  const shown = names.length > maxNames ? names.slice(0, maxNames - 1) : names;
  const rest = names.length - shown.length;
  return listOf(rest === 0 ? shown : [...shown, `${rest} more`]);
}

/** @param partial the node learns about most others from a few neighbours */
export function describePeer(peer: PeerView, partial: boolean): string {
  if (!peer.plugged) return 'is unplugged';
  if (peer.state === 'left') return 'has left';
  if (peer.link === 'cut') return `the link is cut${verdictSuffix(peer, ': ')}`;
  if (peer.link === 'connecting' && peer.verdict !== 'dead') return 'connecting';
  if (peer.verdict !== 'alive') {
    const silent = peer.silentMs === null ? 'silent' : `silent for ${duration(peer.silentMs)}`;
    return silent + verdictSuffix(peer, ': ');
  }
  if (peer.link === 'closed') return partial ? 'there, as I hear' : 'no link to it';
  const answers = peer.rttMs === null ? 'linked' : `answers ${roughly(peer.rttMs)}`;
  return peer.path === 'relay' ? `${answers}, ${PATH_WORDS.relay.word}` : answers;
}

/** To one digit, so that the text rarely changes and needn't be drawn again. */
function roughly(ms: Milliseconds): string {
  return ms < 10 ? 'within 10 ms' : `in ~${duration(Number(ms.toPrecision(1)))}`;
}

function verdictSuffix({ verdict }: PeerView, before: string): string {
  if (verdict === 'alive') return '';
  return `${before}I ${verdict === 'dead' ? 'have declared it dead' : 'suspect it'}`;
}

/** Empty if there's nothing to explain. */
export function explainVerdict({ verdict, reason, suspectedBy, plugged }: PeerView): string {
  if (verdict === 'alive' || !plugged) return '';
  const others = suspectedBy.length === 0 ? '' : `Suspected by ${shortNameList(suspectedBy)}.`;
  return [asSentence(reason), others].filter((words) => words !== '').join(' ');
}

/** Numbers and their units stay on one line. */
export function asSentence(reason: string): string {
  if (reason === '') return '';
  const nonBreaking = reason.replace(/(\d) (?=m?s\b)/g, '$1\u00a0');
  return `${nonBreaking.charAt(0).toUpperCase()}${nonBreaking.slice(1)}.`;
}

/** '10:42:07', for a running clock. */
export function secondOfDay(wall: Milliseconds): string {
  return timeOfDay(wall).slice(0, -4);
}

/** '10:42' */
export function minuteOfDay(wall: Milliseconds): string {
  return secondOfDay(wall).slice(0, -3);
}

export const payloadText = (payload: Json): string =>
  shortened(typeof payload === 'string' ? payload : JSON.stringify(payload));

/** '12 ms ahead, ± 3 ms'. An offset within its error counts as none. */
export function offsetWords({ offset }: OtherClockView): string {
  if (offset === null) return 'not measured yet';
  const { ms, errorMs } = offset;
  const error = `± ${duration(errorMs)}`;
  if (Math.abs(ms) <= errorMs) return `same as mine, ${error}`;
  return `${duration(Math.abs(ms))} ${ms > 0 ? 'ahead' : 'behind'}, ${error}`;
}

/** 'gains 0.3 s a day: 4.0 ± 1.2 ppm'. */
export function driftWords({ offset, drift, isDriftWithinBounds }: OtherClockView): string {
  if (offset === null) return '';
  if (drift === null) return 'drift not known yet';
  const { ppm, errorPpm } = drift;
  if (Math.abs(ppm) <= errorPpm) return `no drift seen, ± ${formatPpm(errorPpm)} ppm`;
  const perDay = duration(Math.abs(ppm) * MS_A_DAY_PER_PPM);
  const text = `${ppm > 0 ? 'gains' : 'loses'} ${perDay} a day: ${formatPpm(Math.abs(ppm))} ± ${formatPpm(errorPpm)} ppm`;
  return isDriftWithinBounds ? text : `${text}, more than a good clock`;
}

function formatPpm(ppm: number): string {
  return ppm < 10 ? ppm.toFixed(1) : String(Math.round(ppm));
}
