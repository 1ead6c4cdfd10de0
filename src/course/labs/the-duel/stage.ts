import type { Message } from '../../../lesson/lab-kit/lab.ts';
import { atMost } from '../../../lesson/lab-kit/telling.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Actor, Arrow, StagePicture, Tone } from '../../../room/slides/slide.ts';
import type { Words } from '../../../room/slides/words.ts';
import type { Ballot, DuelFacts } from './facts.ts';
import { COLOURS, type LabTypes } from './paxos.ts';
import { carriedBy, promise, proposal, type Proposal, wish } from './pictures.ts';

/** The stage of the duel's slides. Each proposer stands above its majority, and those who are in both stand between. */

/** With more acceptors, some stand for the others. */
const MAX_ACCEPTORS = 7;
const MAX_ARROWS_EACH = 4;

export const arrowOf = ({ settings }: DuelFacts, message: Message<LabTypes>): Arrow => ({
  from: message.from,
  to: message.to,
  carries: carriedBy(message, settings)!,
});

export const arrowsOf = (facts: DuelFacts, messages: readonly Message<LabTypes>[]): Arrow[] =>
  messages.map((message) => arrowOf(facts, message));

export const askedIn = ({ promises }: Ballot): NodeId[] => promises.map(({ from }) => from);

/** The colour is chosen as soon as a majority has accepted it. */
export const choosersOf = ({ accepted, promises }: Ballot): NodeId[] =>
  accepted.slice(0, promises.length).map(({ to }) => to);

export interface Hull {
  readonly around: readonly NodeId[];
  readonly label: Words;
  readonly tone?: Tone;
}

/** What each acceptor has accepted. Of two entries for one, the later counts. */
export type Holdings = readonly (readonly [NodeId, Proposal])[];

export interface Moment {
  readonly holdings: Holdings;
  /** The ballots that were asked with, the lowest first. Acceptors without a colour show their promises. */
  readonly promised?: readonly Ballot[];
  readonly arrows: readonly Arrow[];
  readonly winnerHull: Hull;
  readonly rivalHull?: Hull;
  /** What has changed about the proposer whose ballot wasn't the chosen one. */
  readonly rival?: Partial<Actor>;
}

export function stageAt(
  { players, acceptors, settings }: DuelFacts,
  chosen: Ballot,
  later: Ballot,
  moment: Moment,
): StagePicture {
  const { group } = players[0];
  const fromLeft = <Side>(...sides: Side[]) => (chosen.proposer === group[0] ? sides : sides.toReversed());
  const holdings = new Map(moment.holdings);
  const [choosers, asked] = [choosersOf(chosen), askedIn(later)];
  const part = (hasChosen: boolean, isAsked: boolean) => {
    const ids = acceptors.filter((id) => choosers.includes(id) === hasChosen && asked.includes(id) === isAsked);
    const actors = ids.map((id): Actor => {
      const held = holdings.get(id);
      if (held) return { id, tone: held.colour, holds: [proposal(held, settings)] };
      const ballot = moment.promised?.findLast((each) => askedIn(each).includes(id));
      return { id, holds: ballot && [promise(ballot.number)] };
    });
    const shown = acceptors.length > MAX_ACCEPTORS ? atMost(hasChosen || isAsked ? 2 : 1, actors) : actors;
    return shown.map((actor, i) => ({ actor, standsFor: ids[i]! }));
  };
  const places = [...fromLeft(part(true, false), part(true, true), part(false, true)).flat(), ...part(false, false)];
  const proposers = COLOURS.map((colour, i): Actor => {
    const id = group[i]!;
    return { id, holds: [wish(colour)], ...(id === later.proposer && moment.rival) };
  });
  const touches = (id: string, { from, to }: Arrow) => from === id || to === id;
  const drawn = moment.arrows.filter((arrow) => places.some(({ actor }) => touches(actor.id, arrow)));
  const placesIn = ({ around }: Hull) =>
    places.flatMap(({ actor, standsFor }) => (around.includes(standsFor) ? actor.id : []));
  return {
    kind: 'stage',
    rows: [proposers, places.map(({ actor }) => actor)],
    arrows: proposers.flatMap(({ id }) => drawn.filter((arrow) => touches(id, arrow)).slice(0, MAX_ARROWS_EACH)),
    hulls: fromLeft(moment.winnerHull, moment.rivalHull).flatMap((hull) =>
      hull?.around.length ? { ...hull, around: placesIn(hull) } : [],
    ),
  };
}
