import type { NodeId } from '../../../node/vocabulary.ts';
import { anyOf, between, oneOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { always, sometimes } from '../../../lesson/lab-kit/property.ts';
import { paxos, PROPOSERS, type LabTypes } from './paxos.ts';
import { concept, story, labels } from './story.ts';

/** Slow enough for a class to follow, and for two ballots to get in each other's way. */
const SLOW_LINK = { latencyMs: 400, jitterMs: 400 };

const DELAYED_MS = 3_000;

/** How long an acceptor is down. */
const CRASHED_MS = 2_000;

const chosen = (all: Group<LabTypes>) => new Set(all.flatMap(({ reported }) => reported.colour ?? []));
/** How many ballots have failed, of both proposers together. */
const burned = (all: Group<LabTypes>) => all.reduce((sum, { reported }) => sum + (reported.burned ?? 0), 0);
const ballots = (count: number) => `${count || 'No'} ${count === 1 ? 'ballot' : 'ballots'}`;

export default {
  name: 'the-duel',
  title: 'The duel',
  protocol: paxos,
  settings: {
    retry: oneOf('A refused proposer tries again', ['at once', 'after a while'], 'at once'),
    loss: oneOf('Lost messages', [0, 0.1, 0.3], 0),
    saboteurs: oneOf('Saboteurs', [0, 1, 3], 0),
  },
  variants: {
    'A refused proposer waits for a random time': { retry: 'after a while' },
    'Three saboteurs delay any node they like': { retry: 'after a while', saboteurs: 3 },
    '30% of messages get lost': { retry: 'after a while', loss: 0.3 },
  },
  question: ({ retry, loss, saboteurs }, size) => {
    const setup =
      'Two of you want different colours. A colour is chosen once a majority accepts it. Before you propose, you must ask a majority what they have accepted. If you hear of a colour, you must propose that one. Once a node has answered you, it refuses earlier askers.';
    if (retry === 'at once') return { setup, question: 'Can two colours be chosen?', answers: ['Yes', right('No')] };
    const also = [
      'A refused proposer waits for a random time before it tries again.',
      ...(loss > 0 ? [`${100 * loss}% of messages get lost.`] : []),
      ...(saboteurs > 0 ? [`${saboteurs} of you delay any node they like.`] : []),
    ];
    const truth = size > PROPOSERS + saboteurs ? '1' : '0';
    return {
      setup: [setup, ...also].join(' '),
      question: 'How many colours are chosen in the end?',
      answers: ['0', '1', '2'].map((answer) => (answer === truth ? right(answer) : answer)),
    };
  },
  reservedRoles: PROPOSERS,
  links: (all, { loss, saboteurs }) => {
    const delayed = all.flatMap(({ reported }) => reported.delays ?? []);
    const linksBetween = (a: NodeId, b: NodeId) => {
      const isDelayed = delayed.includes(a) || delayed.includes(b);
      return between(a, b, { ...SLOW_LINK, loss, ...(isDelayed && { latencyMs: DELAYED_MS }) });
    };
    const proposers = all.filter(({ place }) => place < PROPOSERS);
    const acceptors = all.filter(({ place }) => place >= PROPOSERS + saboteurs);
    return proposers.flatMap((one) => acceptors.flatMap(({ id }) => linksBetween(one.id, id)));
  },
  choices: {
    colour: { label: (colour) => `Propose ${colour}`, classmate: anyOf },
    delay: { label: (id, nameOf) => `Delay ${nameOf(id)}`, classmate: anyOf },
  },
  script: ({ saboteurs }) => [
    {
      label: 'Two propose a colour. Acceptors crash and restart with their disks',
      does: (room, all) => {
        for (const { id, place } of all)
          if (place >= PROPOSERS + saboteurs) room.crash(id, CRASHED_MS, { keepDisk: true, onceAnswered: 'accept' });
      },
      until: (all) => all.every(({ place, reported }) => place >= PROPOSERS || reported.colour || reported.gaveUp),
    },
  ],
  live: (all) => [totalReported(all, 'burned'), 'failed ballots'],
  role: ({ place, reported }, { saboteurs }, nameOf) => {
    if (place >= PROPOSERS + saboteurs)
      return {
        title: 'An acceptor',
        text: 'You accept a colour, unless you have promised somebody a higher ballot.',
      };
    if (place >= PROPOSERS)
      return {
        title: 'A saboteur',
        text: `Keep them from agreeing. ${reported.delays === undefined ? 'Which node do you delay?' : `You are delaying ${nameOf(reported.delays)}.`}`,
      };
    return {
      title: 'A proposer',
      text:
        reported.colour === undefined
          ? `You want your colour to be chosen. ${ballots(reported.burned ?? 0)} failed.`
          : `You agreed on ${reported.colour}.`,
    };
  },
  badge: ({ colour }) => colour ?? null,
  hasResult: (all) => chosen(all).size > 0,
  result: ([all]) => {
    const colours = [...chosen(all)];
    if (colours.length === 0)
      return burned(all) > 1
        ? `Two of you proposed a colour, and outbid each other ${burned(all)} times. None was chosen.`
        : 'No colour was chosen in time.';
    return `Two of you proposed a colour, and ${colours.length === 1 ? 'only one was' : 'both were'} chosen: ${colours.join(' and ')}.`;
  },
  outcome: ([all], { retry }) => (retry === 'at once' ? (chosen(all).size > 1 ? 'Yes' : 'No') : `${chosen(all).size}`),
  story,
  leavesOut: ([all]) =>
    chosen(all).size === 0 ? `The picture shows 3 of the ${burned(all)} times that one outbid the other.` : null,
  labels,
  concept,
  personalResult: ({ place, reported, downAt }) => {
    if (place < PROPOSERS)
      return `${ballots(reported.burned ?? 0)} of yours failed. ${reported.colour ? `Then you agreed on ${reported.colour}` : reported.gaveUp ? 'You ran out of time' : 'You were still trying when the round ended'}.`;
    if (reported.delays) return 'You delayed messages. That can prevent agreement, but it can’t cause two colours.';
    return downAt === null ? null : 'You crashed, but your disk kept what you had promised and accepted.';
  },
  properties: ({ retry, loss, saboteurs }) => [
    always('At most one colour is chosen', (all) => chosen(all).size <= 1),
    sometimes('A colour is chosen', (all) => chosen(all).size > 0, {
      isRequired: retry === 'after a while' && loss === 0 && saboteurs === 0,
    }),
  ],
  measures: {
    two: {
      label: 'Classes that chose two colours',
      theory: () => 0,

      share: (all) => chosen(all).size > 1,
    },
    none: { label: 'Classes that chose none', share: (all) => chosen(all).size === 0 },
    burned: { label: 'Failed ballots', mean: burned },
  },
  explanation:
    'A later proposer must adopt any colour that may already be chosen, so there are never two. But they can outbid each other for ever, and choose none.',
} satisfies Lab<LabTypes>;
