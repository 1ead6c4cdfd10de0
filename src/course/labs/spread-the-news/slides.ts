import { type Concept, type PlayerView, sumOf } from '../../../lesson/lab-kit/lab.ts';
import { ideaSlide, yourRound } from '../../../lesson/lab-kit/telling.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Actor, Panel, Slide, SpreadPicture, StagePicture } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { hasDiedOut, hasNews, type NewsFacts, type Hearer } from './facts.ts';
import { ANY_NEWS, informed, NEWS, treeOf } from './pictures.ts';
import { FANOUT, type LabTypes } from './push-pull.ts';

const MAX_ASKERS_SHOWN = 3;

const neverTold = (missed: NewsFacts['missed']): SpreadPicture['missed'] => ({
  label: say`Never told: ${missed.length}`,
  actors: missed.map(({ id }) => ({ id })),
});

/** The lab leaves one node off everybody's list, and says so. */
function whyMissed({ players, missed }: Pick<NewsFacts, 'players' | 'missed'>): Pick<Panel, 'title' | 'verdict'> {
  const leftOut = missed.find(({ secret }) => secret.isLeftOut);
  if (!leftOut) return {};
  const newcomer = say`${who(leftOut.id)} played a newcomer, on nobody’s list`;
  if (!hasDiedOut(players)) return { title: newcomer };
  const says =
    missed.length === 1
      ? say`In a large class, picks miss others, too`
      : say`The random picks didn’t reach ${missed.length - 1} more`;
  return { title: newcomer, verdict: { says } };
}

function spreadSlide({ players, hearers, missed }: NewsFacts): Slide {
  const reached = treeOf(hearers);
  if (missed.length === 0)
    return {
      says: say`This time, telling reached all ${players.length} nodes. That was luck.`,
      panels: [{ picture: { kind: 'spread', reached } }],
    };
  return {
    says: hasDiedOut(players)
      ? say`By telling alone, the news reached ${hearers.length} of ${players.length} nodes, and then it died out. Arrows show who told whom first.`
      : say`The news had reached ${hearers.length} of ${players.length} nodes when the round was ended.`,
    panels: [
      {
        ...whyMissed({ players, missed }),
        picture: { kind: 'spread', reached, missed: neverTold(missed) },
      },
    ],
  };
}

function oldNewsSlides({ hearers, missed }: NewsFacts): Slide[] {
  // A node that has had the news from another one can see that this one knows.
  const hasHeardFrom = (id: NodeId, teller: NodeId) =>
    hearers.some((hearer) => hearer.id === id && [hearer.toldBy, ...hearer.toldAgainBy].includes(teller));
  const unwittingTellerOf = ({ id, toldAgainBy }: Hearer) => toldAgainBy.find((teller) => !hasHeardFrom(teller, id));
  const example = hearers.find((hearer) => hearer.toldBy && unwittingTellerOf(hearer));
  const [first, second] = [example?.toldBy, example && unwittingTellerOf(example)];
  if (!example || !first || !second) return [];
  const repeatCount = sumOf(hearers.map(({ toldAgainBy }) => toldAgainBy.length));
  const messageCount = repeatCount + hearers.filter(({ toldBy }) => toldBy).length;
  const reached = treeOf(hearers, { withRepeats: true });
  const closeUp: StagePicture = {
    kind: 'stage',
    rows: [
      [
        { ...informed(first), role: say`tells first` },
        { ...informed(second), role: say`tells later` },
      ],
      [{ ...informed(example.id), thinks: say`I know already!` }],
    ],
    arrows: [first, second].map((from) => ({ from, to: example.id, carries: NEWS })),
  };
  return [
    {
      says: say`Why did it die out? A node only sees its own messages. ${who(second)} couldn’t see that ${who(example.id)} knew already.`,
      seenBy: second,
      panels: [{ picture: closeUp, verdict: { says: say`${who(second)}’s message was wasted`, tone: 'bad' } }],
    },
    {
      says: say`${repeatCount} of ${messageCount} messages went to a node that knew already. In the end nobody new heard it, so nobody passed it on.`,
      panels: [
        {
          picture: { kind: 'spread', reached, missed: neverTold(missed) },
          verdict: { says: say`The orange curves were wasted`, tone: 'bad' },
        },
      ],
    },
  ];
}

