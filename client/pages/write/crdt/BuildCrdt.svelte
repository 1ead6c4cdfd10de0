<script lang="ts">
  import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
  import { site } from '../../../route.ts';
  import Button from '../../../ui/Button.svelte';
  import { crdtHelp } from '../editor/editor-help.ts';
  import { CrdtWorkbench } from './crdt-workbench.svelte.ts';
  import CrdtCounterexample from './CrdtCounterexample.svelte';
  import { ProjectEditor } from '../editor/project-editor.ts';
  import ProjectFooter from '../ProjectFooter.svelte';
  import ProjectPage from '../ProjectPage.svelte';
  import ProjectProblem from '../ProjectProblem.svelte';
  import WithCode from '../WithCode.svelte';

  /** The page ‘Build a CRDT’, on which a student writes four CRDTs. `workbench` holds the code and its results. */
  const workbench = new CrdtWorkbench();
  /** The number of the step that the page shows. ‘Try it’ checks all of them. */
  let stepNumber = $state(workbench.stepsEverPassed.nextStep);
  /** How many hints are shown, by the step's number. */
  const shownHintCounts = $state<Record<number, number>>({});
  const { resultsByStep, problem, isTrying, passedCount, triedCode, isResultStale } = $derived(workbench);
  const step = $derived(CRDT_STEPS[stepNumber - 1]!);
  /** Its `finding` is null if the step passed, and otherwise the mistake, which `says` puts into words. */
  const result = $derived(resultsByStep.get(stepNumber));
  const hints = $derived(step.hints.slice(0, shownHintCounts[stepNumber] ?? 0));

  const editor = new ProjectEditor(workbench, crdtHelp(), markProblemLine);

  function markProblemLine(): void {
    if (isResultStale) return;
    if (problem) editor.markLine(problem.line, problem.message);
    else editor.markLine(result?.finding?.line ?? null, result?.finding?.says ?? null);
  }

  function showStep(number: number): void {
    stepNumber = number;
    const position = workbench.code.search(new RegExp(`^export const ${step.type}\\b`, 'm'));
    if (position >= 0) editor.scrollTo(position);
    markProblemLine();
  }

  /** An open step hasn't been checked in the latest attempt. */
  const stepStateOf = (number: number) =>
    !resultsByStep.has(number) ? 'open' : resultsByStep.get(number)!.finding ? 'broken' : 'passed';
  const STEP_SIGNS = { passed: '✓', broken: '✗', open: '' };
</script>

{#snippet status()}
  <p
    data-testid="passed-steps"
    role="status"
    class={passedCount === CRDT_STEPS.length && !isResultStale ? 'good' : 'muted'}
  >
    {#if isTrying}Playing stories…
    {:else if isResultStale}You have changed the code since.
    {:else if triedCode !== null}{passedCount} of {CRDT_STEPS.length} steps passed.{/if}
  </p>
{/snippet}

<ProjectPage title="Build a CRDT" {editor} {status}>
  {#if triedCode === null && !workbench.stepsEverPassed.has(1)}
    <p>
      A CRDT is data that every node, such as a phone, may edit without asking the others, and that still ends up the
      same everywhere. The code here works on one node. Press ‘Try it’ to see what goes wrong with more, and then mend
      it.
    </p>
  {/if}
  <div class="steps" role="group" aria-label="Steps">
    {#each CRDT_STEPS as { title }, index (title)}
      {const state = $derived(stepStateOf(index + 1))}
      <button type="button" aria-pressed={stepNumber === index + 1} onclick={() => showStep(index + 1)}>
        <b class={{ good: state === 'passed', alarm: state === 'broken' }}>{STEP_SIGNS[state] || index + 1}</b>
        {title}
        {#if state === 'open' && workbench.stepsEverPassed.has(index + 1)}<span class="small">
            (passed before)
          </span>{/if}
      </button>
    {/each}
  </div>
  <p>{step.task}</p>

  {#if problem && !result}
    <ProjectProblem {problem} />
  {:else if result?.finding}
    <h2 class="alarm">{result.finding.says}</h2>
    <CrdtCounterexample type={step.type} finding={result.finding} />
  {:else if result}
    <h2 class="good">Step {stepNumber} is passed.</h2>
    <p>
      Your {step.type} held in {result.runs.toLocaleString('en')} stories: every possible one of up to {step.depth} events
      on three nodes, and some longer ones.
    </p>
    {#if stepNumber < CRDT_STEPS.length}
      <p><Button onclick={() => showStep(stepNumber + 1)}>Go on to step {stepNumber + 1}</Button></p>
    {/if}
  {:else if step.requiredStep !== undefined && triedCode !== null && !isTrying}
    <p class="muted">This step is checked once step {step.requiredStep} is passed.</p>
  {/if}

  <!-- Hints stay after a step is passed, because they may lead to a simpler solution than the student's. -->
  <section class="stack" aria-label="Hints">
    {#each hints as hint, nth (hint)}<p><b>Hint {nth + 1}.</b> <WithCode text={hint} /></p>{/each}
    {#if hints.length < step.hints.length}
      <p>
        <Button onclick={() => (shownHintCounts[stepNumber] = hints.length + 1)}>
          Show hint {hints.length + 1} of {step.hints.length}
        </Button>
      </p>
    {/if}
  </section>

  <section class="stack ruled" aria-labelledby="contract">
    <h3 id="contract">The four functions of your {step.type}</h3>
    <p>
      Every node has a state of its own. Now and then it sends its whole state to another node. Such a message may be
      lost, come late, or come twice.
    </p>
    <dl>
      <dt class="mono">start()</dt>
      <dd>The state with which every node begins. You choose its shape.</dd>
      <dt class="mono">edit(state, action, me)</dt>
      <dd>
        <WithCode
          text={`The state after an edit on this node. \`me\` is the node’s name, such as \`'Dove'\`, which no other has. \`action\` is ${step.action}`}
        />
      </dd>
      <dt class="mono">merge(mine, theirs)</dt>
      <dd>The state after another node’s state has arrived.</dd>
      <dt class="mono">value(state)</dt>
      <dd>What the node shows. <WithCode text={step.value} /></dd>
    </dl>
    <p>
      <WithCode
        text="A state is plain JSON, so it has no `Set` or `Map` in it. Keep nothing outside it, use no random numbers and no clock, and don’t change your arguments: `structuredClone(state)` makes a copy that you may change."
      />
    </p>
  </section>

  <section class="stack ruled small" aria-label="More">
    {#if workbench.isSaved}
      <p>
        This browser keeps your code. Later, when the live class shares a text, you can offer it there. Your teacher can
        then show what it makes of everybody’s edits.
      </p>
    {/if}
    <ProjectFooter {workbench} />
    <p>For a whole course, there’s <a href={site.write('build-raft')}>Build Raft</a>.</p>
  </section>
</ProjectPage>

<style>
  .steps {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-4);
  }

  .steps button {
    min-height: max(36px, var(--min-control-size));
    border-bottom: 2px solid transparent;
    color: var(--text-muted);
  }

  .steps [aria-pressed='true'] {
    border-bottom-color: var(--accent);
    color: var(--text);
  }

  .ruled {
    padding-top: var(--gap-3);
    border-top: 1px solid var(--border-subtle);
  }

  h3 {
    font-size: var(--size-text);
  }

  dt {
    font-weight: 600;
  }

  dd {
    margin-bottom: var(--gap-1);
    padding-inline-start: var(--gap-4);
  }
</style>
