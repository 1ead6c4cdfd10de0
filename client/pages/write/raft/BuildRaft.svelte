<script lang="ts">
  import { onMount } from 'svelte';
  import { STEPS } from '#src/projects/build-raft/steps.ts';
  import StoryPicture from '../../../views/story/StoryPicture.svelte';
  import WhatIf from '../../../views/what-if/WhatIf.svelte';

  import { site } from '../../../route.ts';
  import { RAFT_FILE } from '../../../sandbox/protocol-code.ts';
  import Button from '../../../ui/Button.svelte';
  import { raftHelp } from '../editor/contracts.ts';
  import EditorLayout from '../editor/EditorLayout.svelte';
  import { ProjectEditor } from '../editor/project-editor.ts';
  import ProjectFile from '../ProjectFile.svelte';
  import { PROJECT, RaftWorkbench } from './raft-workbench.svelte.ts';

  const bench = new RaftWorkbench();
  /** The failed run that the student explores with ‘What if?’. Null until they ask. */
  let whatIfFailure = $state.raw<RaftWorkbench['broken']>(null);

  const { steps, broken, problem, isTrying } = $derived(bench);
  const passed = $derived(steps.filter((step) => step.passed).length);
  const currentStep = $derived(
    !bench.wasTried ? bench.everPassed.next : broken ? broken.step : Math.min(passed + 1, STEPS.length),
  );

  const help = raftHelp();
  const editor: ProjectEditor = new ProjectEditor({
    file: RAFT_FILE,
    help,
    bench,
    ontried: () => problem?.line && editor.show(problem.line, problem.message),
    verdict: () => ({ passed, broken: broken && { ...broken.finding, step: broken.step }, problem }),
  });

  const showLine = (fileAndLine: string | null | undefined) =>
    editor.show(Number(fileAndLine?.split(':')[1] ?? 0) || null, null);

  const stateOf = (i: number) => (steps[i]!.passed ? 'passed' : broken?.step === i + 1 ? 'broken' : 'open');
  const SIGNS = { passed: '✓', broken: '✗', open: '' };

  onMount(() => () => bench.remove());
</script>

<svelte:head><title>Build Raft · Netsplit</title></svelte:head>

{#snippet files()}
  <ProjectFile name={RAFT_FILE} code={bench.code} label="A file with your Raft" onopen={editor.open} />
{/snippet}

{#snippet actions()}
  <Button look="main" title="Ctrl+Enter" onclick={editor.attempt} disabled={isTrying}>Try it</Button>
  <p role="status" class={{ dim: isTrying, good: !isTrying && passed === STEPS.length }}>
    {#if isTrying}{steps.reduce((sum, { runs }) => sum + runs, 0)} runs…
    {:else if passed === STEPS.length}All four steps hold. Your class could run on this.{/if}
  </p>
{/snippet}

<EditorLayout subtitle="Build Raft" {files} mountEditor={editor.mount} {help} {actions}>
  <ol class="steps" class:old={bench.wasTried && !bench.isCurrent}>
    {#each STEPS as { title, task }, i (title)}
      <li aria-current={currentStep === i + 1 ? 'step' : undefined} class={stateOf(i)}>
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
    <div role="alert">
      <h2 class="alarm">It stopped{problem.line === null ? '' : ` at line ${problem.line}`}.</h2>
      <p>{problem.message}</p>
    </div>
  {:else if broken}
    {@const { rule, says, story, lines } = broken.finding}
    <h2 class="alarm">{says}</h2>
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
  {#if !bench.isSaved}
    <p class="alarm">Your browser doesn’t keep what you write. Save it before you leave.</p>
  {/if}
  <p class="small">
    Do you prefer your own editor? <a href={site.folder(PROJECT)} download>Download the folder</a>. It has instructions,
    types, and a program that tries your file whenever you save it. It needs Node.js.
  </p>
  <p class="small">For one afternoon, there’s <a href={site.write('build-crdt')}>Build a CRDT</a>.</p>
</EditorLayout>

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
