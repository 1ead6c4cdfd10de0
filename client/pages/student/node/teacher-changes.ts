import { durationText, roundedText } from '#src/room/titles/node-titles.ts';
import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
import { listOf } from '../../../ui/list.ts';
import { roundedDuration } from '../../../platform/time-words.ts';
import { shortNameList } from '../../../views/words/sentences.ts';

const MAX_NAMED_PEERS = 2;

/**
 * A sentence for each fault that the teacher has injected into this node. A crash, a pause and being taken off the
 * network are shown elsewhere.
 */
export function teacherChanges({ imposedFaults, peers, self }: StudentSnapshot): readonly string[] {
  const sentences: string[] = [];
  const cutPeerNames = peers.filter((peer) => peer.cutBy === 'teacher').map(({ name }) => name);
  const { clockAheadMs, driftPpm, slowMs, sendOmission, receiveOmission } = imposedFaults;
  if (cutPeerNames.length > MAX_NAMED_PEERS) sentences.push(`Your teacher has cut ${cutPeerNames.length} of my links.`);
  else if (cutPeerNames.length > 0)
    sentences.push(
      `Your teacher has cut my ${cutPeerNames.length === 1 ? 'link' : 'links'} to ${shortNameList(cutPeerNames)}.`,
    );

  const clockClauses = [
    ...(clockAheadMs === 0 ? [] : [`is ${aheadOrBehind(clockAheadMs)}`]),
    ...(driftPpm === 0 ? [] : [`runs ${percent(Math.abs(driftPpm) / 1e6)} ${driftPpm > 0 ? 'fast' : 'slow'}`]),
  ];
  if (clockClauses.length > 0) sentences.push(`My clock ${listOf(clockClauses)} because the teacher set it so.`);

  if (self.state === 'crashed') return sentences;
  if (slowMs > 0) sentences.push(`Your teacher has made me slow: I need ${roundedDuration(slowMs)} for each message.`);
  if (sendOmission > 0) sentences.push(`Your teacher lets ${percent(sendOmission)} of what I send get lost.`);
  if (receiveOmission > 0)
    sentences.push(`Your teacher lets ${percent(receiveOmission)} of what is sent to me get lost.`);
  return sentences;
}

function aheadOrBehind(ms: number): string {
  return `${durationText(Math.abs(ms))} ${ms > 0 ? 'ahead' : 'behind'}`;
}

const percent = (share: number): string => `${roundedText(share * 100)}%`;
