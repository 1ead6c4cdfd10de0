import type { ClassPlay } from '../../lesson/lab-kit/class-play.ts';
import { type Concept, markedRight } from '../../lesson/lab-kit/question.ts';
import { ideaSlide } from '../../lesson/lab-kit/telling.ts';
import type { Side } from '../../room/activity/class-round.ts';
import type { Panel, Slide, Thing } from '../../room/slides/slide.ts';
import { say, type Words } from '../../room/slides/words.ts';
import { analyseList, type ListFacts, type MergedThing, wonByClock, withFate, editsBehindWall } from './list-facts.ts';
import { eachThingSlides, lastWriteSlides, tellOneOfList } from './list-slides.ts';
import { TOGETHER, turnOf } from './list-steps.ts';
import { listOf, listsOf, madeUp, pillOf, SIDE_NAMES, SIDES, WAYS, gone } from './pictures.ts';

/** The lab ‘One list, two sides’. Both sides of a wall add to a list, and the same edits are merged in two ways. */

const SAVED_LAST = 'The later list';

const CONCEPT: Concept = {
  name: 'a CRDT',
  definition:
    'a ‘conflict-free replicated data type’. A fixed rule settles each clash, so copies that got the same edits, in any order, are the same. It needn’t keep every edit: both ways are CRDTs',
  usedIn: 'JupyterLab uses the CRDT library Yjs, so that several people can edit one notebook.',
  linkTitle: 'Shapiro et al., Conflict-free Replicated Data Types, 2011',
  href: 'https://doi.org/10.1007/978-3-642-24550-3_29',
  citation: 'Shapiro and others, 2011',
};

/** A few things from each of two lists that met. The `later` list has replaced the `earlier`. */
interface Meeting {
  readonly earlier: readonly Thing[];
  readonly later: readonly Thing[];
  readonly isImagined: boolean;
}

const SAMPLE_SIZE = 2;
const MADE_UP: Meeting = {
  earlier: madeUp('blue', 'tent', 'map'),
  later: madeUp('pink', 'rope', 'tea'),
  isImagined: true,
};

function meetingOf({ things, winner, rival }: ListFacts): Meeting {
  if (!winner || !rival) return MADE_UP;
  // Short words fit best.
  const sampleLike = (last: MergedThing) =>
    things
      .filter(
        (thing) =>
          thing === last ||
          (thing.side === last.side && thing.fate === last.fate && !thing.wasUnplugged && !last.wasUnplugged),
      )
      .sort((a, b) => a.text.length - b.text.length)
      .slice(0, SAMPLE_SIZE)
      .map((thing) => pillOf(thing, thing.side));
  return { earlier: sampleLike(rival), later: sampleLike(winner), isImagined: false };
}

function placesSlide({ earlier, later, isImagined }: Meeting): Slide {
  return {
    says: isImagined
      ? say`Your round didn’t show two sides’ lists competing. Here is a made-up case.`
      : say`Why the difference? Two whole lists want the same box, and the later time wins. Single things each get their own.`,
    panels: [
      {
        title: WAYS.whole,
        isImagined,
        picture: {
          kind: 'places',
          places: [
            [
              { things: gone(earlier), note: say`earlier time` },
              { things: [...later], note: say`later time` },
            ],
          ],
        },
        verdict: { says: say`Two lists compete: one is lost`, tone: 'bad' },
      },
      {
        title: WAYS.each,
        isImagined,
        picture: { kind: 'places', places: [...earlier, ...later].map((thing) => [{ things: [thing] }]) },
        verdict: { says: say`Nothing competes: all stay`, tone: 'good' },
      },
    ],
  };
}

const OTHER_SIDE = { blue: 'pink', pink: 'blue' } as const;
const listFrom = (side: Side): Thing => ({ text: say`has the ${[side]} list`, tone: side });

/** A rule that is no CRDT. Without one, nobody can see what the word rules out. */
const DIVERGENCE_SLIDE: Slide = {
  says: say`Why keep the list that was saved last, and not the one that arrives last? The order of arrival differs between nodes.`,
  panels: [
    {
      isImagined: true,
      title: say`the last to arrive wins`,
      picture: {
        kind: 'time',
        until: 10,
        lanes: SIDES.map((side) => ({
          actor: { id: side, sign: 'person', role: say`${SIDE_NAMES[side]} node` },
          spans: [
            { from: 0, to: 6, thing: listFrom(side) },
            { from: 6, to: 10, thing: listFrom(OTHER_SIDE[side]) },
          ],
        })),
        arrows: SIDES.map((side) => ({
          from: side,
          to: OTHER_SIDE[side],
          carries: { sign: 'letter', tone: side },
          at: 1,
          arrivesAt: 6,
        })),
      },
      verdict: { says: say`They have only swapped: the copies don’t agree`, tone: 'bad' },
    },
  ],
};

