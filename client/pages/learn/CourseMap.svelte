<script lang="ts">
  import { CHAPTERS } from '#src/course/contents.ts';
  import { PUZZLES } from '#src/course/puzzles.ts';
  import { COURSE, LESSONS, TOPIC_OF, TOPICS } from '#src/course/bundled-plans.ts';
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { KIND_TITLES, kindOf, type Plan, type Item, titleOf } from '#src/lesson/plan/plan.ts';
  import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
  import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
  import { forgetProgress, isDone } from '../../platform/storage/progress.ts';
  import { site } from '../../route.ts';
  import ConfirmButton from '../../ui/ConfirmButton.svelte';
  import PageHeader from '../../views/page/PageHeader.svelte';
  import { nextItemIndexOf, isItemDone } from './achievements.ts';
  import { addressOf } from '../../views/plan-editor/learn-address.ts';

  /**
   * The first page of /learn, where somebody takes the course alone. It lists the items (`steps`) of a lesson
   * plan, such as labs, puzzles and questions, and ticks those that were done in this browser. The plan is the whole
   * course or a shorter one. `problem` says what was wrong with the page's address.
   */
  const { plan, problem }: { plan: Plan; problem: string | null } = $props();
  const isCourse = $derived(plan === COURSE);
  const nextItemIndex = $derived(nextItemIndexOf(plan));
  const doneCountOf = ({ steps }: Plan) => steps.filter(isItemDone).length;

  const rows = $derived(plan.steps.map((item, index) => ({ item, index })));
  /**
   * The title of an item's chapter. A 'watch' item, which opens the live class, belongs to the lab after it.
   * Other items belong to the lab before.
   */
  function chapterOf(index: number): string | undefined {
    const item = plan.steps[index]!;
    if ('watch' in item) return chapterOf(index + 1);
    if (!('lab' in item)) return chapterOf(index - 1);
    return CHAPTERS.find(({ labs }) => labs.some(({ name }) => name === item.lab))?.title;
  }
  const sections = $derived(
    isCourse
      ? CHAPTERS.map(({ title }) => ({ title, rows: rows.filter(({ index }) => chapterOf(index) === title) }))
      : [{ title: 'Steps', rows }],
  );
  /** A lab item with settings of its own is a variant of that lab. */
  const captionOf = (item: Item) =>
    'lab' in item ? `${item.settings ? 'Variant' : 'Lab'} · ${TOPIC_OF.get(item.lab)}` : KIND_TITLES[kindOf(item)];

  const PROJECTS = [
    { name: 'build-crdt', title: 'Build a CRDT', duration: 'an afternoon', steps: CRDT_STEPS },
    { name: 'build-raft', title: 'Build Raft', duration: 'several weeks', steps: RAFT_STEPS },
  ];
  const solvedPuzzleCount = [...PUZZLES.keys()].filter((name) => isDone(`puzzle:${name}`)).length;

  function forgetAndReload(): void {
    forgetProgress();
    location.reload();
  }
</script>

<svelte:head><title>Learn on your own · Netsplit</title></svelte:head>

