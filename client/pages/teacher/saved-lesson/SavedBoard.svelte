<script lang="ts" module>
  import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
  import { PageEngines } from '../../../views/board/comparison/engines.svelte.ts';

  const engines = new PageEngines();
  const USUAL_ENGINES = ['lww', 'siblings', 'crdt', 'yjs'] as const;

  const enginesOf = ({ focus }: PlayedRound) => focus?.rows.map(({ engine }) => engine) ?? USUAL_ENGINES;

  /** Loads the engines that these rounds compare. One that can't be loaded is left out of the saved lesson. */
  export async function prepare(rounds: readonly PlayedRound[]): Promise<void> {
    await Promise.all(rounds.flatMap(enginesOf).map((name) => engines.load(name, { isNeeded: true })));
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

  /** The comparison at the end of a round, for the saved lesson. It's drawn once, and has nothing to click. */
  const { classSnapshot, round }: { classSnapshot: ClassSnapshot; round: PlayedRound } = $props();

  const comparison = $derived.by(() => {
    const { traceIndex, scene } = classSnapshot;
    const team = round.players[round.endings[0]?.team ?? 0] ?? [];
    const edits = editsOfTeam(boardsOf(traceIndex), team, round.at, scene.at);
    if (edits.length === 0) return null;
    const replays = enginesOf(round).flatMap((name) => {
      const make = engines.get(name);
      return make ? replayFor(make, name) : [];
    });
    for (const each of replays) for (const edit of edits) each.add(edit);
    const order = replay(LIGHT_ENGINES.crdt, edits).read().engine;
    const merged = replays.map((each) => each.read());
    const compared = compareRound({ edits, opener: team[0]!, focus: round.focus }, merged, order, {
      folds: false,
    });
    for (const each of replays) each.dispose();
    return compared;
  });
  const names = $derived(new Map(classSnapshot.scene.nodes.map(({ id, name }) => [id, name])));
  const authorOf = $derived(classAuthors(names, classSnapshot.formerNameOf));
</script>

{#if comparison}
  <Results {comparison} authorOf={withPlainOpening(authorOf)} large={false} labRows={round.focus?.rows} />
{/if}