function convergenceSlide(facts: ListFacts): Slide {
  const { earlier, later, isImagined } = meetingOf(facts);
  const copies = (title: Words, things: readonly Thing[], { length }: readonly MergedThing[], says: Words): Panel => ({
    title,
    isImagined,
    picture: listsOf(
      [say`One node`, say`Any other`].map((holder) => ({
        ...listOf(holder, things),
        moreCount: isImagined ? 0 : length - things.length,
      })),
      'equal',
    ),
    verdict: { says },
  });
  return {
    says: say`If the same edits always give equal copies, that’s a ‘CRDT’. So both ways are CRDTs, even the one that lost things.`,
    panels: [
      copies(WAYS.whole, later, withFate(facts.things, 'kept'), say`Copies agree, but things are lost`),
      copies(WAYS.each, [...earlier, ...later], facts.things, say`Copies agree, and nothing is lost`),
    ],
  };
}

const SAMPLE: Thing[] = [{ text: say`tent` }, { text: say`map` }, { text: say`rope` }];

const TWO_WAYS_SLIDE: Slide = {
  says: say`To compare, your nodes will store the list in two ways. A value is like a box: a save replaces all that is in it.`,
  panels: [
    {
      title: WAYS.whole,
      picture: { kind: 'places', places: [[{ things: SAMPLE }]] },
      verdict: { says: say`To add, save the whole list again` },
    },
    {
      title: WAYS.each,
      picture: { kind: 'places', places: SAMPLE.map((thing) => [{ things: [thing] }]) },
      verdict: { says: say`To add, make a new box` },
    },
  ],
};

const SAME_THING_SLIDE: Slide = {
  says: say`Even a box for each thing can lose an edit, if both sides write to the same box, and it only keeps the later one.`,
  panels: [
    {
      isImagined: true,
      title: say`both sides rename ‘tent’`,
      picture: {
        kind: 'places',
        places: [
          [
            { things: gone(madeUp('blue', 'big tent')), note: say`Blue, at 10:01` },
            { things: madeUp('pink', 'small tent'), note: say`Pink, at 10:02` },
          ],
        ],
      },
      verdict: { says: say`All copies agree, but one edit is lost` },
    },
  ],
};

const NOTEBOOK: Panel = {
  isImagined: true,
  title: say`two of you add to a notebook in Yjs`,
  picture: listsOf(
    [say`Your laptop`, say`Your friend’s`].map((title, i) =>
      listOf(title, [...madeUp('blue', 'your line'), ...madeUp('pink', 'your friend’s line')], {
        note: say`got ${[SIDES[i]!]} first`,
      }),
    ),
    'equal',
  ),
};

const lab: ClassPlay<ListFacts> = {
  kind: 'class',
  question: {
    setup:
      'Every node has a copy of one packing list. Each addition saves the whole list. A wall splits the network, both sides add things, and then the wall falls.',
    question: 'If the last write wins, which things are left?',
    answers: ['All of them', 'The longer list', markedRight(SAVED_LAST), 'The last thing'],
  },
  briefing: [TWO_WAYS_SLIDE],
  concept: CONCEPT,
  explanation:
    'Neither side could hear the other, so each saved a list without the other’s things. If the whole list is one value, only one of them can stay. If each thing is a value of its own, additions don’t compete. Both ways are CRDTs: they promise equal copies, and not that every edit stays.',
  setUp: listsOf(
    [
      listOf(say`Blue list`, madeUp('blue', 'tent', 'map', 'torch'), { tone: 'blue', note: say`Saved at 10:01` }),
      listOf(say`Pink list`, madeUp('pink', 'rope', 'tea'), { tone: 'pink', note: say`Saved at 10:02` }),
    ],
    'wall',
  ),
  steps: [
    TOGETHER,
    turnOf('blue', {
      label: 'Split in two',
      says: say`A wall splits the network, and you start a new list. Blue side: add a thing.`,
    }),
    turnOf('pink', {
      label: 'The pink side’s turn',
      says: say`Pink side: add a thing. Your nodes have heard nothing of the blue things.`,
    }),
  ],
  comparedEdits: editsBehindWall,
  analyse: (round, seen, crdts) =>
    analyseList(round, seen, crdts, (winner, rival) => (wonByClock(winner, rival) ? null : SAVED_LAST)),
  tell: (facts, timeOf) => [
    ...lastWriteSlides(facts, timeOf),
    ...eachThingSlides(facts),
    placesSlide(meetingOf(facts)),
    DIVERGENCE_SLIDE,
    convergenceSlide(facts),
    SAME_THING_SLIDE,
    ideaSlide(CONCEPT, NOTEBOOK),
  ],
  tellOne: tellOneOfList,
};

export default lab;
