<script lang="ts">
  import { prefersReducedMotion } from 'svelte/motion';
  import { CanvasColors } from '../../../ui/dom/canvas.ts';
  import { inOrder } from '../../marks/protocol-looks.ts';
  import { FlightPainter, VisibleFlights } from './flight-course.ts';
  import type { MeshStage } from '../mesh-stage.svelte.ts';
  import type { FlightSource, MotionCount } from './flight-source.ts';

  interface Props {
    stage: MeshStage;
    motion: FlightSource;
    /** Called twice a second. */
    oncount: (count: MotionCount) => void;
  }
  const { stage, motion, oncount }: Props = $props();

  /** If a replay jumps forwards, messages older than this are skipped. */
  const MAX_CATCH_UP_MS = 2_000;

  /** Half of a screen's frame rate: smooth enough for a mark that crosses a link in 250 ms. */
  const FRAME_MS = 30;

  /** Nobody can read a number that changes more often. */
  const COUNT_EVERY_MS = 500;

  function run(canvas: HTMLCanvasElement): () => void {
    const colors = new CanvasColors(canvas);
    const unwatch = colors.watch(() => {});
    const painter = new FlightPainter(canvas, colors, prefersReducedMotion.current);
    const visible = new VisibleFlights();
    const protocols = new Set<string>();
    let seenUntil = motion.now() - MAX_CATCH_UP_MS;
    let frame = 0;
    let drawnAt = -Infinity;
    let countedAt = -Infinity;
    const draw = (at: number): void => {
      frame = requestAnimationFrame(draw);
      if (at - drawnAt < FRAME_MS) return;
      drawnAt = at;
      const now = motion.now();
      const from = Math.max(Math.min(seenUntil, now), now - MAX_CATCH_UP_MS);
      seenUntil = now;
      visible.add(motion.flightsBetween(from, now), now);
      const drawn = visible.drawn();
      for (const { protocol } of drawn) protocols.add(protocol);
      painter.draw(drawn, now, stage.places);
      if (at - countedAt < COUNT_EVERY_MS) return;
      countedAt = at;
      oncount({ drawn: drawn.length, all: visible.all, protocols: inOrder(protocols) });
    };
    // Browsers run no frames in a hidden tab, so nothing is drawn there.
    frame = requestAnimationFrame(draw);
    return () => {
      cancelAnimationFrame(frame);
      unwatch();
    };
  }
</script>

<canvas aria-hidden="true" {@attach run}></canvas>

<style>
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    pointer-events: none;
  }
</style>
