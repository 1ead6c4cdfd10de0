<script lang="ts">
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import type { LabPage } from '#src/course/handbook/page.ts';
  import { newLabsIn, TERM } from '#src/course/handbook/term.ts';
  import { KIND_TITLES, kindOf, minutesByItemOf, minutesOf, titleOf } from '#src/lesson/plan/plan.ts';
  import { site } from '../../route.ts';
  import { fragmentOf } from '../../views/plan-editor/plan-address.ts';
  import TeachOrTry from './TeachOrTry.svelte';

  const { pages }: { pages: ReadonlyMap<string, LabPage> } = $props();

  /** A line for each chapter of the textbook, with the sections that these labs need. */
  function sectionsFor(labs: readonly LabPage[]): string[] {
    const places = labs.flatMap(({ entry }) => entry?.book ?? []);
    const chapters = [...new Set(places.map(({ chapter }) => chapter))].sort((a, b) => a - b);
    return chapters.map((number) => {
      const sections = places.filter(({ chapter }) => chapter === number).map(({ section }) => `‘${section}’`);
      return `Chapter ${number}: ${[...new Set(sections)].join(', ')}`;
    });
  }
</script>

<svelte:head><title>A term of twelve weeks · Handbook · Netsplit</title></svelte:head>

<div class="stack">
  <h1>A term of twelve weeks</h1>
  <p>
    Each week’s plan leaves room for your own lecture in a session of 90 minutes. The minutes are estimates: nobody has
    taught this term yet. Chapters are those of Kleppmann’s <cite>Designing Data-Intensive Applications</cite>, first
    edition. Students write their code in the browser, and <span class="mono">netsplit grade</span> marks it.
  </p>
</div>
{#each TERM as { plan, thread, homework }, weekIndex (plan)}
  {const labs = $derived(newLabsIn(weekIndex).map((name) => pages.get(name)!))}
  {const minutes = $derived(minutesByItemOf(plan, CATALOGUE))}
  <section class="stack">
    <h2>Week {weekIndex + 1}: {plan.title}</h2>
    <p>{thread}</p>
    <div class="pair">
      <div class="stack">
        <h3>The plan, about {minutesOf(plan, CATALOGUE)} minutes</h3>
        <ol>
          {#each plan.steps as item, i (i)}
            <li>
              {#if 'lab' in item}
                {const page = $derived(pages.get(item.lab)!)}
                {const variant = $derived(page.variantOf(item.settings))}
                <a href={site.handbook(item.lab)}>{page.title}</a>
                <span class="muted">· {variant ? `variant: ${variant}` : page.concept.name}</span>
              {:else if 'puzzle' in item}
                {KIND_TITLES.puzzle}: <a href="{site.puzzles}#{item.puzzle}">{titleOf(item, CATALOGUE)}</a>
              {:else if 'example' in item}
                {KIND_TITLES.example}: <a href="{site.playground}#{item.example}">{titleOf(item, CATALOGUE)}</a>
              {:else}
                {KIND_TITLES[kindOf(item)]}: {titleOf(item, CATALOGUE)}
              {/if}
              <span class="muted">· {minutes[i]}&nbsp;min</span>
            </li>
          {/each}
        </ol>
        <TeachOrTry {plan}><a href="{site.plan}#{fragmentOf(plan)}">Adapt it</a></TeachOrTry>
      </div>
      <div class="stack">
        <h3>Reading</h3>
        <ul class="bullets">
          {#each sectionsFor(labs) as line (line)}<li>{line}</li>{/each}
        </ul>
        <p>And one of these:</p>
        <ul class="bullets">
          {#each new Map(labs.map(({ concept }) => [concept.href, concept.linkTitle])) as [href, title] (href)}
            <li><a {href} target="_blank" rel="noopener">{title}</a></li>
          {/each}
        </ul>
        <h3>Homework</h3>
        <p>
          <a href={site.write(homework.task)}>{homework.title}</a>. {homework.text} Also solve the practice problems of this
          week’s labs.
        </p>
      </div>
    </div>
  </section>
{/each}

<style>
  section {
    break-inside: avoid;
  }

  ol {
    padding-inline-start: 1.8em;
    list-style: decimal;
  }
</style>
