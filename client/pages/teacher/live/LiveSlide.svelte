<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import { counted } from '#src/lesson/lab-kit/wording.ts';
  import { type LiveView, SHARED_WORDS } from '#src/lesson/observer/live/live-view.ts';
  import type { ObservedNode } from '#src/lesson/observer/observed.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import Marks from '../../../views/slides/Marks.svelte';
  import Sentence from '../../../views/slides/Sentence.svelte';
  import type { NodeAndLinkFaults } from './class-marks.ts';
  import ClassPicture from './ClassPicture.svelte';
  import { describeLivePanel, PANEL_FRAME, panelMarks } from './panel-marks.ts';

  /** The live class, on the projector or in a replay: one sentence, the class, the lens's panel, and a line of notes. */
  interface Props {
    view: LiveView;
    nodes: readonly ObservedNode[];
    faults: NodeAndLinkFaults;
    nameOf: (id: NodeId) => string | undefined;
    /** It comes before any other note about the network. */
    note?: string;
    /** Null in a replay, where nothing can be changed. */
    controls: ComponentProps<typeof ClassPicture>['controls'];
    /** The tools take turns with the notes. */
    tools?: Snippet;
    areToolsFadedOut?: boolean;
    /** Stands above the notes or the tools. */
    alert?: Snippet;
  }
  const { view, nodes, faults, nameOf, note = '', controls, tools, areToolsFadedOut = true, alert }: Props = $props();
  const { activity, panel } = $derived(view);
  const cast = $derived(
    activity.seats.map(({ id }) => nodes.find((node) => node.id === id) ?? { id, name: nameOf(id) ?? 'Somebody' }),
  );
  const isLookingCloser = $derived(Boolean(controls?.selection));

  const networkNote = $derived.by(() => {
    if (note !== '') return note;
    if (view.conflict) {
      const { winner, partitions } = view.conflict;
      const won = `${nameOf(winner.by) ?? 'Somebody'}’s list had the later timestamp, so it won.`;
      return partitions.length > 0 ? `Dashed: the healed partition. ${won}` : won;
    }
    const asleepCount = activity.seats.filter(({ state }) => state === 'asleep').length;
    if (asleepCount > 0)
      return `${counted(asleepCount, 'phone')} asleep: the links go round ${asleepCount === 1 ? 'it' : 'them'}.`;
    return activity.hopMs > 0 ? `Slow motion: each hop takes ${activity.hopMs / 1_000} seconds.` : '';
  });
  const lensNote = $derived.by(() => {
    if (Object.keys(view.timers ?? {}).length > 0) return 'A pink ring is an election timeout running out.';
    if (view.markedVoters?.length) return 'Only those with a tick vote.';
    if (panel?.kind === 'election') return 'A quorum is more than half of the voters.';
    if (panel?.kind === 'vectors')
      return `A node has the colour of the ${SHARED_WORDS[activity.shares].unit} that it got first.`;
    if (panel?.kind === 'sides' && panel.sides.length === 2) return 'Grey things are on both sides.';
    if (panel?.kind === 'texts')
      return panel.rivals.length > 0 ? 'Each side’s new words have its colour.' : 'A colour is an author.';
    if (panel?.kind !== 'replicas') return '';
    const { upToDateCount, nodeCount } = panel;
    return upToDateCount === nodeCount
      ? `Converged: ${nodeCount} nodes have these lists.`
      : `Converging: ${upToDateCount} of ${nodeCount} nodes have these lists.`;
  });
</script>

<section class={['slide pictured', { closer: isLookingCloser }]} aria-label="The live class">
  <h2 data-testid="live-sentence"><Sentence words={view.says} {cast} /></h2>
  {#if panel?.kind === 'texts' && !isLookingCloser}
    <LazyComponent what="the texts" from={() => import('./text/TextReplicas.svelte')} props={{ panel, cast, nameOf }} />
  {:else}
    <ClassPicture {view} {cast} {nodes} {faults} {controls} />
    {#if panel?.kind !== 'texts'}
      <svg viewBox="0 0 {PANEL_FRAME.width} {PANEL_FRAME.height}" role="img" aria-label={describeLivePanel(view)}>
        <Marks marks={panelMarks(view, cast)} />
      </svg>
    {/if}
  {/if}
  <div class="below">
    {@render alert?.()}
    <div class="foot">
      {#if areToolsFadedOut}<p class="flex-row muted">
          <span class="truncate">{networkNote}</span><span>{lensNote}</span>
        </p>{/if}
      {#if tools}<div class="tool">{@render tools()}</div>{/if}
    </div>
  </div>
</section>

<style>
  section.slide {
    display: grid;
    grid-template: minmax(92px, auto) minmax(0, 1fr) auto / minmax(0, 836fr) minmax(0, 352fr);
    align-items: center;
    gap: var(--gap-1) var(--gap-3);
    padding-top: var(--gap-2);
  }

  /* The diagram and the selection's panel need some of the room. */
  section.closer {
    --sentence-size: 1.6rem;
    grid-template-rows: minmax(60px, auto) minmax(0, 1fr) auto;
  }

  h2,
  .below {
    grid-column: 1 / -1;
  }

  h2 {
    color: var(--text);
    font-size: var(--sentence-size, 40px);
    font-weight: 700;
    line-height: 1.15;
    letter-spacing: -0.02em;
    text-wrap: pretty;
  }

  svg {
    width: 100%;
    max-height: 100%;
  }

  /* The notes and the tools take turns in one place, so no face moves when the pointer does. */
  .foot {
    display: grid;
    align-items: center;
    min-height: 40px;
  }

  .foot > * {
    grid-area: 1 / 1;
  }

  p {
    justify-content: space-between;
    font-size: 23px;
    white-space: nowrap;
  }

  @media (max-width: 899px) {
    section.slide.pictured {
      grid-template: none / minmax(0, 1fr);
      height: auto;
      gap: var(--gap-3);
    }

    h2 {
      min-height: 4.6em;
      font-size: var(--size-large);
    }

    svg {
      max-height: 26rem;
    }
  }
</style>
