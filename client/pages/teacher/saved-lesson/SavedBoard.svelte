<script lang="ts" module>
  import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
  import { PageEngines } from '../../../views/board/comparison/engines.svelte.ts';

  /** An engine is one way to merge the edits of the shared board, such as last write wins or a CRDT. */
  const engines = new PageEngines();
  const DEFAULT_ENGINES = ['lww', 'siblings', 'crdt', 'yjs'] as const;

  /** A lab's `focus` names the engines that its result compares. */
  const enginesOf = ({ focus }: PlayedRound) => focus?.rows.map(({ engine }) => engine) ?? DEFAULT_ENGINES;

  /** Loads the engines that these rounds compare. One that can't be loaded is left out of the saved lesson. */
  export async function loadEngines(rounds: readonly PlayedRound[]): Promise<void> {
    await Promise.all(rounds.flatMap(enginesOf).map((name) => engines.load(name, { retriesAfterFailure: true })));
  }
</script>

<script lang="ts">
  import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
  import { replayFor } from '#src/protocols/merge/comparison/aligned-replay.ts';
  import { replay } from '#src/protocols/merge/comparison/replay.ts';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import { classAuthors } from '../../../views/board/authors.ts';
  import { boardsOf } from '#src/lesson/observer/class-boards.ts';
  import Results from '../../../views/board/comparison/Results.svelte';
  import { compareRound, editsOfTeam, withPlainOpening } from '../../../views/board/round-board.ts';

  /**
   * Compares what each engine made of one team's edits in a round, for the saved lesson. It's drawn once, and has
   * nothing to click.
   */
  const { classSnapshot, round }: { classSnapshot: ClassSnapshot; round: PlayedRound } = $props();

  const comparison = $derived.by(() => {
    const { traceIndex, classMoment } = classSnapshot;
    // Of several teams, the first one in the round's results is shown.
    const team = round.players[round.endings[0]?.team ?? 0] ?? [];
    const edits = editsOfTeam(boardsOf(traceIndex), team, round.at, classMoment.at);
    if (edits.length === 0) return null;
    const replays = enginesOf(round).flatMap((name) => {
      const createEngine = engines.get(name);
      return createEngine ? replayFor(createEngine, name) : [];
    });
    for (const each of replays) for (const edit of edits) each.add(edit);
    const orderingEngine = replay(LIGHT_ENGINES.crdt, edits).read().engine;
    const merged = replays.map((each) => each.read());
    const roundComparison = compareRound({ edits, opener: team[0]!, focus: round.focus }, merged, orderingEngine, {
      shouldFold: false,
    });
    for (const each of replays) each.dispose();
    return roundComparison;
  });
  const namesById = $derived(new Map(classSnapshot.classMoment.nodes.map(({ id, name }) => [id, name])));
  const authorOf = $derived(classAuthors(namesById, classSnapshot.formerNameOf));
</script>

{#if comparison}
  <Results {comparison} authorOf={withPlainOpening(authorOf)} large={false} labRows={round.focus?.rows} />
{/if}
