import {
  bodyIfType,
  type Facts,
  sumOf,
  type Message,
  type PlayerGroup,
  type Seen,
} from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { type Colour, type LabTypes, majorityOf, PROPOSERS } from './paxos.ts';

/**
 * Whether one proposer can be expected to finish before the other begins, so that a class needn't know about ballots
 * yet. The second doesn't wait for ever.
 */
export const takesTurns = ({ asks, retry, loss, saboteurs }: LabTypes['settings']) =>
  asks === 'a majority, in turn' && retry === 'at once' && loss === 0 && saboteurs === 0;

export const chosenColours = (players: PlayerGroup<LabTypes>) =>
  new Set(players.flatMap(({ reported }) => reported.chosenColour ?? []));

export const totalFailedBallots = (players: PlayerGroup<LabTypes>) =>
  sumOf(players.map(({ reported }) => reported.failedBallots ?? 0));

/** A ballot that got a majority's promises, so that its proposer went on to propose a colour. */
export interface Ballot {
  readonly number: number;
  readonly proposer: NodeId;
  readonly colour: Colour;
  /** How many acceptors were sent its ‘prepare’. */
  readonly askedCount: number;
  /** The replies that the proposer went by. */
  readonly promises: readonly Message<LabTypes>[];
  /** The requests that acceptors accepted, one for each. */
  readonly accepted: readonly Message<LabTypes>[];
}

export interface DuelFacts extends Facts {
  readonly settings: LabTypes['settings'];
  readonly players: PlayerGroup<LabTypes>;
  readonly acceptors: readonly NodeId[];
  /** The lowest ballot that a majority accepted. Its proposer may never have noticed. */
  readonly chosen: Ballot | undefined;
  /** The last ballot of the other proposer before that. */
  readonly earlier: Ballot | undefined;
  /** The next ballot of the other proposer. */
  readonly later: Ballot | undefined;
  /** The first proposal that an acceptor refused, and the rival's request to which it had given its promise. */
  readonly outbid: { readonly refused: Message<LabTypes>; readonly higher: Message<LabTypes> } | undefined;
}

/** An honest proposer has no time for more. A hostile one could keep the projector searching. */
const MAX_BALLOTS = 100;

function firstOfEach<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item[] {
  const firsts = new Map<unknown, Item>();
  for (const item of items) if (!firsts.has(keyOf(item))) firsts.set(keyOf(item), item);
  return [...firsts.values()];
}

function ballotsIn(messages: readonly Message<LabTypes>[], majority: number): Ballot[] {
  const requests = messages.flatMap((message) => {
    const body = bodyIfType(message, 'accept');
    return body ? { number: body.ballot, colour: body.colour, proposer: message.from } : [];
  });
  const ballots = firstOfEach(requests, ({ number }) => number)
    .slice(0, MAX_BALLOTS)
    .map((ballot) => {
      const { number, proposer } = ballot;
      const promises = messages
        .filter(
          (reply) =>
            reply.to === proposer &&
            reply.arrivesAt !== null &&
            bodyIfType(reply, 'prepare-answer')?.promised === number,
        )
        .filter(({ cause }) => (bodyIfType(cause, 'prepare')?.ballot ?? number) === number)
        .sort((a, b) => a.arrivesAt! - b.arrivesAt!);
      const accepted = messages.flatMap((reply) =>
        reply.cause &&
        bodyIfType(reply, 'accept-answer')?.promised === number &&
        bodyIfType(reply.cause, 'accept')?.ballot === number
          ? reply.cause
          : [],
      );
      const prepares = messages.filter((message) => bodyIfType(message, 'prepare')?.ballot === number);
      return {
        ...ballot,
        askedCount: new Set(prepares.map(({ to }) => to)).size,
        promises: firstOfEach(promises, ({ from }) => from).slice(0, majority),
        accepted: firstOfEach(accepted, ({ to }) => to),
      };
    });
  return ballots.filter(({ promises }) => promises.length === majority).sort((a, b) => a.number - b.number);
}

function outbidIn(messages: readonly Message<LabTypes>[]): DuelFacts['outbid'] {
  for (const reply of messages) {
    const { cause: refused } = reply;
    const promised = bodyIfType(reply, 'accept-answer')?.promised ?? 0;
    if (!refused || promised <= (bodyIfType(refused, 'accept')?.ballot ?? Infinity)) continue;
    const higher = messages.find(
      (each) => each.to === reply.from && each.arrivesAt !== null && bodyIfType(each, 'prepare')?.ballot === promised,
    );
    if (higher && higher.from !== refused.from) return { refused, higher };
  }
  return undefined;
}

function summaryOf(players: PlayerGroup<LabTypes>): string {
  const [colours, failedCount] = [[...chosenColours(players)], totalFailedBallots(players)];
  if (colours.length > 1) return 'Two of you proposed a colour, and both were chosen.';
  if (colours.length === 1) return `Two of you proposed a colour, and only one was chosen: ${colours[0]}.`;
  return failedCount > 1
    ? `Two of you proposed a colour, and outbid each other ${failedCount} times. Neither saw one chosen.`
    : 'Neither proposer saw a colour chosen in time.';
}

export function analyse({ groups: [players], settings, historyOf }: Seen<LabTypes>): DuelFacts {
  const { group } = players[0];
  const acceptors = group.slice(PROPOSERS + settings.saboteurs);
  const majority = majorityOf(acceptors.length);
  const messages = historyOf(players).messages.filter(({ type, from, to }) => {
    const [proposer, acceptor] = type === 'prepare' || type === 'accept' ? [from, to] : [to, from];
    return group.indexOf(proposer) < PROPOSERS && acceptors.includes(acceptor);
  });
  const ballots = ballotsIn(messages, majority);
  const chosen = ballots.find(({ accepted }) => accepted.length >= majority);
  const rivalBallots = ballots.filter(({ proposer }) => proposer !== chosen?.proposer);
  const colourCount = chosenColours(players).size;
  return {
    settings,
    players,
    acceptors,
    chosen,
    earlier: chosen && rivalBallots.findLast(({ number }) => number < chosen.number),
    later: chosen && rivalBallots.find(({ number }) => number > chosen.number),
    outbid: outbidIn(messages),
    outcome: settings.retry === 'at once' ? (colourCount > 1 ? 'Yes' : 'No') : `${colourCount}`,
    summary: summaryOf(players),
  };
}
