import type { NodeId } from '../../../node/vocabulary.ts';
import { isNodeDown } from '../../../room/live/seating.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { counted } from '../../lab-kit/wording.ts';
import { type LiveEdit, type LiveFacts, frontierOf, hopTo, waitingAtWalls, wayBack } from './live-facts.ts';
import { type LensView, HOW_TO_EDIT, named, nounOf } from './live-view.ts';

/** The lens ‘Gossip’ follows one edit from node to node. */
export function gossipLens(facts: LiveFacts, followed: LiveEdit | undefined): LensView {
  const { shares } = facts.activity;
  if (followed === undefined)
    return {
      says: say`Each of you is a node with a replica of one ${[shares]}. Now ${[HOW_TO_EDIT[shares]]}, and gossip carries it along these links.`,
      panel: null,
    };
  const { edit } = followed;
  const thing = { ...followed.thing, tone: 'blue' } as const;
  const awake = facts.partitions.flat();
  const holders = facts.holdersOf(edit, awake);
  const addedAt = facts.madeAt(edit);
  const arrivalsMs = holders
    .flatMap((id) => (id === thing.by ? addedAt : (facts.arrivalOf(id, edit)?.at ?? [])))
    .map((at) => Math.max(0, at - addedAt))
    .sort((a, b) => a - b);
  const elapsedMs = holders.length === awake.length ? (arrivalsMs.at(-1) ?? 0) : Math.max(0, facts.now - addedAt);
  return {
    says: sentenceOf(facts, followed, holders),
    panel: { kind: 'spread', thing, holderCount: holders.length, nodeCount: awake.length, arrivalsMs, elapsedMs },
    tones: Object.fromEntries(holders.map((id) => [id, thing.tone])),
    held: [thing],
    arrows: holders.flatMap((id) => hopTo(facts, id, edit, thing)),
    waiting: waitingAtWalls(facts, edit, thing),
  };
}

function sentenceOf(facts: LiveFacts, { edit, thing }: LiveEdit, holders: readonly NodeId[]): Words {
  const { activity } = facts;
  const awake = facts.partitions.flat();
  const arrivals = holders.flatMap((id) => facts.arrivalOf(id, edit) ?? []).sort((a, b) => a.at - b.at);
  const ahead = frontierOf(facts, edit).filter(({ link }) => link.state === 'open');
  const reached = say`${named(thing)} has reached ${holders.length} of ${awake.length} nodes.`;
  if (ahead.length > 0) {
    if (ahead.every(({ link }) => link.isSlow)) return say`${reached} It’s still on a slow link.`;
    return arrivals.at(-1)?.isRepair
      ? say`${named(thing)} catches up by anti-entropy: neighbours compare replicas, and fetch what they lack.`
      : say`${named(thing)} spreads by gossip: each node that gets it passes it on to its neighbours.`;
  }

  const missing = awake.filter((id) => !holders.includes(id));
  if (missing.length === 0) {
    const all = activity.seats.some(({ state }) => state === 'asleep') ? 'nodes that are awake' : 'nodes';
    const ways = holders.map((id) => wayBack(facts, id, edit));
    const hopCount = ways.includes(null) ? 0 : Math.max(0, ...ways.map((way) => way!.length));
    const inHops = hopCount > 0 ? `, in ${counted(hopCount, 'hop')} at most` : '';
    if (awake.length < 2) return say`${named(thing)} has nowhere to go yet. Gossip needs a neighbour.`;
    return say`${named(thing)} reached all ${awake.length} ${[all + inHops]}. No server carried it.`;
  }

  const isUnplugged = (id: NodeId) => isNodeDown(activity, id);
  if (holders.length === 0) return say`${named(thing)} is only on nodes that are away, so it has to wait for them.`;
  if (holders.length === 1 && isUnplugged(thing.by) && holders[0] === thing.by)
    return say`${who(thing.by)} is unplugged, so its ${[nounOf(thing)]} waits. Gossip goes on when the links are back.`;
  const unpluggedCount = missing.filter(isUnplugged).length;
  const partedCount = missing.length - unpluggedCount;
  const whom = [
    ...(partedCount > 0 ? [`${counted(partedCount, 'node')} behind a partition`] : []),
    ...(unpluggedCount > 0 ? [counted(unpluggedCount, 'unplugged node')] : []),
  ];
  return say`${reached} It waits for ${[whom.join(', and ')]}.`;
}
