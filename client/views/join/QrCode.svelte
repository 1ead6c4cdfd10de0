<script lang="ts">
  import { encode } from 'uqr';

  /** A QR code of `text`, as an SVG. A module is one of the code's squares. */
  interface Props {
    text: string;
    /** For screen readers. */
    label: string;
  }
  const { text, label }: Props = $props();

  /** The white border that the standard requires. Without it, phones don't find the code. */
  const QUIET_MODULES = 4;
  const code = $derived(encode(text, { ecc: 'M', border: QUIET_MODULES }));
  /** SVG path data. Adjacent dark modules in a row form one rectangle, so that no seams show. */
  const darkModulesPath = $derived(
    code.data
      .flatMap((row, y) =>
        [
          ...row
            .map((dark) => (dark ? '1' : '0'))
            .join('')
            .matchAll(/1+/g),
        ].map((run) => `M${run.index} ${y}h${run[0].length}v1h-${run[0].length}z`),
      )
      .join(''),
  );
</script>

<svg viewBox="0 0 {code.size} {code.size}" role="img" aria-label={label}>
  <rect class="paper" width={code.size} height={code.size} />
  <path class="print" d={darkModulesPath} shape-rendering="crispEdges" />
</svg>

<style>
  svg {
    width: 100%;
    height: 100%;
    forced-color-adjust: none;
  }

  .paper {
    fill: var(--qr-light);
  }

  .print {
    fill: var(--qr-dark);
  }
</style>
