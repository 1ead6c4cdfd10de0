<script lang="ts">
  import { untrack } from 'svelte';
  import type { Panel } from '#src/room/slides/slide.ts';
  import type { Cast } from '#src/room/slides/words.ts';
  import { describePanel } from './describe.ts';
  import { layOut, layOutForPhone } from './layout/panels.ts';
  import type { Size } from './layout/pieces.ts';
  import Marks from './Marks.svelte';

  /** Panels as one SVG, which is scaled to its place. */
  interface Props {
    panels: readonly Panel[];
    cast: Cast;
    /** The room that they're laid out for. On a phone, they stand above each other, and take what they need. */
    frame: Size | 'phone';
    seenBy?: string | undefined;
    isLive?: boolean;
  }
  const { panels, cast, frame, seenBy, isLive = false }: Props = $props();

  // Pages hand over equal copies several times a second, and only a real change is worth a layout.
  const contents = $derived(JSON.stringify([panels, cast, frame, seenBy]));
  const { drawing, description } = $derived.by(() => {
    void contents;
    return untrack(() => {
      const context = { cast, seenBy, isLive };
      return {
        drawing: frame === 'phone' ? layOutForPhone(panels, context) : layOut(panels, frame, context),
        description: panels.map((panel) => describePanel(panel, cast)).join(' '),
      };
    });
  });
</script>

<svg viewBox="0 0 {drawing.width} {drawing.height}" role="img" aria-label={description}>
  <Marks marks={drawing.marks} />
</svg>

<style>
  svg {
    width: 100%;
    max-height: 100%;
  }
</style>
