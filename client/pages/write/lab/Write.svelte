<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { EXERCISE_LABS } from '#src/course/contents.ts';
  import { puzzlesOf } from '#src/course/puzzles.ts';
  import { DEFAULT_VARIANT } from '#src/simulator/rounds/lab-statistics.ts';
  import type { MeasureVerdict, PropertyVerdict } from '#src/simulator/search/search.ts';
  import TimelinePicture from '../../../views/timeline/TimelinePicture.svelte';
  import LabPuzzles from '../../../views/puzzle/LabPuzzles.svelte';
  import WhatIf from '../../../views/what-if/WhatIf.svelte';
  import { formatMeasurement } from '../../../views/round/format-measurement.ts';
  import { saveFile } from '../../../platform/save-file.ts';
  import { LAB_CODE_FORMAT } from '../../../sandbox/own-code.ts';
  import Button from '../../../ui/Button.svelte';
  import Choice from '../../../ui/Choice.svelte';
  import PageNotFound from '../../../views/page/PageNotFound.svelte';
  import type { StarterKind } from './starters.ts';
  import { labHelp } from '../editor/editor-help.ts';
  import { Editor } from '../editor/editor.ts';
  import EditorLayout from '../editor/EditorLayout.svelte';
  import { isBroken, RANDOM_RUNS, LabWorkbench } from './workbench.svelte.ts';
  import { writeConsole } from './write-console.ts';

  /**
   * The page ‘Write it yourself’, on which a student edits one lab's protocol, and tests it in simulated classes. A
   * trial is one test in many classes. `workbench` holds the code and the latest trial.
   */
  const props: { lab: string } = $props();
  const lab = untrack(() => EXERCISE_LABS.find(({ name }) => name === props.lab));
  const workbench = lab && new LabWorkbench(lab.name);

  const help = labHelp(() => workbench!.editableFileNames.map((name) => workbench!.code[name]!));

  const STARTERS: readonly (readonly [StarterKind, name: string, description: string])[] = [
    ['built-in', 'The lab’s own protocol', 'Change it. Can you break it, or make it better?'],
    ['bug', 'One with a bug', 'Somebody made a mistake. Find it.'],
    ['empty', 'An empty one', 'The messages are there. The rest is up to you.'],
  ];

  const PROPERTY_KIND_LABELS = { always: 'Always', eventually: 'In the end', sometimes: 'Sometimes' };

  let editor: Editor;
  let file = $state('');
  let chosenStarter = $state<StarterKind | null>(null);
  /** Before the first trial, a small simulated class beside the editor plays the student's code or the lab's puzzle. */
  let previewMode = $state<'code' | 'puzzle'>('code');
  const trial = $derived(workbench?.trial ?? null);
  const isChanged = $derived(workbench !== undefined && Object.keys(workbench.changedFiles).length > 0);
  /**
   * The variants of the lab's settings that the trial has played. Each has properties, which must hold, and
   * `measures`, which are numbers that must stay within limits, such as a count of messages.
   */
  const variants = $derived(
    trial ? [...new Set([...trial.properties, ...trial.measures].map(({ variant }) => variant))] : [],
  );

  const mountEditor = (container: HTMLElement) => {
    editor = new Editor(
      container,
      help,
      (text) => workbench!.setFile(file, text),
      () => void tryIt(),
    );
    void workbench!.load().then(() => {
      openFile(workbench!.editableFileNames.find((name) => protocolStartIn(workbench!.code[name]!) > 0)!);
      // Offers `netsplit.write` in the browser's console (docs/console.md).
      const write = writeConsole(workbench!, () => openFile(file));
      Object.assign(window, { netsplit: { write } });
    });
    return () => editor.destroy();
  };

  /** Where the protocol itself begins, after its types and messages. 0 if it's in another file. */
  const protocolStartIn = (text: string) => Math.max(0, text.search(/^.*LabProtocol</m));

  function openFile(name: string): void {
    file = name;
    const text = workbench!.code[name]!;
    editor.open(text, name, protocolStartIn(text));
  }

  /**
   * Highlights a line in the editor, or marks it with the error `message`.
   *
   * @param fileAndLine such as 'commit.ts:12'
   */
  function showLine(fileAndLine: string | null | undefined, message: string | null = null): void {
    const [name, line] = fileAndLine?.split(':') ?? [];
    if (name !== undefined && name !== file && name in workbench!.code) openFile(name);
    editor.markLine(line === undefined ? null : Number(line), message);
  }

  function limitsText(verdict: MeasureVerdict): string {
    const { minMean, maxMean, isBeyondLimits, isWorseThanTheory } = verdict;
    const sign = isBeyondLimits ? '✗' : '✓';
    if (minMean !== null) return `${sign} at least ${formatMeasurement(minMean, verdict)}`;
    if (maxMean !== null) return `${sign} at most ${formatMeasurement(maxMean, verdict)} on average`;
    return isWorseThanTheory ? 'differs' : '';
  }

  /** `witnessCount` counts the classes in which a `sometimes` property held, or in which any other was broken. */
  function outcomeText(verdict: PropertyVerdict): string {
    const { kind, witnessCount, runs } = verdict;
    const classes = `${witnessCount.toLocaleString('en-GB')} of ${runs.toLocaleString('en-GB')} classes`;
    if (kind === 'sometimes') return `${isBroken(verdict) ? '✗' : '✓'} true in ${classes}`;
    return isBroken(verdict) ? `✗ broken in ${classes}` : '✓ held';
  }

  async function tryIt(): Promise<void> {
    editor.markLine(null, null);
    const { problem } = await workbench!.try();
    if (problem?.file) showLine(`${problem.file}:${problem.line}`, problem.message);
  }

  async function chooseStarter(starter: StarterKind): Promise<void> {
    await workbench!.startFrom(starter);
    chosenStarter = starter;
    openFile(file);
  }

  /** Downloads the changed files, in the format that `npm run grade` reads. */
  function downloadHandIn(): void {
    const handIn = { format: LAB_CODE_FORMAT, lab: workbench!.lab, code: workbench!.changedFiles };
    saveFile(new Blob([JSON.stringify(handIn, null, 2)]), `${workbench!.lab}.json`);
  }

  function restore(): void {
    workbench!.restoreReplacedCode();
    openFile(file);
  }

  onMount(() => () => workbench?.removeSandboxes());
