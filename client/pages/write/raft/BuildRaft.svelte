<script lang="ts">
  import { STEPS } from '#src/workshop/projects/build-raft/steps.ts';
  import StoryPicture from '../../../views/story/StoryPicture.svelte';
  import WhatIf from '../../../views/what-if/WhatIf.svelte';

  import { site } from '../../../route.ts';
  import Button from '../../../ui/Button.svelte';
  import { raftHelp } from '../editor/contracts.ts';
  import { ProjectEditor } from '../editor/project-editor.ts';
  import ProjectNotes from '../ProjectNotes.svelte';
  import ProjectPage from '../ProjectPage.svelte';
  import ProjectProblem from '../ProjectProblem.svelte';
  import { RaftWorkbench } from './raft-workbench.svelte.ts';

  const bench = new RaftWorkbench();
  /** The failed run that the student explores with ‘What if?’. Null until they ask. */
  let whatIfFailure = $state.raw<RaftWorkbench['broken']>(null);

  const { steps, broken, problem, isTrying, passed } = $derived(bench);
  const currentStep = $derived(
    bench.triedCode === null ? bench.everPassed.next : broken ? broken.step : Math.min(passed + 1, STEPS.length),
  );

  const editor: ProjectEditor = new ProjectEditor(bench, raftHelp(), () => {
    if (problem?.line) editor.show(problem.line, problem.message);
  });

  const showLine = (fileAndLine: string | null | undefined) =>
    editor.show(Number(fileAndLine?.split(':')[1] ?? 0) || null, null);

  const stateOf = (i: number) => (steps[i]!.passed ? 'passed' : broken?.step === i + 1 ? 'broken' : 'open');
  const SIGNS = { passed: '✓', broken: '✗', open: '' };
</script>

{#snippet status()}
  <p role="status" class={{ dim: isTrying, good: !isTrying && passed === STEPS.length }}>
    {#if isTrying}{steps.reduce((sum, { runs }) => sum + runs, 0)} runs…
    {:else if passed === STEPS.length}All four steps hold. Your class could run on this.{/if}
  </p>
{/snippet}

<ProjectPage title="Build Raft" fileLabel="A file with your Raft" {editor} {status}>
  <ol class="steps" class:old={bench.isResultStale}>
    {#each STEPS as { title, task }, i (title)}
      <li
        data-testid="raft-step-{stateOf(i)}"
        aria-current={currentStep === i + 1 ? 'step' : undefined}
        class={stateOf(i)}
      >
        <span class="number" aria-hidden="true">{SIGNS[stateOf(i)] || i + 1}</span>
        <div>
          <b>{title}</b>
          {#if steps[i]!.passed}<span class="small dim">{steps[i]!.runs} runs</span>
          {:else if bench.everPassed.has(i + 1)}<span class="small dim">passed before</span>{/if}
          {#if currentStep === i + 1 && passed < STEPS.length}<p>{task}</p>{/if}
        </div>
      </li>
    {/each}
  </ol>
  {#if problem}
    <ProjectProblem {problem} />
  {:else if broken}
    {@const { rule, says, story, lines } = broken.finding}
    <h2 data-testid="raft-finding" class="alarm">{says}</h2>
    {#if whatIfFailure === broken}
      <WhatIf play={bench.playAgain} headline={says} />
    {:else if story && story.arrows.length > 0}
      <div class="story"><StoryPicture {story} onchoose={(moment) => showLine(lines[moment])} /></div>
      <p class="small dim">This broke the rule ‘{rule}’. Select a moment to see the line that ran.</p>
      <p><Button onclick={() => (whatIfFailure = broken)}>What if a message had been lost?</Button></p>
    {/if}
  {:else if bench.isNew}
    <p>
      You write one file, in four steps. ‘Try it’ plays it in hundreds of small groups whose messages get lost and whose
      nodes fail. When something goes wrong, it says what, and draws it.
    </p>
    <p>
      Everything you need is in figure 2 of
      <a href="https://raft.github.io/raft.pdf" target="_blank" rel="noreferrer">the paper</a>.
    </p>
  {/if}
  <ProjectNotes {bench} />
  <p class="small">For one afternoon, there’s <a href={site.write('build-crdt')}>Build a CRDT</a>.</p>
</ProjectPage>

<style>
  .steps {
    display: grid;
    gap: var(--gap-2);
  }

  li {
    display: grid;
    grid-template-columns: 2rem 1fr;
    align-items: baseline;
  }

  .number {
    color: var(--ink-2);
    font-weight: 700;
  }

  .passed .number {
    color: var(--good);
  }

  .broken .number {
    color: var(--alarm);
  }

  .old {
    opacity: 0.7;
  }
</style>
