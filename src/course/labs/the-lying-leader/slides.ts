import { box, boxes } from '../../../lesson/lab-kit/board-pictures.ts';
import { type Concept, type PlayerView, youOrYourNode } from '../../../lesson/lab-kit/lab.ts';
import { ideaSlide } from '../../../lesson/lab-kit/telling.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Actor, Panel, Slide, StagePicture } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { type GroupFacts, onMenu, type PbftFacts, type Vote } from './facts.ts';
import { honestReplicas, listOf } from './lists.ts';
import { GROUP_SIZE, type LabTypes, LIARS_DISH, type Lie } from './messages.ts';
import { dishThing, SIGNED_VOTES, voteThing } from './pictures.ts';

const QUORUM = GROUP_SIZE - 1;

const liarOf = ({ players }: GroupFacts): Actor => ({ id: players[0].id, leads: true, lies: true });

/** One sender above those whom it tells. */
const fanOf = (sender: Actor, votes: readonly Vote[]): StagePicture => ({
  kind: 'stage',
  rows: [[sender], votes.map(({ to }) => ({ id: to }))],
  arrows: votes.map((vote) => ({ from: vote.from, to: vote.to, carries: voteThing(vote) })),
});

/** Those who heard the lie come first, so that they keep their places on all slides. */
const sortedStories = ({ stories }: GroupFacts) =>
  stories.toSorted((a, b) => Number(b.dish === LIARS_DISH) - Number(a.dish === LIARS_DISH));

const othersOf = (group: GroupFacts): string[] =>
  group.stories.length > 0
    ? sortedStories(group).map(({ to }) => to)
    : honestReplicas(group.players).map(({ id }) => id);

/** The liar stands between two who vote for its dish, and one who votes for the true one. */
function votesPicture(group: GroupFacts, trueVoteCount: number): StagePicture {
  const [first = '', second = '', confidant = ''] = othersOf(group);
  const trueDish = sortedStories(group).at(-1)?.dish ?? 'soup';
  const row: Actor[] = [
    { id: first, tone: 'pink' },
    { id: second, tone: 'pink', thinks: trueVoteCount === QUORUM ? say`I only vote once!` : undefined },
    { ...liarOf(group), role: say`votes twice` },
    { id: confidant, tone: 'blue' },
  ];
  const ids = row.map(({ id }) => id);
  const hulls: StagePicture['hulls'] = [
    { around: ids.slice(0, QUORUM), label: say`${[LIARS_DISH]}: ${QUORUM} votes`, tone: 'pink' },
    { around: ids.slice(-trueVoteCount), label: say`${[trueDish]}: ${trueVoteCount} votes`, tone: 'blue' },
  ];
  return { kind: 'stage', rows: [row], arrows: [], hulls };
}

const votesPanel = (group: GroupFacts): Panel => ({
  picture: votesPicture(group, QUORUM - 1),
  verdict: { says: say`Only ${[LIARS_DISH]} got three votes` },
});

/** No simulator can play this, because it can't happen. */
const overlapPanel = (group: GroupFacts): Panel => ({
  isImagined: true,
  title: say`two dishes each had three votes`,
  picture: votesPicture(group, QUORUM),
  verdict: { says: say`That would take a second liar`, tone: 'bad' },
});

const overlapSlide = (group: GroupFacts): Slide => ({
  says: say`Could a lying, ‘Byzantine’ leader get three votes for each dish? No: honest members only vote once.`,
  panels: [overlapPanel(group)],
});

const SAME_LISTS: Panel['verdict'] = { says: say`The liar couldn’t make the lists differ`, tone: 'good' };

const replacedLiarOf = (group: GroupFacts): Actor => ({ ...liarOf(group), leads: false, role: say`replaced` });

function endingPanel(group: GroupFacts, dish: string): Panel {
  const { newLeader } = group;
  const others = othersOf(group).map((id): Actor => ({ id, leads: id === newLeader, holds: [dishThing(dish)] }));
  const liar = newLeader ? replacedLiarOf(group) : liarOf(group);
  return {
    picture: { kind: 'stage', rows: [[liar], others], arrows: [] },
    verdict: SAME_LISTS,
  };
}

