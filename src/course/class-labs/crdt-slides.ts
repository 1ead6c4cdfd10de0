import type { Side } from '../../room/activity/class-round.ts';
import type { Panel, Slide, Thing } from '../../room/slides/slide.ts';
import { say } from '../../room/slides/words.ts';
import { term } from '../glossary.ts';
import { gone, listOf, listsOf, madeUp } from './pictures.ts';

/**
 * How a CRDT list gets one order, what it can get wrong, and what it costs. The cases are made up, because a round has
 * only additions. `crdt-slides.test.ts` plays each of them in Yjs and Automerge.
 */

const plain = (text: string): Thing => ({ text: [text] });

/** An id is its author's letter and that author's own count, so it takes no coordination. */
const TENT = plain('A1 tent');
const MAP: Thing = { text: say`B1 map, after A1`, tone: 'blue' };
const ROPE: Thing = { text: say`P1 rope, after A1`, tone: 'pink' };

const replicaOf = (side: Side, things: readonly Thing[]) => listOf(say`A ${[side]} replica`, things, { tone: side });

export const ORDER_SLIDE: Slide = {
  says: say`In a CRDT list, each thing has a unique id and names its neighbour. If two share a neighbour, ids decide the order.`,
  panels: [
    {
      isImagined: true,
      title: say`both sides add after the tent`,
      picture: listsOf([replicaOf('blue', [TENT, MAP]), replicaOf('pink', [TENT, ROPE])], 'wall'),
      verdict: { says: say`Each node makes its own ids: B1, P1` },
    },
    {
      isImagined: true,
      title: say`the partition heals, in Yjs`,
      picture: listsOf([replicaOf('blue', [TENT, MAP, ROPE]), replicaOf('pink', [TENT, MAP, ROPE])], 'equal'),
      verdict: { says: say`Every replica sorts B before P` },
    },
  ],
  term: term('eventual consistency'),
};

const movedBy = (side: Side) => [...madeUp(side, 'tea'), plain('tent'), ...gone([plain('tea')])];

export const SURPRISES_SLIDE: Slide = {
  says: say`Yjs and Automerge can get it wrong, too. Concurrent moves make a duplicate, and a key keeps only one of two values.`,
  panels: [
    {
      isImagined: true,
      title: say`both sides move the tea up`,
      picture: listsOf(
        [
          listOf(say`Blue`, movedBy('blue'), { tone: 'blue' }),
          listOf(say`Pink`, movedBy('pink'), { tone: 'pink' }),
          listOf(say`Merged`, [...madeUp('blue', 'tea'), ...madeUp('pink', 'tea'), plain('tent')]),
        ],
        'wall',
      ),
      verdict: { says: say`A move deletes and adds: two teas`, tone: 'bad' },
    },
    {
      isImagined: true,
      title: say`both sides set the key ‘day’`,
      picture: {
        kind: 'places',
        places: [[{ things: gone(madeUp('blue', 'Friday')) }, { things: madeUp('pink', 'Sunday') }]],
      },
      verdict: { says: say`The ids pick one winner`, tone: 'bad' },
    },
  ],
};

export const TOMBSTONE_PANEL: Panel = {
  isImagined: true,
  title: say`you delete the tent`,
  picture: listsOf([
    listOf(say`You see`, [...madeUp('blue', 'map'), ...madeUp('pink', 'rope')]),
    listOf(say`Each replica stores`, [...gone([TENT]), MAP, ROPE], {
      note: say`A1 stays as a tombstone, to mark its place`,
    }),
  ]),
  verdict: { says: say`The cost: ids and tombstones pile up` },
};
