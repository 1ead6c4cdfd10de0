<script lang="ts">
  import type { Slide as SlideData } from '#src/room/slides/slide.ts';
  import type { Cast } from '#src/room/slides/words.ts';
  import { saveFile } from '../../platform/save-file.ts';
  import Button from '../../ui/Button.svelte';
  import { describeSlide } from '../../views/slides/describe.ts';
  import Marks from '../../views/slides/Marks.svelte';
  import Slide from '../../views/slides/Slide.svelte';
  import { svgFileOf } from './svg-file.ts';
  import { marksOfSlide, SLIDE_SIZE } from './whole-slide.ts';

  /** A slide as one SVG, to print and to save. A phone couldn't read that, so it shows the slide as a column instead. */
  const { slide, cast, lab, number }: { slide: SlideData; cast: Cast; lab: string; number: number } = $props();

  const description = $derived(describeSlide(slide, cast).join(' '));
  const { width, height } = SLIDE_SIZE;
  let svg: SVGSVGElement;

  const save = async () => saveFile(await svgFileOf(svg), `${lab}-${number}.svg`);
</script>

<svg bind:this={svg} {width} {height} viewBox="0 0 {width} {height}" role="img" aria-label={description}>
  <Marks marks={marksOfSlide(slide, cast)} />
</svg>
<div class="column"><Slide {slide} {cast} place="column" /></div>
<div class="save small on-screen">
  <Button look="plain" title="Light or dark, as this page is now" onclick={() => void save()}>
    Save slide {number} as SVG
  </Button>
</div>

<style>
  svg {
    width: 100%;
    height: auto;
    border: 1px solid var(--border-subtle);
    border-radius: var(--radius);
  }

  .column {
    display: none;
  }

  .save {
    text-align: end;
  }

  @media screen and (max-width: 599px) {
    svg {
      display: none;
    }

    .column {
      display: block;
    }
  }
</style>
