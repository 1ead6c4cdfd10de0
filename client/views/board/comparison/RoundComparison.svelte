<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { Comparer } from '#src/protocols/merge/comparison/comparison.ts';
  import type { AuthorOf } from '../authors.ts';
  import Comparison from './Comparison.svelte';
  import { PageEngines } from './engines.svelte.ts';
  import { Replays } from './replays.ts';
  import { compareRound, withPlainOpening, type RoundBoard } from '../round-board.ts';

  /**
   * Compares how the engines have merged one team's edits in a lab's round. A new `edits` array is replayed from the
   * start.
   */
  const { edits, opener, focus, authorOf }: RoundBoard & { authorOf: AuthorOf } = $props();

  const engines = new PageEngines();
  let replayedSlices = $state(0);
  const replays = new Replays(() => (replayedSlices += 1));
  onDestroy(() => replays.stop());

  const comparer: Comparer = (wanted, options) => {
    void replayedSlices;
    const all = replays.catchUp(engines.factoriesOf(['crdt', ...wanted]), edits, (edit) => edit);
    if (all === null) return null;
    const order = all.get('crdt')!.read().engine;
    const merged = wanted.map((name) => all.get(name)!.read());
    return replays.areLedgersReady(merged) ? compareRound({ edits, opener, focus }, merged, order, options) : null;
  };
</script>

<Comparison {comparer} {engines} authorOf={withPlainOpening(authorOf)} {focus} />
