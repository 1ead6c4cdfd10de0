import type { ClassPlay, TimeFormat } from '../../lesson/lab-kit/class-play.ts';
import { type Concept, markedRight } from '../../lesson/lab-kit/question.ts';
import { ideaSlide } from '../../lesson/lab-kit/telling.ts';
import type { Slide, Thing } from '../../room/slides/slide.ts';
import { say } from '../../room/slides/words.ts';
import { term } from '../glossary.ts';
import { ORDER_SLIDE, SURPRISES_SLIDE, TOMBSTONE_PANEL } from './crdt-slides.ts';
import { analyseList, type ListFacts, type MergedThing, wonByClock, editsBehindWall } from './list-facts.ts';
import { costSlide, tellOneOfList } from './list-slides.ts';
import { turnOf } from './list-steps.ts';
import { listOf, listsOf, madeUp, pillOf, gone } from './pictures.ts';

/** The lab ‘One list, two sides’. Both sides of a partition add to a list, and three engines merge the same edits. */

const SAVED_LAST = 'The later list';

const CONCEPT: Concept = {
  ...term('CRDT'),
  usedIn: 'JupyterLab uses the CRDT library Yjs, so that several people can edit one notebook.',
  linkTitle: 'Shapiro et al., Conflict-free Replicated Data Types, 2011',
  href: 'https://doi.org/10.1007/978-3-642-24550-3_29',
  citation: 'Shapiro and others, 2011',
};

/** A few things from one side's list, and the time at which that was saved. */
interface Sample {
  readonly things: readonly Thing[];
  readonly stamp: string;
}

/** Two lists that met. The `later` has replaced the `earlier`. */
interface Meeting {
  readonly earlier: Sample;
  readonly later: Sample;
  readonly isImagined: boolean;
}

const SAMPLE_SIZE = 2;
const MADE_UP: Meeting = {
  earlier: { things: madeUp('blue', 'tent', 'map'), stamp: '10:01' },
  later: { things: madeUp('pink', 'rope', 'tea'), stamp: '10:02' },
  isImagined: true,
};

function meetingOf({ things, winner, rival }: ListFacts, timeOf: TimeFormat): Meeting {
  if (!winner || !rival) return MADE_UP;
  const isClose = winner.wallClockMs - rival.wallClockMs < 1_000;
  const sampleLike = (last: MergedThing): Sample => ({
    stamp: timeOf(last.wallClockMs, isClose),
    // Short words fit best.
    things: things
      .filter(
        (thing) =>
          thing === last ||
          (thing.side === last.side && thing.fate === last.fate && !thing.wasUnplugged && !last.wasUnplugged),
      )
      .sort((a, b) => a.text.length - b.text.length)
      .slice(0, SAMPLE_SIZE)
      .map((thing) => pillOf(thing, thing.side)),
  });
  return { earlier: sampleLike(rival), later: sampleLike(winner), isImagined: false };
}

function registerSlide({ earlier, later, isImagined }: Meeting): Slide {
  return {
    says: say`Last write wins converges too, but it keeps the whole list as one value. Of two concurrent writes, it drops one.`,
    panels: [
      {
        title: isImagined ? say`both sides write` : undefined,
        isImagined,
        picture: {
          kind: 'places',
          places: [
            [
              { things: gone(earlier.things), note: [earlier.stamp] },
              { things: [...later.things], note: [later.stamp] },
            ],
          ],
        },
        verdict: { says: say`Last write wins: one value in all`, tone: 'bad' },
      },
      {
        title: isImagined ? say`both sides write` : undefined,
        isImagined,
        picture: { kind: 'places', places: [...earlier.things, ...later.things].map((thing) => [{ things: [thing] }]) },
        verdict: { says: say`Yjs, Automerge: an entry per thing`, tone: 'good' },
      },
    ],
    term: term('last write wins'),
  };
}

function tell(facts: ListFacts, timeOf: TimeFormat): Slide[] {
  return [
    costSlide(facts),
    registerSlide(meetingOf(facts, timeOf)),
    ORDER_SLIDE,
    SURPRISES_SLIDE,
    ideaSlide(CONCEPT, TOMBSTONE_PANEL),
  ];
}

const lab: ClassPlay<ListFacts> = {
  kind: 'class',
  question: {
    setup:
      'Every node has its own copy of a packing list: a replica. Each addition saves the whole list. A wall splits the network, both sides add things, and then the wall falls.',
    question: 'If the last write wins, which things are left?',
    answers: ['All of them', 'The longer list', markedRight(SAVED_LAST), 'The last thing'],
  },
  concept: CONCEPT,
  explanation:
    'During the partition, each side saved a list without the other’s things. Those writes were concurrent, and last write wins keeps only the one with the highest timestamp. Yjs and Automerge are CRDTs that give each thing an entry of its own, so their replicas converge without losing an addition. They pay with ids and tombstones, and for one key they also keep only one value.',
  setUp: listsOf(
    [
      listOf(say`Blue list`, madeUp('blue', 'tent', 'map', 'torch'), { tone: 'blue', note: say`Saved at 10:01` }),
      listOf(say`Pink list`, madeUp('pink', 'rope', 'tea'), { tone: 'pink', note: say`Saved at 10:02` }),
    ],
    'wall',
  ),
  steps: [
    turnOf('blue', {
      label: 'The blue side’s turn',
      says: say`A network partition splits the class. Blue side: add a thing.`,
      term: term('network partition'),
    }),
    turnOf('pink', {
      label: 'The pink side’s turn',
      says: say`Pink side: add a thing. Your replicas have none of the blue things.`,
      term: term('replica'),
    }),
  ],
  comparedEdits: editsBehindWall,
  analyse: (round, seen, crdts) =>
    analyseList(round, seen, crdts, (winner, rival) => (wonByClock(winner, rival) ? null : SAVED_LAST)),
  tell,
  tellOne: tellOneOfList,
};

export default lab;
