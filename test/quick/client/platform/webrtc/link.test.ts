import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isCallerOf, nextPhase, type LinkEvent, type LinkPhase } from '#client/platform/webrtc/link.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

function run(calls: boolean, events: readonly LinkEvent[], from: LinkPhase = 'idle'): LinkPhase {
  return events.reduce((phase, event) => nextPhase(calls, phase, event) ?? phase, from);
}

/** Anything that can happen to a link that's wanted. */
const someEvents = fc.array(fc.constantFrom<LinkEvent>('want', 'retry', 'knock', 'offer', 'joined', 'lost'), {
  maxLength: 30,
});

test('of every two one calls the other, as both know, and everybody calls about half of the others', () => {
  const ids = Array.from({ length: 30 }, (_, index) => testNodeId(index));
  for (const self of ids) {
    const others = ids.filter((other) => other !== self);
    for (const other of others) expect(isCallerOf(self, other)).toBe(!isCallerOf(other, self));
    const called = others.filter((other) => isCallerOf(self, other)).length;
    expect(Math.abs(called - 15)).toBeLessThanOrEqual(5);
  }
});

test('no wanted link is stuck: retries and what follows lead both ends to open', async () => {
  await fc.assert(
    fc.property(someEvents, someEvents, (atCaller, atCallee) => {
      let caller = run(true, ['want', ...atCaller]);
      let callee = run(false, ['want', ...atCallee]);
      for (let turn = 0; turn < 4 && !(caller === 'open' && callee === 'open'); turn++) {
        // If only one end thinks that the link is open, it notices the loss, or gets a knock.
        if (caller === 'open') caller = run(true, [callee === 'connecting' ? 'lost' : 'knock'], caller);
        caller = run(true, ['retry'], caller);
        callee = run(false, ['offer', 'joined'], callee);
        caller = run(true, ['joined'], caller);
      }
      expect([caller, callee]).toEqual(['open', 'open']);
    }),
  );
});
