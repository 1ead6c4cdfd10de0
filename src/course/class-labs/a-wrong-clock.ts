import type { ClassPlay, TimeFormat } from '../../lesson/lab-kit/class-play.ts';
import { type Concept, markedRight } from '../../lesson/lab-kit/question.ts';
import { ideaSlide } from '../../lesson/lab-kit/telling.ts';
import type { Side } from '../../room/activity/class-round.ts';
import type { Actor, Panel, Slide, Thing, TimePicture } from '../../room/slides/slide.ts';
import { say, who, type Words } from '../../room/slides/words.ts';
import { analyseList, type ListFacts, type MergedThing, wonByClock, editsBehindWall } from './list-facts.ts';
import { durationText, eachThingSlides, lastWriteSlides, tellOneOfList } from './list-slides.ts';
import { turnOf } from './list-steps.ts';
import { listOf, listsOf, madeUp } from './pictures.ts';

/** The lab ‘A wrong clock’. The side whose clocks are fast writes first, and last write wins keeps its list. */

/** Longer than a teacher talks between the two turns. */
const FAST_MINUTES = 10;
const blueAheadMs = FAST_MINUTES * 60_000;

const ANSWERS = { blue: 'The blue list', pink: 'The pink list' };

const CONCEPT: Concept = {
  name: 'clock skew',
  definition:
    'two clocks show different times at the same moment. So the write with the highest timestamp needn’t be the last one',
  usedIn: 'Cassandra keeps the write with the highest timestamp, so its machines’ clocks must be kept close.',
  linkTitle: 'Kingsbury, The trouble with timestamps, 2013',
  href: 'https://aphyr.com/posts/299-the-trouble-with-timestamps',
};

interface Save {
  readonly actor: Actor;
  readonly side: Side;
  readonly stamp: string;
}

/** Two saves in their real order, each with the time that its node's clock showed. The first one is kept. */
function savesOf(first: Save, second: Save): TimePicture {
  const laneOf = ({ actor, side, stamp }: Save, from: number, fate: Thing) => ({
    actor: { ...actor, holds: [fate] },
    spans: [{ thing: { text: [stamp], tone: side }, from, to: from + 1 }],
  });
  return {
    kind: 'time',
    until: 2.2,
    arrows: [],
    lanes: [
      laneOf(first, 0.05, { sign: 'yes', text: say`kept` }),
      laneOf(second, 1.15, { sign: 'no', text: say`lost` }),
    ],
  };
}

function clockSlides({ winner, rival }: ListFacts, timeOf: TimeFormat): Slide[] {
  const onlySaying = (says: Words) => [{ says, panels: [] }];
  if (!winner || !rival) return onlySaying(say`No wrong clock decided your round. For that, both sides have to write.`);
  // A page that was reloaded may not know when a sleeping phone really wrote.
  if (!wonByClock(winner, rival))
    return onlySaying(
      winner.side === 'blue'
        ? say`Blue’s turn came first, but its clocks were ${FAST_MINUTES} minutes fast, and nodes only compare the timestamps.`
        : say`No wrong clock decided your round. For that, it has to be further ahead than the two saves are apart.`,
    );
  const saveOf = ({ by, side, wallClockMs }: MergedThing) => ({
    actor: { id: by },
    side: side!,
    stamp: timeOf(wallClockMs, false),
  });
  const skewMs = winner.wallClockMs - winner.at - (rival.wallClockMs - rival.at);
  return [
    {
      says: say`${who(winner.by)} saved ${durationText(rival.at - winner.at)} before ${who(rival.by)}, but with a clock that was ${durationText(skewMs)} ahead.`,
      panels: [
        {
          title: say`Two saves, and what their clocks said`,
          picture: savesOf(saveOf(winner), saveOf(rival)),
          verdict: { says: say`Nodes only compare the timestamps` },
        },
      ],
    },
  ];
}

const SERVERS: Panel = {
  isImagined: true,
  title: say`one server is 5 seconds fast`,
  picture: savesOf(
    { actor: { id: 'fast', sign: 'server', role: say`Fast` }, side: 'blue', stamp: '10:00:05' },
    { actor: { id: 'right', sign: 'server', role: say`On time` }, side: 'pink', stamp: '10:00:02' },
  ),
};

const lab: ClassPlay<ListFacts> = {
  kind: 'class',
  question: {
    setup: `Each addition saves the whole list, and the last write wins. Behind a wall, blue adds things first, and pink a minute later. The blue clocks are ${FAST_MINUTES} minutes fast.`,
    question: 'The wall falls. Which list is left?',
    answers: [markedRight(ANSWERS.blue), ANSWERS.pink, 'Both', 'Neither'],
  },
  concept: CONCEPT,
  explanation:
    'A node can’t know when another one really wrote. It only sees a timestamp from that node’s clock. If one clock is further ahead than the writes are apart, the earlier write wins, and no error is reported.',
  setUp: listsOf(
    [
      listOf(say`Blue saves first`, madeUp('blue', 'tent', 'map'), { tone: 'blue', note: say`Its clocks are fast` }),
      listOf(say`Pink saves last`, madeUp('pink', 'rope', 'tea'), { tone: 'pink', note: say`Its clocks are right` }),
    ],
    'wall',
  ),
  steps: [
    turnOf('blue', {
      label: 'The blue side’s turn',
      blueAheadMs,
      says: say`A wall splits the network, and the blue clocks are ${FAST_MINUTES} minutes fast. Blue side: add a thing.`,
    }),
    turnOf('pink', {
      label: 'The pink side’s turn',
      blueAheadMs,
      says: say`Pink side: add a thing. You really are the last to write.`,
    }),
  ],
  comparedEdits: editsBehindWall,
  analyse: (round, seen, crdts) => analyseList(round, seen, crdts, ({ side }) => ANSWERS[side!]),
  tell: (facts, timeOf) => [
    ...lastWriteSlides(facts, timeOf),
    ...clockSlides(facts, timeOf),
    ...eachThingSlides(facts),
    ideaSlide(CONCEPT, SERVERS),
  ],
  tellOne: tellOneOfList,
};

export default lab;
