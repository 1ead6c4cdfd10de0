<script lang="ts">
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { hasExercise, variantLabsOf } from '#src/course/contents.ts';
  import { pageOf } from '#src/course/handbook/page.ts';
  import { puzzlesOf } from '#src/course/puzzles.ts';
  import type { Lab } from '#src/lesson/lab-kit/kinds.ts';
  import { minutesOf, titleOf } from '#src/lesson/plan/plan.ts';
  import { site } from '../../route.ts';
  import Precisely from '../../views/handbook/Precisely.svelte';
  import Problem from '../../views/handbook/Problem.svelte';
  import Reading from '../../views/handbook/Reading.svelte';
  import { FRAMES } from '../../views/slides/layout/panels.ts';
  import Picture from '../../views/slides/Picture.svelte';
  import AddToPlan from './AddToPlan.svelte';
  import SampleSlides from './SampleSlides.svelte';
  import TeachOrTry from './TeachOrTry.svelte';

  /** All that a lecturer needs to teach one lab, in the order in which they need it. */
  const { lab }: { lab: Lab } = $props();
  const page = $derived(pageOf(lab));
  const { name, title, concept, entry } = $derived(page);
  const plan = $derived({ title, steps: [{ lab: name }] });

  const linkToLab = (lab: string) => ({ href: site.handbook(lab), text: titleOf({ lab }, CATALOGUE) });
  const linkToPuzzle = (puzzle: string) => ({
    href: `${site.puzzles}#${puzzle}`,
    text: titleOf({ puzzle }, CATALOGUE),
  });
</script>

<svelte:head><title>{title} · Handbook · Netsplit</title></svelte:head>

{#snippet linkList(label: string, links: readonly { href: string; text: string }[])}
  {#if links.length > 0}
    <p>
      <b>{label}.</b>
      {#each links as { href, text }, i (href)}{i > 0 ? ' · ' : ''}<a {href}>{text}</a>{/each}
    </p>
  {/if}
{/snippet}

<div class="pair">
  <div class="stack">
    <p class="muted">{page.topic} · about {minutesOf(plan, CATALOGUE)} minutes</p>
    <h1>{title}</h1>
    <p class="term"><b>{concept.name}</b></p>
    <p>{concept.definition} {concept.usedIn ?? ''}</p>
    <TeachOrTry {plan}><AddToPlan lab={name} /></TeachOrTry>
  </div>
  {#if entry}
    <div class="stack">
      <p><b>Afterwards, students can</b></p>
      <ul class="bullets">
        {#each entry.goals as goal (goal)}<li>{goal}</li>{/each}
      </ul>
      <p><b>Before.</b> {entry.before.knowledge}</p>
      {@render linkList('Play first', entry.before.labs.map(linkToLab))}
    </div>
  {/if}
</div>

<section class="stack">
  <h2>The question</h2>
  <div class="pair">
    <div class="stack">
      <p>{page.setup} <b>{page.question}</b></p>
      <div class="set-up">
        <Picture panels={[{ picture: page.picture }]} cast={[]} frame={FRAMES.questionOnPhone} />
      </div>
    </div>
    <ul class="stack">
      <li><b class="right">Right: {page.right.map((answer) => `‘${answer}’`).join(' or ')}.</b> {page.explanation}</li>
      {#each page.answers.filter((answer) => !page.right.includes(answer)) as answer (answer)}
        <li><b>Wrong: ‘{answer}’.</b> {entry?.temptations[answer]}</li>
      {/each}
    </ul>
  </div>
</section>

<section class="stack">
  <h2>The slides of a simulated round</h2>
  <p><b>The round’s steps.</b> {page.steps.join(' → ')}</p>
  <SampleSlides {lab} />
</section>

<div class="pair">
  {#if entry}
    <section class="stack">
      <h2>Precisely</h2>
      <Precisely precisely={entry.precisely} />
    </section>
    <section class="stack">
      <h2>With the class</h2>
      <p><b>A good student objects: {entry.objection.question}</b> {entry.objection.answer}</p>
      {#each entry.discussion as { question, answer } (question)}
        <p><b>To discuss: {question}</b> {answer}</p>
      {/each}
    </section>
    <section class="stack">
      <h2>A practice problem</h2>
      <Problem problem={entry.problem} />
    </section>
  {/if}
  {#if entry || concept.href || page.variants.length > 0}
    <section class="stack">
      <h2>Going on</h2>
      <Reading {concept} book={entry?.book} />
      {@render linkList('Puzzles', puzzlesOf(name).map(linkToPuzzle))}
      {#if lab.kind === 'class' || hasExercise(name)}
        {@render linkList('Writing task', [
          lab.kind === 'class'
            ? { href: site.write('build-crdt'), text: 'Build a CRDT' }
            : { href: site.write(name), text: 'Write this protocol yourself' },
        ])}
      {/if}
      {@render linkList(
        'A variant with a page of its own',
        variantLabsOf(name).map((variant) => linkToLab(variant.name)),
      )}
      {#if page.variants.length > 0}
        <div>
          <p><b>Variants.</b> After a round, they’re under ‘Try a variant’.</p>
          {#each page.variants as variant (variant.label)}
            <details>
              <summary>
                {variant.label}{variant.concept.name === concept.name ? '' : ` (${variant.concept.name})`}
              </summary>
              <p>{variant.setup} <b>{variant.question}</b> <b class="right">{variant.right.join(' or ')}</b></p>
            </details>
          {/each}
        </div>
      {/if}
    </section>
  {/if}
</div>

<style>
  .term::first-letter {
    text-transform: uppercase;
  }

  .right {
    color: var(--good);
  }

  @media print {
    .set-up {
      width: 70%;
    }

    summary {
      min-height: 0;
      padding: 0;
    }
  }
</style>
