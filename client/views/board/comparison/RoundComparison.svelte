<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { Comparer } from '#src/protocols/merge/comparison/comparison.ts';
  import type { AuthorOf } from '../authors.ts';
  import Comparison from './Comparison.svelte';
  import { PageEngines } from './engines.svelte.ts';
  import { Replays } from './replays.ts';
  import { compareRound, withoutInitialAuthor, type RoundToCompare } from '../round-board.ts';

  /**
   * Compares how the merge engines have merged one team's edits in a lab's round. A new `edits` array is replayed from
   * the start. `opener` is the node that wrote the round's initial content, and `focus` has the lab's engines.
   */
  const { edits, opener, focus, authorOf }: RoundToCompare & { authorOf: AuthorOf } = $props();

  const engines = new PageEngines();
  /** Edits are replayed in short slices of time. `comparer` reads this counter, so it runs again for the next slice. */
  let replayedSlices = $state(0);
  const replays = new Replays(() => (replayedSlices += 1));
  onDestroy(() => replays.stop());

  const comparer: Comparer = (engineNames, options) => {
    void replayedSlices;
    // Our own CRDT, 'crdt', is always replayed: its tombstones tell the comparison where lost letters stood.
    const replaysByEngine = replays.catchUp(engines.factoriesOf(['crdt', ...engineNames]), edits);
    if (replaysByEngine === null) return null;
    const referenceEngine = replaysByEngine.get('crdt')!.read().engine;
    const mergeResults = engineNames.map((name) => replaysByEngine.get(name)!.read());
    // A ledger says what became of each edit in one engine. It's computed in slices, too.
    return replays.areLedgersReady(mergeResults)
      ? compareRound({ edits, opener, focus }, mergeResults, referenceEngine, options)
      : null;
  };
</script>

<Comparison {comparer} {engines} authorOf={withoutInitialAuthor(authorOf)} {focus} />