/** The new leader shows the others the signed votes for the dish, so even the one who heard another takes it. */
function handOverPicture(group: GroupFacts, newLeader: string, dish: string): StagePicture {
  const member = (id: string): Actor => ({ id, leads: id === newLeader, holds: [dishThing(dish)] });
  const followers = othersOf(group).filter((id) => id !== newLeader);
  return {
    kind: 'stage',
    rows: [[replacedLiarOf(group), member(newLeader)], followers.map(member)],
    arrows: followers.map((to) => ({ from: newLeader, to, carries: SIGNED_VOTES })),
  };
}

/** What a member has counted: its own vote, those that reached it, and the leader's proposal, which is also a vote. */
function countOf(group: GroupFacts, story: Vote): Pick<Vote, 'from' | 'dish'>[] {
  const voteBy = (id: NodeId) =>
    group.secondVotes.find(({ phase, from, to }) => phase === 'prepare' && from === id && to === story.to);
  const honestVotes = sortedStories(group).flatMap(({ to, dish }) =>
    to === story.to ? { from: to, dish } : (voteBy(to) ?? []),
  );
  return [story, ...honestVotes];
}

/** Only two members see a quorum of prepares. So there is no quorum of commits, and all time out. */
function stuckSlide(group: GroupFacts): Slide {
  const stories = sortedStories(group);
  const { from: liar, to: confidant, dish: trueDish } = stories.at(-1)!;
  const lists = stories.map((story) => ({
    ...box(
      say`${who(story.to)} counted`,
      countOf(group, story).map(({ from, dish }) => ({ ...dishThing(dish), text: say`${who(from)}: ${[dish]}` })),
      story.to === confidant ? say`A tie` : say`Three for ${[LIARS_DISH]}`,
    ),
    tone: story.to === confidant ? undefined : ('pink' as const),
  }));
  return {
    says: say`But a liar can still hold things up. ${who(liar)} had only sent ${who(confidant)} its vote for ${[trueDish]}, so ${who(confidant)} saw a tie.`,
    panels: [
      {
        title: say`Three must confirm that they saw a dish win, so that a new leader will hear of it`,
        picture: boxes(lists),
        verdict: { says: say`Only two confirmed it, and the liar didn’t. So all had to wait`, tone: 'bad' },
      },
    ],
  };
}

function twoStoriesSlides(group: GroupFacts): Slide[] {
  const { players, newLeader, secondDish, stories } = group;
  if (stories.length === 0 || !newLeader || secondDish !== LIARS_DISH) return [];
  const hasAnybodyMissedAVote = stories.some((story) => countOf(group, story).length < GROUP_SIZE);
  if (hasAnybodyMissedAVote) return [];
  const liar = who(players[0].id);
  return [
    {
      says: say`Which dish is next? ${liar}, the leader, told two stories. A member that breaks the rules is called ‘Byzantine’.`,
      panels: [{ picture: fanOf(liarOf(group), sortedStories(group)) }],
    },
    {
      says: say`So the others compared. Each voted for what it had heard, and told everybody. The leader’s word is a vote, too.`,
      panels: [votesPanel(group)],
    },
    overlapSlide(group),
    stuckSlide(group),
    {
      says: say`If members wait too long, they replace the leader. ${who(newLeader)} showed everybody the three votes for ${[secondDish]}.`,
      panels: [
        {
          title: say`Votes are signed, so all could check that ${liar} had voted for ${[secondDish]}`,
          picture: handOverPicture(group, newLeader, secondDish),
          verdict: SAME_LISTS,
        },
      ],
    },
  ];
}

const OTHER_LIES: { readonly [lie in Lie]: readonly [deed: Words, reaction: Words] } = {
  nothing: [say`passed no order on`, say`It’s overdue`],
  'two stories': [say`told two stories`, say`No agreement yet`],
  'old news': [say`repeated old messages`, say`I’ve counted that`],
  'all too late': [say`said everything late`, say`It’s overdue`],
  nonsense: [say`sent orders that nobody had signed`, say`That’s forged`],
};

