<script lang="ts">
  import { prefersReducedMotion } from 'svelte/motion';
  import { CanvasColors } from '../../../ui/dom/canvas.ts';
  import { inLegendOrder } from '../../marks/protocol-looks.ts';
  import { FlightPainter, VisibleFlights } from './flight-animation.ts';
  import type { MeshLayout } from '../mesh-layout.svelte.ts';
  import type { FlightSource, FlightCounts } from './flight-source.ts';

  /** A canvas in the picture of the class, on which messages in flight move along their links. */
  interface Props {
    layout: MeshLayout;
    /** Gives the time to draw, and the flights: one for each message's journey over a link. */
    flightSource: FlightSource;
    /** Is called twice a second, with the counts for the legend. */
    oncount: (counts: FlightCounts) => void;
  }
  const { layout, flightSource, oncount }: Props = $props();

  /** If the viewer of a recording skips forwards, messages older than this aren't animated. */
  const MAX_CATCH_UP_MS = 2_000;

  /** Draws every second frame of a 60 Hz screen. That's smooth enough for the quickest mark, which takes 250 ms. */
  const FRAME_MS = 30;

  /** Nobody can read a number that changes more often. */
  const COUNT_EVERY_MS = 500;

  function animate(canvas: HTMLCanvasElement): () => void {
    const colors = new CanvasColors(canvas);
    // Watching keeps the colours up to date with the theme. The next frame draws anyway, so the callback is empty.
    const stopWatchingColors = colors.watch(() => {});
    const painter = new FlightPainter(canvas, colors, prefersReducedMotion.current);
    const visibleFlights = new VisibleFlights();
    const protocolsDrawnSoFar = new Set<string>();
    let readUntil = flightSource.now() - MAX_CATCH_UP_MS;
    let frameRequest = 0;
    let drawnAt = -Infinity;
    let countedAt = -Infinity;
    const draw = (frameTime: number): void => {
      frameRequest = requestAnimationFrame(draw);
      if (frameTime - drawnAt < FRAME_MS) return;
      drawnAt = frameTime;
      const now = flightSource.now();
      const readFrom = Math.max(Math.min(readUntil, now), now - MAX_CATCH_UP_MS);
      readUntil = now;
      visibleFlights.add(flightSource.flightsBetween(readFrom, now), now);
      const drawnFlights = visibleFlights.flightsToDraw();
      for (const { protocol } of drawnFlights) protocolsDrawnSoFar.add(protocol);
      painter.draw(drawnFlights, now, layout.places);
      if (frameTime - countedAt < COUNT_EVERY_MS) return;
      countedAt = frameTime;
      oncount({
        drawnCount: drawnFlights.length,
        totalCount: visibleFlights.count,
        protocols: inLegendOrder(protocolsDrawnSoFar),
      });
    };
    // Browsers run no frames in a hidden tab, so nothing is drawn there.
    frameRequest = requestAnimationFrame(draw);
    return () => {
      cancelAnimationFrame(frameRequest);
      stopWatchingColors();
    };
  }
</script>

<canvas aria-hidden="true" {@attach animate}></canvas>

<style>
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    pointer-events: none;
  }
</style>