{#snippet entry(href: string, title: string, caption: string, done: boolean)}
  <li>
    <a {href}>
      <span class={['tick', { done }]} role="img" aria-label={done ? 'Done:' : 'Not done:'}>{done ? '✓' : ''}</span>
      <b>{title}</b>
      <span class="small muted">{caption}</span>
    </a>
  </li>
{/snippet}

<PageHeader code="" subtitle="Learn on your own" />
<main>
  <section class="stack start">
    {#if !isCourse}<p>
        <a class="back" href={addressOf({ plan: COURSE, itemIndex: null })}>← The whole course</a>
      </p>{/if}
    {#if problem}<p class="alarm" role="alert">{problem}</p>{/if}
    <h2>{isCourse ? 'Learn distributed systems by breaking them' : plan.title}</h2>
    <p class="muted">
      You are one node in a class of simulated students. In each lab, you predict what will happen, play it, and read
      why. Then you break it yourself. A lab takes a few minutes.
    </p>
    {#if nextItemIndex !== null}
      {const item = $derived(plan.steps[nextItemIndex]!)}
      <p>
        <a class="go" href={addressOf({ plan, itemIndex: nextItemIndex })}>
          {doneCountOf(plan) > 0 ? 'Go on' : 'Start'} with {'question' in item
            ? 'a question'
            : `‘${titleOf(item, CATALOGUE)}’`}
        </a>
      </p>
    {/if}
    <p data-testid="course-progress" class="muted" role="status">
      <progress value={doneCountOf(plan)} max={plan.steps.length} aria-hidden="true"></progress>
      You have done {nextItemIndex === null ? 'all' : `${doneCountOf(plan)} of`}
      {plan.steps.length} steps{isCourse ? ': the labs, and the first puzzle of each' : ''}. This browser remembers
      them.
    </p>
    {#if isCourse}
      <p class="flex-row wrap more">
        <a href={site.puzzles}>All puzzles ({solvedPuzzleCount} of {PUZZLES.size} solved)</a>
        <a href={site.playground}>The merge playground</a>
        <a href={site.handbook()}>The handbook</a>
      </p>
    {/if}
  </section>

  {#each sections as { title, rows } (title)}
    <section aria-label={title}>
      <h3>{title}</h3>
      <ol>
        {#each rows as { item, index } (index)}
          {@render entry(
            addressOf({ plan, itemIndex: index }),
            titleOf(item, CATALOGUE),
            captionOf(item),
            isItemDone(item),
          )}
        {/each}
      </ol>
    </section>
  {/each}

  {#if isCourse}
    {#each PROJECTS as { name, title, duration, steps } (name)}
      <section aria-label={title}>
        <h3>{title} <span class="muted">A project for {duration}</span></h3>
        <ol>
          {#each steps as step, index (index)}
            {@render entry(site.write(name), step.title, `Step ${index + 1}`, isDone(`project:${name}.${index + 1}`))}
          {/each}
        </ol>
      </section>
    {/each}
    <section aria-label="Shorter routes">
      <h3>Shorter routes</h3>
      <ul>
        {#each [...LESSONS, ...TOPICS] as { name, plan } (name)}
          {const [done, all] = $derived([doneCountOf(plan), plan.steps.length])}
          {@render entry(addressOf({ plan, itemIndex: null }), plan.title, `${done} of ${all} steps`, done === all)}
        {/each}
      </ul>
    </section>
    <footer class="flex-row wrap">
      <a class="back" href={site.home}>← Front page</a>
      <ConfirmButton
        label="Forget my progress"
        look="plain"
        question="This removes all ticks in this browser. Your code stays."
        confirm="Forget it"
        onconfirm={forgetAndReload}
      />
    </footer>
  {/if}
</main>

<style>
  main {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-6);
    max-width: 64rem;
    margin-inline: auto;
    padding: var(--gap-5);
  }

  .start {
    gap: var(--gap-3);
    max-width: 40rem;
  }

  h2 {
    color: var(--text);
    font-size: var(--size-title);
    font-weight: 700;
    letter-spacing: -0.02em;
  }

  .go {
    display: inline-block;
    padding: 13px 20px;
    border-radius: var(--radius);
    background: var(--text);
    color: var(--surface);
    font-weight: 600;
    text-decoration: none;
  }

  progress {
    display: block;
    width: 100%;
    accent-color: var(--good);
  }

  .more {
    gap: 0 var(--gap-5);
  }

  .more a,
  .back {
    display: inline-block;
    padding-block: 11px;
  }

  h3 {
    padding-bottom: var(--gap-1);
    border-bottom: 1.5px solid var(--text);
    font-size: var(--size-large);
  }

  h3 span {
    font-size: var(--size-text);
    font-weight: 400;
  }

  :is(ol, ul) {
    columns: 19rem;
    column-gap: var(--gap-6);
  }

  li {
    border-bottom: 1px solid var(--border-subtle);
    break-inside: avoid;
  }

  li a {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 var(--gap-3);
    padding-block: 6px;
    color: inherit;
    text-decoration: none;
  }

  li a:hover b {
    color: var(--accent);
  }

  .tick {
    display: grid;
    grid-row: span 2;
    place-items: center;
    align-self: center;
    width: 24px;
    height: 24px;
    border: 1.5px solid var(--border-strong);
    border-radius: 50%;
    line-height: 1;
  }

  .done {
    border-color: var(--good);
    background: var(--good);
    color: var(--surface);
  }

  footer {
    justify-content: space-between;
  }
</style>