/** Null if nobody got the news by asking. */
function askingSlide({ players, missed }: NewsFacts): Slide | null {
  const pairs: (readonly [asker: NodeId, answerer: NodeId])[] = [];
  for (const { id, secret, reported } of missed) {
    const answerer = players.find((player) => player.id === reported.answeredBy && player.reported.heard)?.id;
    if (answerer && secret.neighbours.includes(answerer) && !pairs.flat().includes(answerer))
      pairs.push([id, answerer]);
  }
  const shown = pairs.slice(0, MAX_ASKERS_SHOWN);
  if (shown.length === 0) return null;
  const knowingCount = players.filter(hasNews).length;
  return {
    says: say`The cure: nodes also ask their neighbours for news. The more nodes know, the likelier a neighbour has it.`,
    panels: [
      {
        title: shown.length < missed.length ? say`Some of your questions and answers` : say`Your questions and answers`,
        picture: {
          kind: 'stage',
          rows: [
            shown.map(([, id]) => informed(id)),
            shown.map(([id]) => ({ ...informed(id), role: say`had been missed` })),
          ],
          arrows: shown.flatMap(([asker, answerer]) => [
            { from: asker, to: answerer, carries: ANY_NEWS },
            { from: answerer, to: asker, carries: NEWS },
          ]),
        },
        verdict: {
          says: say`After asking, ${knowingCount} of ${players.length} nodes had the news`,
          tone: knowingCount === players.length ? 'good' : undefined,
        },
      },
    ],
  };
}

/** The first node's own messages, without anything that followed from them. */
function oneSenderSlides({ players, hearers }: NewsFacts): Slide[] {
  const [source] = players[0].group;
  const early = hearers.filter(({ id, toldBy }) => id === source || toldBy === source);
  if (!source || early.length !== 1 + FANOUT || early.length === hearers.length) return [];
  const crashed: Actor = { id: source, state: 'crashed' };
  const reached = treeOf(early).map((node) => (node.actor.id === source ? { ...node, actor: crashed } : node));
  const actors = players.flatMap(({ id }) => (early.some((hearer) => hearer.id === id) ? [] : { id }));
  return [
    {
      says: say`Why not let ${who(source)} tell everybody? Because if that one node crashes early, nobody carries on.`,
      panels: [
        {
          isImagined: true,
          title: say`one sender, which crashes`,
          picture: { kind: 'spread', reached, missed: { label: say`Never told`, actors } },
          verdict: { says: say`All depends on one node`, tone: 'bad' },
        },
        {
          title: yourRound(say`${who(source)} only told two`),
          picture: { kind: 'spread', reached: treeOf(hearers) },
          verdict: { says: say`The others carried on`, tone: 'good' },
        },
      ],
    },
  ];
}

const server = (id: string, role: Words): Actor => ({ id, sign: 'server', role });
const SERVERS: Panel = {
  isImagined: true,
  title: say`the nodes are servers`,
  picture: {
    kind: 'stage',
    rows: [[server('a', say`Tells`), server('c', say`Asks`)], [server('b', say`Answers`)]],
    arrows: [
      { from: 'a', to: 'b', carries: NEWS },
      { from: 'c', to: 'b', carries: ANY_NEWS },
      { from: 'b', to: 'c', carries: NEWS },
    ],
  },
};

export function tell(facts: NewsFacts): Slide[] {
  const asking = askingSlide(facts);
  if (!asking) return [spreadSlide(facts)];
  return [
    spreadSlide(facts),
    ...oldNewsSlides(facts),
    asking,
    ...oneSenderSlides(facts),
    ideaSlide(concept(), SERVERS),
  ];
}

export function tellOne({ hearers }: NewsFacts, { id, secret, reported }: PlayerView<LabTypes>): Words {
  if (secret.isLeftOut && !reported.heard)
    return say`You played a newcomer: the lab had left you off everybody’s list.`;
  if (!reported.heard)
    return reported.answeredBy ? say`Your node only got the news by asking.` : say`The news didn’t reach you.`;
  const [first, second] = hearers.filter(({ toldBy }) => toldBy === id);
  if (first && second) return say`${who(first.id)} and ${who(second.id)} first heard it from your node.`;
  return first
    ? say`${who(first.id)} first heard it from your node.`
    : say`Your node wasn’t the first to tell anybody.`;
}

export const concept = (): Concept => ({
  name: 'gossip',
  definition:
    'if each node tells a few others, and keeps asking random neighbours, news in the end reaches all that stay connected to a node that has it',
  usedIn: 'In the database Cassandra, this is how servers learn that a new one has joined.',
  linkTitle: 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance, 1987',
  href: 'https://doi.org/10.1145/41840.41841',
  citation: 'Demers and others, 1987',
});
