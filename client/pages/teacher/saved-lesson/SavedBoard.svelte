<script lang="ts" module>
  import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
  import { PageEngines } from '../../../views/board/comparison/engines.svelte.ts';

  /** An engine is one way to merge the edits of the shared text board, such as last write wins or a CRDT. */
  const engines = new PageEngines();

  /** Loads the engines that these rounds compare. One that can't be loaded is left out of the saved lesson. */
  export async function loadEngines(rounds: readonly PlayedRound[]): Promise<void> {
    const compared = rounds.flatMap(({ focus }) => focus?.comparedEngines ?? []);
    await Promise.all(compared.map(({ engine }) => engines.load(engine, { retriesAfterFailure: true })));
  }
</script>

<script lang="ts">
  import type { BoardFocus } from '#src/lesson/lab-kit/services.ts';
  import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
  import { replayFor } from '#src/protocols/merge/comparison/aligned-replay.ts';
  import { replay } from '#src/protocols/merge/comparison/replay.ts';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import { classAuthors } from '../../../views/board/authors.ts';
  import { boardsOf } from '#src/lesson/observer/class-boards.ts';
  import Results from '../../../views/board/comparison/Results.svelte';
  import { compareRound, editsOfTeam, withoutInitialAuthor } from '../../../views/board/round-board.ts';

  /** Shows, in a saved lesson, what each engine made of one team's edits in a round. It has nothing to click. */
  interface Props {
    classSnapshot: ClassSnapshot;
    round: PlayedRound;
    focus: BoardFocus;
  }
  const { classSnapshot, round, focus }: Props = $props();

  const comparison = $derived.by(() => {
    const { traceIndex } = classSnapshot;
    // `players` has each team's ids, and `endings` the teams' results. Only the team of the first result is shown.
    const team = round.players[round.endings[0]?.team ?? 0] ?? [];
    const edits = editsOfTeam(boardsOf(traceIndex), team, round.at);
    if (edits.length === 0) return null;
    const replays = focus.comparedEngines.flatMap(({ engine: name }) => {
      const createEngine = engines.get(name);
      return createEngine ? replayFor(createEngine, name) : [];
    });
    for (const engineReplay of replays) for (const edit of edits) engineReplay.add(edit);
    // The other engines' results are lined up against the letters of our own CRDT.
    const referenceEngine = replay(LIGHT_ENGINES.crdt, edits).read().engine;
    const merged = replays.map((engineReplay) => engineReplay.read());
    // The opener makes the edits that set up the board, which are drawn without an author. Folding would shorten texts.
    const roundComparison = compareRound({ edits, opener: team[0]!, focus }, merged, referenceEngine, {
      shouldFold: false,
    });
    for (const engineReplay of replays) engineReplay.dispose();
    return roundComparison;
  });
  const namesById = $derived(new Map(classSnapshot.classMoment.nodes.map(({ id, name }) => [id, name])));
  const authorOf = $derived(classAuthors(namesById, classSnapshot.formerNameOf));
</script>

{#if comparison}
  <Results {comparison} authorOf={withoutInitialAuthor(authorOf)} large={false} labRows={focus.comparedEngines} />
{/if}
