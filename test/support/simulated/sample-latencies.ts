import { drawLatency } from '#src/node/network/distribution.ts';
import { Random } from '#src/node/runtime/random.ts';

/** Samples of every latency shape at full precision: two browser engines must agree to the last bit. */
export function sampleLatencies(count: number): { readonly [shape: string]: readonly number[] } {
  const shapes = ['uniform', 'normal', 'long-tailed'] as const;
  return Object.fromEntries(
    shapes.map((latencyShape) => {
      const random = new Random(latencyShape);
      const rule = { latencyMs: 100, jitterMs: 30, latencyShape };
      const draw = () => drawLatency(rule, random.next);
      return [latencyShape, Array.from({ length: count }, draw)];
    }),
  );
}