</script>

<!-- Replays one simulated class, in which the student can change single messages, for example lose one. -->
{#snippet whatIf()}
  {#key workbench?.whatIfRound}
    <WhatIf
      play={(changes, baselineChanges) => workbench!.playWhatIf(changes, baselineChanges)}
      changes={workbench?.whatIfRound?.changes}
    />
  {/key}
{/snippet}

<svelte:head><title>Write {lab?.title ?? 'a protocol'} · Netsplit</title></svelte:head>

{#if !workbench || !lab}
  <PageNotFound />
{:else}
  {#snippet files()}
    {#if workbench.editableFileNames.length > 1}
      <Choice
        label="Files"
        options={workbench.editableFileNames.map((name) => ({ value: name, name }))}
        chosen={file}
        onchoose={openFile}
      />
    {:else}<span class="small muted">{file}</span>{/if}
    <Button look="plain" disabled={!isChanged} onclick={downloadHandIn}>Save it to hand in</Button>
    {#if workbench.replacedCode}
      <span class="small">Where’s my code? <Button look="plain" onclick={restore}>Bring it back</Button></span>
    {/if}
  {/snippet}
  {#snippet actions()}
    <Button look="main" title="Ctrl+Enter" onclick={tryIt} disabled={trial?.isOver === false}>Try it</Button>
    <Button
      aria-pressed={workbench.isUsedInClass}
      disabled={!isChanged}
      title="From the next round on"
      onclick={() => workbench.setUsedInClass(!workbench.isUsedInClass)}
    >
      Use it in class
    </Button>
    {#if trial?.isOver}
      <Button look="plain" onclick={() => (workbench.trial = null)}>Start over</Button>
    {/if}
    {#if trial?.isOver === false}
      <p class="muted" role="status">{trial.playedCount} of {trial.runs} classes…</p>
    {/if}
  {/snippet}
  <EditorLayout subtitle="Write it yourself: {lab.title}" {files} {mountEditor} {help} {actions}>
    {#if workbench.storageProblem !== null}<p class="alarm" role="alert">{workbench.storageProblem}</p>{/if}
    {#if !isChanged}
      <p class="small muted">This is the lab’s own protocol. Your node plays it anyway.</p>
    {/if}
    {#if workbench.isUsedInClass}
      <p>Your node plays this code from the next round on, if you joined the class in this browser.</p>
    {/if}
    {#if trial === null}
      <h2>What will you write?</h2>
      <ul class="starters">
        {#each STARTERS as [starter, name, description] (starter)}
          <li>
            <button type="button" aria-pressed={chosenStarter === starter} onclick={() => void chooseStarter(starter)}>
              <b>{name}</b>{description}
            </button>
          </li>
        {/each}
      </ul>
      {#if chosenStarter === 'bug'}
        <p role="status">The bug is in the code now. Press ‘Try it’ to see what it does to a class.</p>
      {/if}
      <p class="muted">
        ‘Try it’ plays your code in {RANDOM_RUNS} simulated classes with random faults, and in hundreds with a fault at a
        chosen message, or a student who presses a button at the worst moment. Then it shows the shortest one that breaks
        your code.
      </p>
    {/if}
    {#if trial === null && file !== ''}
      {#if puzzlesOf(lab.name).length > 0}
        <Choice
          label="A small class"
          options={[
            { value: 'code', name: 'Your code' },
            { value: 'puzzle', name: 'A puzzle' },
          ]}
          chosen={previewMode}
          onchoose={(mode) => (previewMode = mode)}
        />
      {/if}
      {#if previewMode === 'puzzle'}<LabPuzzles lab={lab.name} />
      {:else}{@render whatIf()}{/if}
    {/if}
    {#if !workbench.isSaved}
      <p class="alarm">Your browser doesn’t keep what you write. Copy it before you leave.</p>
    {/if}
    {#if trial?.problem}
      {const { file: problemFile, line, message } = $derived(trial.problem)}
      <div role="alert">
        <h2 class="alarm">It stopped{line === null ? '' : ` at line ${line}`}.</h2>
        <p>{message}</p>
        {#if problemFile !== null && problemFile !== file}<p class="muted">In {problemFile}.</p>{/if}
      </div>
    {:else if trial?.isOver}
      {#if trial.shortest}
        {const {
          description,
          builtInFailsToo,
          variant,
          nodes: nodeCount,
          messageCount,
          lostCount,
          actions: whatHappened,
          story: timeline,
          lines: lineByMoment,
        } = $derived(trial.shortest)}
        {#if builtInFailsToo}
          <h2
            data-testid="trial-{workbench.startedWithBug ? 'mended' : 'passed'}"
            class={{ good: workbench.startedWithBug }}
          >
            {workbench.startedWithBug ? 'You found the bug.' : 'It does what the lab’s own protocol does.'}
          </h2>
          <p><b>The lab’s own protocol fails here, too.</b> {description} Can you do better?</p>
        {:else}
          <h2 data-testid="violation" class="alarm">{description}</h2>
        {/if}
        <p>
          This is the shortest class that shows it: {nodeCount} students, {messageCount} messages{lostCount > 0
            ? `, ${lostCount} of them lost`
            : ''}. {whatHappened.join(' ')}
          {#if variant !== DEFAULT_VARIANT}<span class="muted">Variant: {variant}.</span>{/if}
        </p>
        {#if timeline}
          <div class="story">
            <TimelinePicture {timeline} onselectmoment={(moment) => showLine(lineByMoment[moment])} />
          </div>
          <p class="small muted">Select a moment to see the line that ran.</p>
        {/if}
        {@render whatIf()}
      {:else}
        <h2 data-testid="trial-{workbench.startedWithBug ? 'mended' : 'passed'}" class="good">
          {workbench.startedWithBug ? 'You found the bug. ' : ''}Nothing broke it in {trial.runs.toLocaleString(
            'en-GB',
          )} classes.
        </h2>
        <!-- A sentence that says how many faults at chosen messages were tried. -->
        {#if trial.aimedSummary}<p>{trial.aimedSummary}.</p>{/if}
      {/if}
    {/if}
    {#if trial && variants.length > 0}
      <table class={{ old: !trial.isOver }}>
        <thead>
          <tr>
            <th>Checked</th>
            <th>Yours</th>
            <th title="What theory expects of it">The lab’s own</th>
            <th>Allowed</th>
          </tr>
        </thead>
        {#each variants as variant (variant)}
          <tbody>
            {#if variants.length > 1}<tr><th colspan="4" class="round">{variant}</th></tr>{/if}
            {#each trial.properties.filter((candidate) => candidate.variant === variant) as verdict (verdict.name)}
              <tr class={{ alarm: isBroken(verdict) }}>
                <td colspan="3"><span class="muted">{PROPERTY_KIND_LABELS[verdict.kind]}:</span> {verdict.name}</td>
                <td>{outcomeText(verdict)}</td>
              </tr>
            {/each}
            {#each trial.measures.filter((candidate) => candidate.variant === variant) as verdict (verdict.name)}
              <tr class={{ alarm: verdict.isBeyondLimits }}>
                <td>{verdict.label}</td>
                <td>{formatMeasurement(verdict.value, verdict)}</td>
                <td class="muted">{formatMeasurement(verdict.theory, verdict)}</td>
                <td>{limitsText(verdict)}</td>
              </tr>
            {/each}
          </tbody>
        {/each}
      </table>
    {/if}
  </EditorLayout>
{/if}

<style>
  .starters {
    display: grid;
    gap: var(--gap-2);
  }

  .starters button {
    display: grid;
    width: 100%;
    padding: var(--gap-3) var(--gap-4);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
    text-align: start;
  }

  .starters button:is(:hover, [aria-pressed='true']) {
    background: var(--surface-sunken);
  }

  table {
    border-collapse: collapse;
    font-size: var(--size-small);
  }

  .old {
    opacity: 0.7;
  }

  th,
  td {
    padding: 4px var(--gap-3) 4px 0;
    text-align: start;
    vertical-align: top;
  }

  td:not(:first-child, :last-child),
  th {
    white-space: nowrap;
  }

  thead th {
    color: var(--text-muted);
    font-weight: 400;
  }

  .round {
    padding-top: var(--gap-3);
    white-space: normal;
  }
</style>
