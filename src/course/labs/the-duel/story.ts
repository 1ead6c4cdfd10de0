import type { NodeId } from '../../../node/vocabulary.ts';
import {
  type Concept,
  type GroupHistory,
  type Story,
  type StoryBuilder,
  type ArrowLabels,
  bodyIfType,
} from '../../../lesson/lab-kit/lab.ts';
import { VERDICT_MOMENT } from '../../../room/activity/diagram.ts';
import { type LabTypes, PROPOSERS } from './paxos.ts';
import { majoritiesDiagram } from './diagram.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';

/**
 * Explains a finished round of the Paxos lab on the projector. The group's first two players are the proposers, and
 * each is the other's rival. A story is a time diagram with up to three moments, each `[node, time, caption]`, or a
 * sentence on why there is none. The `cause` of a message or a report is the message that led to it.
 */

/** Shows a failed ballot, the colour that was accepted, and the acceptor that told the other proposer about it. */
export const story: StoryBuilder<LabTypes> = (players, history, settings): Story<LabTypes> | string => {
  const [proposerA, proposerB] = players;
  const { messages, nameOf } = history;
  const rivalOf = (id: NodeId) => (id === proposerA.id ? proposerB.id : proposerA.id);
  const rowsFor = (id: NodeId, acceptors: readonly NodeId[]) =>
    [
      [id, 'a proposer'],
      ...acceptors.map((acceptorId) => [acceptorId, 'an acceptor'] as const),
      [rivalOf(id), 'a proposer'],
    ] as const;
  const failures = failuresOf(history);
  const failureMoment = ({ id, at }: (typeof failures)[number]) =>
    [
      id,
      at,
      `${nameOf(id)} was refused: the others had promised to wait for ${nameOf(rivalOf(id))}, whose number was higher.`,
    ] as const;

  // Find each proposer's last, successful batch of `accept` messages. The one that began earlier had the lower ballot.
  const [firstToKnow] = [proposerA, proposerB]
    .flatMap(({ id, reported, reportedAt }) => {
      const sentMessages = messages.filter(
        ({ from, sentAt }) => from === id && sentAt < (reportedAt.chosenColour ?? -Infinity),
      );
      const preparedAt = sentMessages.findLast(({ type }) => type === 'prepare')?.sentAt ?? 0;
      const accepts = sentMessages.filter(({ type, sentAt }) => type === 'accept' && sentAt > preparedAt);
      return reported.chosenColour && accepts[0]
        ? [{ id, accepts, proposedAt: accepts[0].sentAt, colour: reported.chosenColour }]
        : [];
    })
    .sort((a, b) => a.proposedAt - b.proposedAt);
  if (!firstToKnow) {
    // No colour was chosen, so the story shows three failed ballots instead.
    const [firstFailure] = failures;
    const secondFailure = failures.find(({ id }) => id !== firstFailure?.id);
    const thirdFailure = failures.find(({ at }) => secondFailure && at > secondFailure.at);
    if (!firstFailure || !secondFailure || !thirdFailure)
      return 'Too few replies arrived to choose a colour. Play it again, or in a larger class.';
    const refusals = [firstFailure, secondFailure, thirdFailure].flatMap(({ cause }) => cause ?? []);
    const retryText = `${nameOf(firstFailure.id)} tried again with an even higher number, so ${nameOf(secondFailure.id)} was refused.`;
    return {
      shownNodes: rowsFor(proposerA.id, [...new Set(refusals.map(({ from }) => from))]),
      messages: refusals.flatMap((refusal) => [refusal.cause ?? [], refusal].flat()),
      moments: [
        failureMoment(firstFailure),
        [secondFailure.id, secondFailure.at, retryText],
        [
          thirdFailure.id,
          thirdFailure.at,
          'So it went on until time was up. Two colours can never win, but nor does one have to.',
        ],
      ],
    };
  }
  const { colour } = firstToKnow;
  // Between the proposers and the acceptors come the saboteurs, who only delay messages.
  const acceptors = proposerA.group.slice(PROPOSERS + settings.saboteurs);
  const originalProposer = [proposerA, proposerB].find(({ reported }) => reported.wantedColour === colour)?.id;
  // A majority can accept a ballot although its proposer hears a refusal first, and so doesn't notice. Then the rival
  // adopts that colour, and is the first to know that it's chosen.
  const unnoticedAccepts =
    originalProposer !== undefined && originalProposer !== firstToKnow.id
      ? winningAccepts(originalProposer, colour, acceptors.length, history)
      : [];
  const accepts =
    unnoticedAccepts[0] && unnoticedAccepts[0].sentAt < firstToKnow.proposedAt ? unnoticedAccepts : firstToKnow.accepts;
  const { from: winner, sentAt: proposedAt } = accepts[0]!;
  const rival = rivalOf(winner);
  const rivalFailedAt = failures.findLast((failed) => failed.id === rival)?.at ?? 0;
  // Any two majorities have an acceptor in common. It accepted the colour before it heard of the higher ballot.
  const [commonAcceptor] = accepts.flatMap((accept) => {
    const rivalPrepares = messages.filter(
      ({ type, from, to, sentAt, arrivesAt }) =>
        type === 'prepare' && from === rival && to === accept.to && sentAt >= rivalFailedAt && arrivesAt !== null,
    );
    const reply = messages.find(
      ({ type, from, to, sentAt, arrivesAt }) =>
        type === 'prepare-answer' &&
        from === accept.to &&
        to === rival &&
        sentAt >= accept.arrivesAt! &&
        arrivesAt !== null,
    );
    const isInBothMajorities =
      accept.arrivesAt !== null && rivalPrepares.every(({ arrivesAt }) => arrivesAt! > accept.arrivesAt!);
    return reply && isInBothMajorities ? [{ accept, reply }] : [];
  });
  const acceptor = (commonAcceptor?.accept ?? accepts[0]!).to;
  const failure =
    failures.findLast(({ at }) => at < proposedAt) ??
    failures.find(({ at }) => commonAcceptor && at < commonAcceptor.reply.arrivesAt!);
  const wantedColourOf = (proposer: NodeId) =>
    shortened(players.find((player) => player.id === proposer)?.reported.wantedColour ?? 'another colour');
  // Whether the winning ballot carried the rival's colour, and not its proposer's own.
  const hasAdopted = originalProposer === rival;
  const hasSeenOtherColour = messages.some((reply) => {
    const namedColour = bodyIfType(reply, 'prepare-answer')?.accepted?.colour ?? colour;
    return reply.to === winner && namedColour !== colour && (reply.arrivesAt ?? Infinity) <= proposedAt;
  });
  const choiceText = hasAdopted
    ? `${nameOf(winner)} wants ${wantedColourOf(winner)}, but hears that some have accepted ${colour}. It must propose ${colour}, and a majority accepts.`
    : `${nameOf(winner)} asks a majority first, ${hasSeenOtherColour ? 'and then' : 'hears of no other colour, and'} proposes ${colour}. A majority accepts, so ${colour} is chosen.`;
  const adoptionText = hasAdopted
    ? `${nameOf(rival)} must first ask a majority, too. It hears of ${colour}, so it can’t propose anything else.`
    : `${nameOf(rival)} wants ${wantedColourOf(rival)}, but must ask a majority, too. It hears of ${colour}, so it must propose ${colour} instead.`;
  // The rival's column appears with the second moment, or, if there's none, at the end with the table's conclusion.
  const diagram = majoritiesDiagram(acceptors, accepts, rival, history, commonAcceptor ? 1 : VERDICT_MOMENT);
  return {
    shownNodes: rowsFor(winner, [acceptor]),
    messages: commonAcceptor
      ? [commonAcceptor.accept, commonAcceptor.reply.cause ?? [], commonAcceptor.reply].flat()
      : accepts.slice(0, 1),
    diagram,
    stateLabel: (_id, reported) =>
      reported.chosenColour
        ? `agreed on ${reported.chosenColour}`
        : reported.acceptedColour
          ? `accepted ${reported.acceptedColour}`
          : null,
    moments: [
      ...(failure && !diagram ? [failureMoment(failure)] : []),
      [winner, commonAcceptor?.accept.sentAt ?? proposedAt, choiceText],
      ...(commonAcceptor ? [[rival, commonAcceptor.reply.arrivesAt!, adoptionText] as const] : []),
    ],
  };
};

