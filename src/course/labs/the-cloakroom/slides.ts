import {
  hasAllMembers,
  sumOf,
  youOrYourNode,
  type Concept,
  type Imagine,
  type PlayerGroup,
  type PlayerView,
} from '../../../lesson/lab-kit/lab.ts';
import { box, boxes } from '../../../lesson/lab-kit/board-pictures.ts';
import { ideaSlide } from '../../../lesson/lab-kit/telling.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import {
  type Actor,
  type Arrow,
  type Panel,
  type RingPicture,
  type Slide,
  type Thing,
  type Tone,
  MAX_RING_POINTS,
} from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import {
  coatsText,
  initialCoatCounts,
  totalMoved,
  leaverCoatCount,
  type Ring,
  ringOf,
  keeperOn,
  coatsOf,
  type CloakroomFacts,
} from './facts.ts';
import { type LabTypes, COATS_EACH, PLACES_EACH } from './hashing.ts';
import { GONE, coatWith, pileOf } from './pictures.ts';

/** With more places than this, only one has a name. */
const MAX_LABELLED_PLACES = 8;
/** A slide has no room for the ring of a larger group. */
const MAX_RING_PLAYERS = MAX_RING_POINTS / Math.max(COATS_EACH, PLACES_EACH);

/** So many coats have room on a slide with their remainders. */
const MAX_REMAINDERS = 8;

const inWords = (coats: readonly number[]): Words => [coatsText(coats.length)];

/** Marks one node's places and stretches, and some coats: by default, its own. */
function ringPanel(ring: Ring, marked: NodeId, tone: Tone, coats = coatsOf(ring, marked)): Panel {
  const { places } = ring;
  const hasLabel = (i: number) =>
    places.length <= MAX_LABELLED_PLACES || i === places.findIndex(({ id }) => id === marked);
  const picture: RingPicture = {
    kind: 'ring',
    places: places.map(({ id, at }, i) => ({
      at,
      tone: id === marked ? tone : undefined,
      label: hasLabel(i) ? { name: who(id), keyCount: coatsOf(ring, id).length } : undefined,
    })),
    keys: ring.coats.map((at) => ({ at, tone: coats.includes(at) ? tone : undefined })),
    ranges: places.flatMap(({ id, at }, i) => (id === marked ? { from: places.at(i - 1)!.at, to: at, tone } : [])),
  };
  return { picture, title: say`Inner dots are coats, and numbers count them` };
}

const withoutNode = (ring: Ring, leaver: NodeId): Ring => ({
  ...ring,
  places: ring.places.filter(({ id }) => id !== leaver),
});

const busiestOf = (players: PlayerGroup<LabTypes>) =>
  players.reduce((a, b) => ((b.reported.initialCount ?? 0) > (a.reported.initialCount ?? 0) ? b : a)).id;

function pilesPanel({ players }: CloakroomFacts): Panel {
  const [moved, leftBehind] = [totalMoved(players), leaverCoatCount(players) ?? 0];
  const lists = [
    pileOf(say`The leaver’s`, leftBehind, 'blue'),
    pileOf(say`Moved needlessly`, moved - leftBehind, 'bad'),
    pileOf(say`Stayed`, sumOf(initialCoatCounts(players)) - moved),
  ];
  return { picture: { kind: 'lists', lists } };
}

const movedSlide = (facts: CloakroomFacts, leaver: NodeId): Slide => ({
  says: say`${who(leaver)} went home. In this team, ${totalMoved(facts.players)} of ${sumOf(initialCoatCounts(facts.players))} coats changed hands.`,
  panels: [pilesPanel(facts)],
});

/** The same students with one place each on the clock. */
const imagineClock = ({ players: [{ group }] }: CloakroomFacts, imagine: Imagine<LabTypes>) =>
  group.length > MAX_RING_PLAYERS ? undefined : imagine({ group, settings: { rule: 'clock' } })?.groups[0];

const successorOf = (ring: Ring, leaver: NodeId) =>
  keeperOn(withoutNode(ring, leaver), ring.places.find(({ id }) => id === leaver)?.at ?? 0);

