<script lang="ts">
  import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
  import TimelinePicture from '../../../views/timeline/TimelinePicture.svelte';
  import WhatIf from '../../../views/what-if/WhatIf.svelte';

  import { site } from '../../../route.ts';
  import Button from '../../../ui/Button.svelte';
  import { raftHelp } from '../editor/editor-help.ts';
  import { ProjectEditor } from '../editor/project-editor.ts';
  import ProjectFooter from '../ProjectFooter.svelte';
  import ProjectPage from '../ProjectPage.svelte';
  import ProjectProblem from '../ProjectProblem.svelte';
  import { RaftWorkbench } from './raft-workbench.svelte.ts';

  /** The page ‘Build Raft’, where a student writes Raft in four steps. `workbench` holds the code and its results. */
  const workbench = new RaftWorkbench();
  /** The failed run that the student replays with changed messages (‘What if?’). Null until they press that button. */
  let whatIfFailure = $state.raw<RaftWorkbench['failure']>(null);

  const { steps, failure, problem, isTrying, passedCount } = $derived(workbench);
  const currentStep = $derived(
    workbench.triedCode === null
      ? workbench.stepsEverPassed.nextStep
      : failure
        ? failure.step
        : Math.min(passedCount + 1, RAFT_STEPS.length),
  );

  const editor: ProjectEditor = new ProjectEditor(workbench, raftHelp(), () => {
    if (problem?.line) editor.markLine(problem.line, problem.message);
  });

  /** Highlights a line such as 'raft.ts:57' in the editor, without an error message. */
  const showLine = (fileAndLine: string | null | undefined) =>
    editor.markLine(Number(fileAndLine?.split(':')[1] ?? 0) || null, null);

  /** `i` counts from 0. An open step hasn't passed or failed in the latest attempt. */
  const stepStateOf = (i: number) => (steps[i]!.hasPassed ? 'passed' : failure?.step === i + 1 ? 'broken' : 'open');
  const STEP_MARKS = { passed: '✓', broken: '✗', open: '' };
</script>

{#snippet status()}
  <p role="status" class={{ muted: isTrying, good: !isTrying && passedCount === RAFT_STEPS.length }}>
    {#if isTrying}{steps.reduce((sum, { runs }) => sum + runs, 0)} runs…
    {:else if passedCount === RAFT_STEPS.length}All four steps hold. Your class could run on this.{/if}
  </p>
{/snippet}

<ProjectPage title="Build Raft" {editor} {status}>
  <ol class={['steps', { old: workbench.isResultStale }]}>
    {#each RAFT_STEPS as { title, task }, i (title)}
      <li
        data-testid="raft-step-{stepStateOf(i)}"
        aria-current={currentStep === i + 1 ? 'step' : undefined}
        class={stepStateOf(i)}
      >
        <span class="number" aria-hidden="true">{STEP_MARKS[stepStateOf(i)] || i + 1}</span>
        <div>
          <b>{title}</b>
          {#if steps[i]!.hasPassed}<span class="small muted">{steps[i]!.runs} runs</span>
          {:else if workbench.stepsEverPassed.has(i + 1)}<span class="small muted">passed before</span>{/if}
          {#if currentStep === i + 1 && passedCount < RAFT_STEPS.length}<p>{task}</p>{/if}
        </div>
      </li>
    {/each}
  </ol>
  {#if problem}
    <ProjectProblem {problem} />
  {:else if failure}
    {const { rule, says: description, counterexample, lines: lineByMoment } = $derived(failure.finding)}
    <h2 data-testid="raft-finding" class="alarm">{description}</h2>
    {#if whatIfFailure === failure}
      <WhatIf play={workbench.playWhatIf} headline={description} />
    {:else if counterexample && counterexample.arrows.length > 0}
      <div class="story">
        <TimelinePicture timeline={counterexample} onselectmoment={(moment) => showLine(lineByMoment[moment])} />
      </div>
      <p class="small muted">This broke the rule ‘{rule}’. Select a moment to see the line that ran.</p>
      <p><Button onclick={() => (whatIfFailure = failure)}>What if a message had been lost?</Button></p>
    {/if}
  {:else if workbench.isUnchanged}
    <p>
      You write one file, in four steps. ‘Try it’ plays it in hundreds of small groups whose messages get lost and whose
      nodes fail. When something goes wrong, it says what, and draws it.
    </p>
    <p>
      Everything you need is in figure 2 of
      <a href="https://raft.github.io/raft.pdf" target="_blank" rel="noreferrer">the paper</a>.
    </p>
  {/if}
  <ProjectFooter {workbench} />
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
    color: var(--text-muted);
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