function otherLieSlides(group: GroupFacts): Slide[] {
  const { players, lie = 'nothing', newLeader, secondDish } = group;
  if (!secondDish || (!newLeader && lie !== 'old news')) return [];
  const [deed, thinks] = OTHER_LIES[lie];
  const others = othersOf(group).map((id, i): Actor => ({ id, thinks: i === 0 ? thinks : undefined }));
  return [
    {
      says: say`${who(players[0].id)}, the leader, ${deed}. Whoever breaks the rules is ‘Byzantine’.`,
      panels: [{ picture: { kind: 'stage', rows: [[liarOf(group)], others], arrows: [] } }],
    },
    {
      says: newLeader
        ? say`After a timeout, ${who(newLeader)} took over. Three votes are enough, so they didn’t need the liar.`
        : say`Each member’s vote only counts once, so repeats changed nothing.`,
      panels: [endingPanel(group, secondDish)],
    },
    overlapSlide(group),
  ];
}

function costSlides(group: GroupFacts): Slide[] {
  const {
    players: [leader, member],
    honestVotes,
  } = group;
  const inPhase = (wanted: Vote['phase']) => honestVotes.filter(({ phase }) => phase === wanted);
  const [proposals, prepares, commits] = [inPhase('propose'), inPhase('prepare'), inPhase('commit')];
  const othersCount = GROUP_SIZE - 1;
  if (
    proposals.length !== othersCount ||
    prepares.length !== othersCount ** 2 ||
    commits.length !== GROUP_SIZE * othersCount
  )
    return [];
  const panelOf = (sender: Actor, votes: readonly Vote[], says: Words): Panel => ({
    picture: fanOf(
      sender,
      votes.filter(({ from }) => from === sender.id),
    ),
    verdict: { says },
  });
  return [
    {
      says: say`First, the leader told the other three which dish is next.`,
      panels: [panelOf({ id: leader.id, leads: true }, proposals, say`${proposals.length} messages`)],
    },
    {
      says: say`It might have told two stories. So each of the three, like ${who(member.id)}, sent all others a vote for what it had heard.`,
      panels: [panelOf({ id: member.id }, prepares, say`${proposals.length} + ${prepares.length} messages`)],
    },
    overlapSlide(group),
    {
      says: say`Then all four confirmed that they had seen three votes. Once three have, no later leader can overlook the dish.`,
      panels: [
        panelOf(
          { id: member.id },
          commits,
          say`${proposals.length} + ${prepares.length} + ${commits.length} = ${honestVotes.length} messages`,
        ),
      ],
    },
  ];
}

export function tell({ groups, settings }: PbftFacts): Slide[] {
  const tellers = {
    'is honest': [costSlides],
    'tells two stories': [twoStoriesSlides],
    lies: [twoStoriesSlides, otherLieSlides],
  }[settings.leader];
  for (const group of groups) {
    const slides = tellers.map((teller) => teller(group)).find(({ length }) => length > 0);
    if (slides)
      return [...slides, ideaSlide(concept(), group.stories.length > 0 ? votesPanel(group) : overlapPanel(group))];
  }
  return [];
}

export function tellOne(_facts: PbftFacts, self: PlayerView<LabTypes>): Words | null {
  const { confidant, lie } = self.reported;
  if (confidant) return say`Your node only told ${who(confidant)} the true orders.`;
  if (lie) return say`${[youOrYourNode(self, 'lie')]} chose the lie ‘${[lie]}’.`;
  const own = listOf(self).find(({ customer }) => customer === self.id);
  return own ? say`${[youOrYourNode(self, 'order')]} ordered ${[onMenu(own.dish)]}, and it’s on your list.` : null;
}

export const concept = (): Concept => ({
  name: 'Byzantine fault tolerance',
  definition:
    'honest members never decide differently if fewer than a third lie (here: one of four), and more than two thirds (three) must vote for a dish, and then confirm it',
  usedIn: 'Blockchains that run Tendermint vote on each block in two such rounds.',
  linkTitle: 'Castro and Liskov, Practical Byzantine Fault Tolerance, 1999',
  href: 'https://pmg.csail.mit.edu/papers/osdi99.pdf',
  citation: 'PBFT: Castro and Liskov, 1999',
});