/** The same leaver under the rule of the next variant, before and after. */
function ringObjection(ring: Ring, leaver: NodeId): Slide[] {
  const successor = successorOf(ring, leaver);
  if (!successor) return [];
  const imagined = (panel: Panel, says: Words): Panel => ({
    ...panel,
    isImagined: true,
    title: say`another rule`,
    verdict: { says },
  });
  const coats = coatsOf(ring, leaver);
  return [
    {
      says: say`Must so many move? No. Give coats and people random places on a ring. The next person clockwise keeps a coat.`,
      panels: [
        imagined(
          ringPanel(ring, leaver, 'blue'),
          say`Small dots are coats. Beside a name is how many it keeps, such as ${who(leaver)}’s ${inWords(coats)}`,
        ),
      ],
    },
    {
      says: say`If ${who(leaver)} leaves now, only coats from its own stretch move, to the next person: ${who(successor)}.`,
      panels: [
        imagined(
          ringPanel(withoutNode(ring, leaver), successor, 'blue', coats),
          say`Moved: ${inWords(coats)}, and none of them needlessly`,
        ),
      ],
    },
  ];
}

/** What the new divisor made of the lowest numbers: of one that kept its remainder, and of some that didn't. */
function remaindersSlide(players: PlayerGroup<LabTypes>): Slide {
  const size = players[0].group.length;
  const tickets = players
    .flatMap(({ reported }) => reported.tickets ?? [])
    .filter(Number.isInteger)
    .sort((a, b) => a - b);
  const isKept = (ticket: number) => ticket % size === ticket % (size - 1);
  const thingsOf = (some: readonly number[], tone?: Tone): Thing[] =>
    some.map((ticket) => ({ text: say`coat ${ticket}: ${ticket % size} → ${ticket % (size - 1)}`, tone }));
  const changed = tickets.filter((ticket) => !isKept(ticket)).slice(0, Math.min(size, MAX_REMAINDERS) - 1);
  return {
    says: say`A number only keeps its remainder by luck, about one time in ${size}. So most coats moved. That’s called ‘rebalancing’.`,
    panels: [
      {
        title: say`Some of your coats, with their old and new remainders`,
        picture: boxes([
          box(say`Another remainder`, thingsOf(changed, 'bad')),
          box(say`The same remainder`, thingsOf(tickets.filter(isKept).slice(0, 1))),
        ]),
      },
    ],
  };
}

function remainderSlides(facts: CloakroomFacts, leaver: NodeId, imagine: Imagine<LabTypes>): Slide[] {
  if (!facts.needless) return [];
  const { from, to, ticket } = facts.needless;
  const { group } = facts.players[0];
  const keeperOf = (id: NodeId, ...holds: Thing[]): Actor => ({ id, role: say`remainder ${group.indexOf(id)}`, holds });
  const dividedBy = (size: number, row: Actor[], ...arrows: Arrow[]): Panel => ({
    picture: { kind: 'stage', rows: [row], arrows },
    verdict: { says: say`${ticket} ÷ ${size} leaves ${ticket % size}` },
  });
  const clock = imagineClock(facts, imagine);
  return [
    movedSlide(facts, leaver),
    {
      says: say`Why? Take one coat. While there were ${group.length} of you, its remainder sent it to ${who(from)}.`,
      panels: [dividedBy(group.length, [keeperOf(from, coatWith(ticket)), keeperOf(to), { id: leaver }])],
    },
    {
      says: say`With ${group.length - 1} of you, its remainder changed. So it had to move, although ${who(from)} was still there.`,
      panels: [
        dividedBy(group.length - 1, [keeperOf(from), keeperOf(to), { id: leaver, holds: [GONE] }], {
          from,
          to,
          carries: coatWith(ticket),
        }),
      ],
    },
    remaindersSlide(facts.players),
    ...(clock ? ringObjection(ringOf(clock), leaver) : []),
    ideaSlide(concept(facts.settings), pilesPanel(facts)),
  ];
}