/** The messages of a proposer's first ballot in which a majority accepted this colour. Empty if there was none. */
function winningAccepts(proposer: NodeId, colour: string, acceptorCount: number, { messages }: GroupHistory<LabTypes>) {
  const accepts = messages.filter(
    (message) => message.from === proposer && bodyIfType(message, 'accept')?.colour === colour,
  );
  const ballotOf = (message: (typeof accepts)[number]) => bodyIfType(message, 'accept')?.ballot;
  const winningBallot = [...new Set(accepts.map(ballotOf))].find((ballot) => {
    const replies = messages.filter((reply) => bodyIfType(reply, 'accept-answer')?.accepted?.ballot === ballot);
    return 2 * new Set(replies.map(({ from }) => from)).size > acceptorCount;
  });
  return accepts.filter((message) => ballotOf(message) === winningBallot);
}

/** The reports in which a proposer counts one more failed ballot, the earliest first. */
const failuresOf = ({ reports }: GroupHistory<LabTypes>) =>
  reports.filter(({ id, reported: { failedBallots = 0 } }, i) => {
    const previousCount = reports.slice(0, i).findLast((report) => report.id === id)?.reported.failedBallots ?? 0;
    return failedBallots > previousCount;
  });

export const concept = ({ retry }: LabTypes['settings']): Concept => ({
  name: 'Paxos',
  definition:
    retry === 'at once'
      ? 'it lets a group choose one value, and never two, even if several are proposed'
      : 'a random wait ends the duel',
  linkTitle: 'Lamport, Paxos Made Simple, 2001',
  href: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
});

export const labels: ArrowLabels<LabTypes> = {
  prepare: ({ ballot }) => `prepare ${ballot}`,
  accept: ({ ballot, colour }) => `accept ${ballot}: ${colour}`,
  'prepare-answer': ({ promised, accepted }, { cause }) => {
    if (promised > (bodyIfType(cause, 'prepare')?.ballot ?? promised)) return `no, I promised ${promised}`;
    return accepted ? `yes, but I have ${accepted.colour}` : 'yes';
  },
  'accept-answer': ({ promised }, { cause }) =>
    promised > (bodyIfType(cause, 'accept')?.ballot ?? promised) ? `no, I promised ${promised}` : 'accepted',
};
