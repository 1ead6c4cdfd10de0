import type { NodeId } from '../../../node/vocabulary.ts';
import {
  type Concept,
  type Past,
  type Story,
  type StoryBuilder,
  type Labels,
  bodyOf,
} from '../../../lesson/lab-kit/lab.ts';
import { WITH_VERDICT } from '../../../room/lesson/diagram.ts';
import { type LabTypes, PROPOSERS } from './paxos.ts';
import { majoritiesDiagram } from './diagram.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';

/** A failed ballot, the colour that was accepted, and the acceptor that told the other proposer about it. */
export const story: StoryBuilder<LabTypes> = (all, past, settings): Story<LabTypes> | string => {
  const [one, two] = all;
  const { messages, nameOf } = past;
  const rival = (id: NodeId) => (id === one.id ? two.id : one.id);
  const who = (id: NodeId, acceptors: readonly NodeId[]) =>
    [
      [id, 'a proposer'],
      ...acceptors.map((each) => [each, 'an acceptor'] as const),
      [rival(id), 'a proposer'],
    ] as const;
  const failures = failuresOf(past);
  const failureMoment = ({ id, at }: (typeof failures)[number]) =>
    [
      id,
      at,
      `${nameOf(id)} was refused: the others had promised to wait for ${nameOf(rival(id))}, whose number was higher.`,
    ] as const;

  // The proposer that asked first to accept the colour had the lower ballot.
  const [first] = [one, two]
    .flatMap(({ id, reported, at }) => {
      const own = messages.filter(({ from, sentAt }) => from === id && sentAt < (at.colour ?? -Infinity));
      const prepared = own.findLast(({ type }) => type === 'prepare')?.sentAt ?? 0;
      const accepts = own.filter(({ type, sentAt }) => type === 'accept' && sentAt > prepared);
      return reported.colour && accepts[0] ? [{ id, accepts, since: accepts[0].sentAt, colour: reported.colour }] : [];
    })
    .sort((a, b) => a.since - b.since);
  if (!first) {
    const [a] = failures;
    const b = failures.find(({ id }) => id !== a?.id);
    const c = failures.find(({ at }) => b && at > b.at);
    if (!a || !b || !c) return 'Too few replies arrived to choose a colour. Play it again, or in a larger class.';
    const refusals = [a, b, c].flatMap(({ cause }) => cause ?? []);
    const again = `${nameOf(a.id)} tried again with an even higher number, so ${nameOf(b.id)} was refused.`;
    return {
      who: who(one.id, [...new Set(refusals.map(({ from }) => from))]),
      messages: refusals.flatMap((refusal) => [refusal.cause ?? [], refusal].flat()),
      moments: [
        failureMoment(a),
        [b.id, b.at, again],
        [c.id, c.at, 'So it went on until time was up. Two colours can never win, but nor does one have to.'],
      ],
    };
  }
  const { colour } = first;
  const acceptors = one.group.slice(PROPOSERS + settings.saboteurs);
  const owner = [one, two].find(({ reported }) => reported.wants === colour)?.id;
  // A ballot can win although its proposer is refused. Then the rival, who has adopted its colour, finishes first.
  const unnoticed =
    owner !== undefined && owner !== first.id ? winningAccepts(owner, colour, acceptors.length, past) : [];
  const accepts = unnoticed[0] && unnoticed[0].sentAt < first.since ? unnoticed : first.accepts;
  const { from: id, sentAt: since } = accepts[0]!;
  const other = rival(id);
  const lastTry = failures.findLast((one) => one.id === other)?.at ?? 0;
  // Any two majorities have an acceptor in common. It accepted the colour before
  // it heard of the higher ballot.
  const [commonAcceptor] = accepts.flatMap((accept) => {
    const heard = messages.filter(
      ({ type, from, to, sentAt, arrivesAt }) =>
        type === 'prepare' && from === other && to === accept.to && sentAt >= lastTry && arrivesAt !== null,
    );
    const reply = messages.find(
      ({ type, from, to, sentAt, arrivesAt }) =>
        type === 'prepare-answer' &&
        from === accept.to &&
        to === other &&
        sentAt >= accept.arrivesAt! &&
        arrivesAt !== null,
    );
    const isInBothMajorities =
      accept.arrivesAt !== null && heard.every(({ arrivesAt }) => arrivesAt! > accept.arrivesAt!);
    return reply && isInBothMajorities ? [{ accept, reply }] : [];
  });
  const acceptor = (commonAcceptor?.accept ?? accepts[0]!).to;
  const failure =
    failures.findLast(({ at }) => at < since) ??
    failures.find(({ at }) => commonAcceptor && at < commonAcceptor.reply.arrivesAt!);
  const wishOf = (proposer: NodeId) =>
    shortened(all.find((each) => each.id === proposer)?.reported.wants ?? 'another colour');
  const hasAdopted = owner === other;
  const hasHeardOfOther = messages.some((reply) => {
    const heard = bodyOf(reply, 'prepare-answer')?.accepted?.colour ?? colour;
    return reply.to === id && heard !== colour && (reply.arrivesAt ?? Infinity) <= since;
  });
  const chose = hasAdopted
    ? `${nameOf(id)} wants ${wishOf(id)}, but hears that some have accepted ${colour}. It must propose ${colour}, and a majority accepts.`
    : `${nameOf(id)} asks a majority first, ${hasHeardOfOther ? 'and then' : 'hears of no other colour, and'} proposes ${colour}. A majority accepts, so ${colour} is chosen.`;
  const learnt = hasAdopted
    ? `${nameOf(other)} must first ask a majority, too. It hears of ${colour}, so it can’t propose anything else.`
    : `${nameOf(other)} wants ${wishOf(other)}, but must ask a majority, too. It hears of ${colour}, so it must propose ${colour} instead.`;
  const diagram = majoritiesDiagram(acceptors, accepts, other, past, commonAcceptor ? 1 : WITH_VERDICT);
  return {
    who: who(id, [acceptor]),
    messages: commonAcceptor
      ? [commonAcceptor.accept, commonAcceptor.reply.cause ?? [], commonAcceptor.reply].flat()
      : accepts.slice(0, 1),
    diagram,
    shows: (_id, reported) =>
      reported.colour ? `agreed on ${reported.colour}` : reported.has ? `accepted ${reported.has}` : null,
    moments: [
      ...(failure && !diagram ? [failureMoment(failure)] : []),
      [id, commonAcceptor?.accept.sentAt ?? since, chose],
      ...(commonAcceptor ? [[other, commonAcceptor.reply.arrivesAt!, learnt] as const] : []),
    ],
  };
};

