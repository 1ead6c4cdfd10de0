import { expect, test } from 'vitest';
import { beliefsOf } from '#src/lesson/observer/beliefs.ts';
import type { ObservedNode } from '#src/lesson/observer/observed.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const [CROW, HERON, OTTER] = [testNodeId(0), testNodeId(1), testNodeId(2)];
const IDS = [CROW, HERON, OTTER];

/** Only Crow has declared Otter dead. */
function beliefsIf(otter: Partial<ObservedNode>) {
  const nodes = IDS.map((id): ObservedNode => {
    const node = { id, name: id, incarnation: 1, isSimulated: false, plugged: true, present: true };
    return { ...node, watched: true, state: 'joined', ...(id === OTTER && otter) };
  });
  return beliefsOf(nodes, new Map(IDS.map((by) => [by, { suspect: [], dead: by === CROW ? [OTTER] : [] }])));
}

test.for<Partial<ObservedNode>>([{ state: 'crashed' }, { state: 'asleep' }, { watched: false }])(
  'a node that is %j believes nothing',
  (otter) => {
    expect([...beliefsIf({}).keys()]).toEqual(IDS);
    expect([...beliefsIf(otter).keys()]).toEqual([CROW, HERON]);
  },
);