function clockSlides(facts: CloakroomFacts, leaver: NodeId): Slide[] {
  const ring = ringOf(facts.players);
  const [after, coats, busiest] = [withoutNode(ring, leaver), coatsOf(ring, leaver), busiestOf(facts.players)];
  const successor = successorOf(ring, leaver);
  if (!successor) return [];
  const before = ringPanel(ring, leaver, 'blue');
  return [
    movedSlide(facts, leaver),
    {
      says: say`Each coat belongs to the next person clockwise: that’s consistent hashing. ${who(leaver)} had ${inWords(coats)}.`,
      panels: [before],
    },
    {
      says: say`${who(successor)} took over ${who(leaver)}’s stretch. For every other coat, the next person stayed the same.`,
      panels: [ringPanel(after, successor, 'blue', coats)],
    },
    {
      says: say`But is it fair? Not if the gaps differ: from the start, ${who(busiest)} had ${inWords(coatsOf(ring, busiest))}.`,
      panels: [ringPanel(ring, busiest, 'bad')],
    },
    ideaSlide(concept(facts.settings), before),
  ];
}

function virtualNodeSlides(facts: CloakroomFacts, leaver: NodeId, imagine: Imagine<LabTypes>): Slide[] {
  const [ring, busiest] = [ringOf(facts.players), busiestOf(facts.players)];
  const largest = ringPanel(ring, busiest, 'bad');
  const takers = new Set(coatsOf(ring, leaver).map((coat) => keeperOn(withoutNode(ring, leaver), coat)));
  const clock = imagineClock(facts, imagine);
  const comparison = clock && {
    says: say`One gap can be huge. With many places each, called virtual nodes, long and short gaps tend to even out.`,
    panels: [
      { ...largest, title: say`Many places each` },
      { ...ringPanel(ringOf(clock), busiestOf(clock), 'bad'), isImagined: true, title: say`one place each` },
    ],
  };
  return [
    {
      says: say`${who(busiest)} had ${inWords(coatsOf(ring, busiest))}, from all the orange stretches. Nobody in this team had more.`,
      panels: [largest],
    },
    ...(comparison ? [comparison] : []),
    {
      says: say`Don’t more coats move now? No, only ${who(leaver)}’s, who went home. They went to ${takers.size} of you.`,
      panels: [ringPanel(ring, leaver, 'blue')],
    },
    ideaSlide(concept(facts.settings), largest),
  ];
}

export function tell(facts: CloakroomFacts, imagine: Imagine<LabTypes>): Slide[] {
  const { players, leaver, settings } = facts;
  const [moved, leftBehind] = [totalMoved(players), leaverCoatCount(players) ?? 0];
  // A node may report any count.
  if (!leaver || leftBehind < 0 || moved < leftBehind || moved > sumOf(initialCoatCounts(players))) return [];
  if (settings.rule === 'remainder') return remainderSlides(facts, leaver, imagine);
  if (!hasAllMembers(players) || players.length > MAX_RING_PLAYERS) return [];
  return settings.rule === 'clock' ? clockSlides(facts, leaver) : virtualNodeSlides(facts, leaver, imagine);
}

export function tellOne(_facts: CloakroomFacts, self: PlayerView<LabTypes>): Words {
  const { initialCount = 0, coatCount = 0, movedCount = 0, hasLeft } = self.reported;
  const coats = [coatsText(initialCount)];
  if (hasLeft) return say`${[youOrYourNode(self, 'home')]} asked first, went home, and left ${coats} to the others.`;
  return say`Somebody else went home first. You had ${coats}, gave away ${movedCount}, and got ${coatCount - initialCount + movedCount}.`;
}

const KARGER = {
  linkTitle: 'Karger et al., Consistent Hashing and Random Trees, 1997',
  href: 'https://doi.org/10.1145/258533.258660',
};

export const concept = ({ rule }: LabTypes['settings']): Concept =>
  ({
    remainder: {
      name: 'rebalancing',
      definition:
        'when a server (a person) leaves, data (coats) must move. With remainders and many servers, nearly all data moves. On a ring, only the leaver’s does',
      usedIn: 'At Last.fm, adding or removing a server used to wipe the whole cache, in effect.',
      ...KARGER,
    },
    clock: {
      name: 'consistent hashing',
      definition:
        'each item belongs to the next node on a ring. So when a node joins or leaves, only the items of its own stretch move',
      usedIn: 'Cassandra divides its data among its servers like this.',
      ...KARGER,
    },
    'clock, 20 places each': {
      name: 'virtual nodes',
      definition:
        'if each node takes many random places on the ring, the shares are likely to be more even, and a leaver’s items go to many nodes',
      usedIn: 'Last.fm’s ketama gives each cache server 100 to 200 places.',
      ...KARGER,
    },
  })[rule];