/** The messages of a proposer's first ballot in which a majority accepted this colour. Empty if there was none. */
function winningAccepts(proposer: NodeId, colour: string, acceptors: number, { messages }: Past<LabTypes>) {
  const own = messages.filter((message) => message.from === proposer && bodyOf(message, 'accept')?.colour === colour);
  const ballotOf = (message: (typeof own)[number]) => bodyOf(message, 'accept')?.ballot;
  const won = [...new Set(own.map(ballotOf))].find((ballot) => {
    const replies = messages.filter((reply) => bodyOf(reply, 'accept-answer')?.accepted?.ballot === ballot);
    return 2 * new Set(replies.map(({ from }) => from)).size > acceptors;
  });
  return own.filter((message) => ballotOf(message) === won);
}

/** When a proposer was refused, the earliest first. */
const failuresOf = ({ reports }: Past<LabTypes>) =>
  reports.filter(({ id, reported: { burned = 0 } }, i) => {
    const before = reports.slice(0, i).findLast((one) => one.id === id)?.reported.burned ?? 0;
    return burned > before;
  });

export const concept = ({ retry }: LabTypes['settings']): Concept => ({
  name: 'Paxos',
  more:
    retry === 'at once'
      ? 'it lets a group choose one value, and never two, even if several are proposed'
      : 'a random wait ends the duel',
  read: 'Lamport, Paxos Made Simple, 2001',
  href: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
});

export const labels: Labels<LabTypes> = {
  prepare: ({ ballot }) => `prepare ${ballot}`,
  accept: ({ ballot, colour }) => `accept ${ballot}: ${colour}`,
  'prepare-answer': ({ promised, accepted }, { cause }) => {
    if (promised > (bodyOf(cause, 'prepare')?.ballot ?? promised)) return `no, I promised ${promised}`;
    return accepted ? `yes, but I have ${accepted.colour}` : 'yes';
  },
  'accept-answer': ({ promised }, { cause }) =>
    promised > (bodyOf(cause, 'accept')?.ballot ?? promised) ? `no, I promised ${promised}` : 'accepted',
};
