import { type Check, scenario } from './checks.ts';
import { onTheBoard } from './merge-mutants.ts';
import { type Mutant, textMutant } from './mutant.ts';

function inGossip(name: string, file: string, caughtBy: Check, withFaultsOff: Mutant['withFaultsOff']) {
  return { name, module: `protocols/gossip/${file}`, caughtBy, withFaultsOff };
}

export const GOSSIP_MUTANTS: readonly Mutant[] = [
  /** If a copy arrives over a second link, the first is pruned too, and no eager one is left. */
  textMutant(
    inGossip('tree-prunes-its-last-link', 'tuning/plumtree.ts', scenario('gossip'), 'caught'),
    'from === tree.parent || ',
    '',
  ),

  /** A node keeps to itself what it's pushed, so only anti-entropy spreads it. */
  textMutant(
    inGossip('gossip-passes-nothing-on', 'gossip.ts', scenario('gossip'), 'caught'),
    'if (!isRepair) this.#push(batch, from);',
    '',
  ),

  /** A node delivers its own broadcasts again when it sends them. */
  textMutant(
    inGossip('gossip-delivers-twice', 'broadcasts.ts', scenario('gossip'), 'caught'),
    'onSigned: () => {},',
    'onSigned: ({ edits }) => edits.forEach((each) => this.onDeliver(deliveryOf(each))),',
  ),

  /** When a node repairs, it leaves out its own edits. */
  textMutant(
    inGossip('entropy-skips-its-own', 'stack.ts', scenario('gossip'), 'missed'),
    'message.batches.map(({ wire }) => wire);',
    'message.batches.map(({ wire }) => wire).filter(({ node }) => node !== this.#host.self);',
  ),

  /** Neighbours only compare how many authors they know. After a split, that may be equal. */
  textMutant(
    inGossip('entropy-only-counts', 'tuning/sync-pacing.ts', scenario('gossip'), 'missed'),
    '[sortedChains, sortedForked]',
    '[sortedChains.length, sortedForked]',
  ),

  /** Repairs leave out the removals, so removed items come back. */
  textMutant(
    inGossip('repair-forgets-removals', 'stack.ts', onTheBoard, 'missed'),
    'message.batches.map(({ wire }) => wire);',
    `message.batches.filter(({ edits }) => !JSON.stringify(edits).includes('"remove"')).map(({ wire }) => wire);`,
  ),

  /** A broadcast names none of those that its author had received as its causes. */
  textMutant(
    inGossip('causal-forgets-what-it-heard', 'broadcasts.ts', scenario('causal'), 'caught'),
    '{ ...self, number, causes,',
    '{ ...self, number, causes: [],',
  ),

  /** Edits are delivered before those that their authors had seen, which may still be on their way. */
  textMutant(
    inGossip('gossip-takes-answers-first', 'gossip.ts', scenario('causal'), 'caught'),
    ' && hasSeenAll(seen, batch.causes)',
    '',
  ),
];
