import type { NodeId } from '#src/node/vocabulary.ts';
import { countOf, type MarkedList } from '#src/protocols/list/marks.ts';
import { fitText } from '#src/room/slides/text-width.ts';
import type { MissingList } from '../../../session/student/live/own-list.ts';
import type { OwnLiveView } from '../../../session/student/live/tab-live.ts';
import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';

/** What a phone says in the live class. It only uses what its node knows. */

export const MISSING_LIST_TEXTS: { readonly [Reason in MissingList]: string } = {
  loading: 'It’s being downloaded.',
  'catching up': 'It’s catching up with the class’s edits.',
  'not fetched': 'It hasn’t arrived, so it isn’t given your edits for now.',
  'cannot run': 'This browser can’t run it, so it isn’t given your edits.',
  'not in a hall': 'The class is too large to download it.',
};

export function ownSentence({ self, imposedFaults }: StudentSnapshot, view: OwnLiveView): string {
  const { shares, thing, mayMove, isPending, problem } = view;
  if (problem !== null) return problem;
  if (isPending) return 'Your edit is waiting until Yjs and Automerge are ready.';
  if (!self.plugged) {
    const puller = imposedFaults.unpluggedBy ?? (imposedFaults.unplugged ? 'Your teacher' : null);
    return `${puller ? `${puller} unplugged you` : 'You’re unplugged'}. You can still ${shares === 'list' ? 'edit your replicas' : 'type into your replica'}.`;
  }
  if (shares === 'text') return 'You’re a node. Type, and gossip carries your edits to the others.';
  if (thing === null) return 'You’re getting a seat.';
  const fate = fateOfOwnThing(view, self.id);
  if (fate !== null) return fate;
  const { yjs } = view.lists;
  if (mayMove)
    return typeof yjs !== 'string' && countOf(yjs, 'duplicate') > 0
      ? 'Concurrent moves to the front have made duplicates.'
      : 'Now anybody may move one of the three shared things to the front.';
  return thing.isOn
    ? `Your ${thing.name} is on the list. Your node merges that list in three ways.`
    : `You’re ${fitText(self.name, 8, 1)}, and the ${thing.name} is yours. Put it on the list.`;
}

/** Null unless last write wins has got it wrong. */
function fateOfOwnThing({ lists: { lww }, thing }: OwnLiveView, self: NodeId): string | null {
  const markIn = ({ present, absent }: MarkedList) => [...present, ...absent].find((each) => each.thing === self)?.mark;
  const mark = typeof lww === 'string' ? undefined : markIn(lww);
  if (mark === 'missing') return `You put your ${thing?.name} on, but last write wins lost it.`;
  return mark === 'back' ? `You took your ${thing?.name} off, but in last write wins it’s back.` : null;
}

export function leaderSentence(
  election: OwnLiveView['election'],
  self: NodeId,
  nameOf: (id: NodeId) => string,
): string {
  if (election === null) return 'Your node isn’t in the election.';
  const { role, term, leader, votedFor } = election;
  if (role === 'leader') return `You believe you lead, in term ${term}.`;
  if (role === 'candidate') return `You ask for votes in term ${term}.`;
  if (leader !== null) return `Your leader is ${nameOf(leader)}, in term ${term}.`;
  return votedFor === null || votedFor === self
    ? 'You know of no leader.'
    : `You voted for ${nameOf(votedFor)} in term ${term}.`;
}
