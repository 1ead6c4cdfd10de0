<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { LABS } from '#src/course/contents.ts';
  import { puzzlesOf } from '#src/course/puzzles.ts';
  import type { MeasureVerdict, PropertyVerdict } from '#src/simulator/search/search.ts';
  import StoryPicture from '../../../views/story/StoryPicture.svelte';
  import LabPuzzles from '../../../views/puzzle/LabPuzzles.svelte';
  import WhatIf from '../../../views/what-if/WhatIf.svelte';
  import { figure } from '../../../views/round/format-measurement.ts';
  import { saveFile } from '../../../platform/save-file.ts';
  import { LAB_CODE_FORMAT } from '../../../sandbox/own-code.ts';
  import Button from '../../../ui/Button.svelte';
  import Choice from '../../../ui/Choice.svelte';
  import PageNotFound from '../../../views/page/PageNotFound.svelte';
  import type { Starter } from './starters.ts';
  import { labHelp } from '../editor/contracts.ts';
  import { Editor } from '../editor/editor.ts';
  import EditorLayout from '../editor/EditorLayout.svelte';
  import { isBroken, RUNS, Workbench } from './workbench.svelte.ts';
  import { writeConsole } from './write-console.ts';

  const props: { lab: string } = $props();
  const lab = untrack(() => LABS.find(({ name }) => name === props.lab));
  const bench = lab && new Workbench(lab.name);

  const help = labHelp(() => bench!.files.map((name) => bench!.code[name]!));

  const STARTERS: readonly (readonly [Starter, name: string, description: string])[] = [
    ['built-in', 'The lab’s own protocol', 'Change it. Can you break it, or make it better?'],
    ['bug', 'One with a bug', 'Somebody made a mistake. Find it.'],
    ['empty', 'An empty one', 'The messages are there. The rest is up to you.'],
  ];

  const PROPERTY_KIND_LABELS = { always: 'Always', eventually: 'In the end', sometimes: 'Sometimes' };

  let editor: Editor;
  let file = $state('');
  let chosenStarter = $state<Starter | null>(null);
  /** Whether the small class beside the editor plays the student's code or the lab's puzzle. */
  let played = $state<'code' | 'puzzle'>('code');
  const trial = $derived(bench?.trial ?? null);
  const isChanged = $derived(bench !== undefined && Object.keys(bench.changed).length > 0);
  const variants = $derived(
    trial ? [...new Set([...trial.properties, ...trial.measures].map(({ variant }) => variant))] : [],
  );

  const mountEditor = (host: HTMLElement) => {
    editor = new Editor(
      host,
      help,
      (text) => bench!.write(file, text),
      () => void tryIt(),
    );
    void bench!.load().then(() => {
      open(bench!.files.find((name) => protocolStartIn(bench!.code[name]!) > 0)!);
      const write = writeConsole(bench!, () => open(file));
      Object.assign(window, { netsplit: { write } });
    });
    return () => editor.destroy();
  };

  /** Where the protocol itself begins, after its types and messages. 0 if it's in another file. */
  const protocolStartIn = (text: string) => Math.max(0, text.search(/^.*LabProtocol</m));

  function open(name: string): void {
    file = name;
    const text = bench!.code[name]!;
    editor.open(text, name, protocolStartIn(text));
  }

  /** @param fileAndLine such as 'commit.ts:12' */
  function show(fileAndLine: string | null | undefined, message: string | null = null): void {
    const [name, line] = fileAndLine?.split(':') ?? [];
    if (name !== undefined && name !== file && name in bench!.code) open(name);
    editor.show(line === undefined ? null : Number(line), message);
  }

  function limitsOf(verdict: MeasureVerdict): string {
    const { minMean, maxMean, isBeyondLimits, isWorseThanTheory } = verdict;
    const sign = isBeyondLimits ? '✗' : '✓';
    if (minMean !== null) return `${sign} at least ${figure(minMean, verdict)}`;
    if (maxMean !== null) return `${sign} at most ${figure(maxMean, verdict)} on average`;
    return isWorseThanTheory ? 'differs' : '';
  }

  function outcomeOf(verdict: PropertyVerdict): string {
    const { kind, witnesses, runs } = verdict;
    const classes = `${witnesses.toLocaleString('en-GB')} of ${runs.toLocaleString('en-GB')} classes`;
    if (kind === 'sometimes') return `${isBroken(verdict) ? '✗' : '✓'} true in ${classes}`;
    return isBroken(verdict) ? `✗ broken in ${classes}` : '✓ held';
  }

  async function tryIt(): Promise<void> {
    editor.show(null, null);
    const { problem } = await bench!.try();
    if (problem?.file) show(`${problem.file}:${problem.line}`, problem.message);
  }

  async function begin(starter: Starter): Promise<void> {
    await bench!.begin(starter);
    chosenStarter = starter;
    open(file);
  }

  /** Downloads the changed files, in the format that `npm run grade` reads. */
  function save(): void {
    const saved = { format: LAB_CODE_FORMAT, lab: bench!.lab, code: bench!.changed };
    saveFile(new Blob([JSON.stringify(saved, null, 2)]), `${bench!.lab}.json`);
  }

  function restore(): void {
    bench!.restore();
    open(file);
  }

  onMount(() => () => bench?.remove());
</script>

{#snippet whatIf()}
  {#key bench?.round}
    <WhatIf play={(changes, before) => bench!.playAgain(changes, before)} changes={bench?.round?.changes} />
  {/key}
{/snippet}

<svelte:head><title>Write {lab?.title ?? 'a protocol'} · Netsplit</title></svelte:head>

{#if !bench || !lab}
  <PageNotFound />
{:else}
  {#snippet files()}
    {#if bench.files.length > 1}
      <Choice
        label="Files"
        options={bench.files.map((name) => ({ value: name, name }))}
        chosen={file}
        onchoose={open}
      />
    {:else}<span class="small dim">{file}</span>{/if}
    <Button look="plain" disabled={!isChanged} onclick={save}>Save it to hand in</Button>
    {#if bench.replaced}
      <span class="small">Where’s my code? <Button look="plain" onclick={restore}>Bring it back</Button></span>
    {/if}
  {/snippet}
  {#snippet actions()}
    <Button look="main" title="Ctrl+Enter" onclick={tryIt} disabled={trial?.isOver === false}>Try it</Button>
    <Button
      aria-pressed={bench.isUsed}
      disabled={!isChanged}
      title="From the next round on"
      onclick={() => bench.use(!bench.isUsed)}>Use it in class</Button
    >
    {#if trial?.isOver}
      <Button look="plain" onclick={() => (bench.trial = null)}>Start over</Button>
    {/if}
    {#if trial?.isOver === false}
      <p class="dim" role="status">{trial.done} of {trial.runs} classes…</p>
    {/if}
  {/snippet}
  <EditorLayout subtitle="Write it yourself: {lab.title}" {files} {mountEditor} {help} {actions}>
    {#if bench.storageProblem !== null}<p class="alarm" role="alert">{bench.storageProblem}</p>{/if}
    {#if !isChanged}
      <p class="small dim">This is the lab’s own protocol. Your node plays it anyway.</p>
    {/if}
    {#if bench.isUsed}
      <p>Your node plays this code from the next round on, if you joined the class in this browser.</p>
    {/if}
    {#if trial === null}
      <h2>What will you write?</h2>
      <ul class="starters">
        {#each STARTERS as [starter, name, description] (starter)}
          <li>
            <button type="button" aria-pressed={chosenStarter === starter} onclick={() => void begin(starter)}>
              <b>{name}</b>{description}
            </button>
          </li>
        {/each}
      </ul>
      {#if chosenStarter === 'bug'}
        <p role="status">The bug is in the code now. Press ‘Try it’ to see what it does to a class.</p>
      {/if}
      <p class="dim">
        ‘Try it’ plays your code in {RUNS} simulated classes with random faults, and in hundreds with a fault at a chosen
        message, or a student who presses a button at the worst moment. Then it shows the shortest one that breaks your code.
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
          chosen={played}
          onchoose={(what) => (played = what)}
        />
      {/if}
      {#if played === 'puzzle'}<LabPuzzles lab={lab.name} />
      {:else}{@render whatIf()}{/if}
    {/if}
    {#if !bench.isSaved}
      <p class="alarm">Your browser doesn’t keep what you write. Copy it before you leave.</p>
    {/if}
    {#if trial?.problem}
      {@const { file: where, line, message } = trial.problem}
      <div role="alert">
        <h2 class="alarm">It stopped{line === null ? '' : ` at line ${line}`}.</h2>
        <p>{message}</p>
        {#if where !== null && where !== file}<p class="dim">In {where}.</p>{/if}
      </div>
    {:else if trial?.isOver}
      {#if trial.shortest}
        {@const { says, isUsual, variant, nodes, messages, lost, actions: whatHappened, story, lines } = trial.shortest}
        {#if isUsual}
          <h2 data-testid="trial-{bench.hadBug ? 'mended' : 'passed'}" class:good={bench.hadBug}>
            {bench.hadBug ? 'You found the bug.' : 'It does what the lab’s own protocol does.'}
          </h2>
          <p><b>The lab’s own protocol fails here, too.</b> {says} Can you do better?</p>
        {:else}
          <h2 data-testid="violation" class="alarm">{says}</h2>
        {/if}
        <p>
          This is the shortest class that shows it: {nodes} students, {messages} messages{lost > 0
            ? `, ${lost} of them lost`
            : ''}. {whatHappened.join(' ')}
          {#if variant !== 'As it is'}<span class="dim">Variant: {variant}.</span>{/if}
        </p>
        {#if story}
          <div class="story">
            <StoryPicture {story} onchoose={(moment) => show(lines[moment])} />
          </div>
          <p class="small dim">Select a moment to see the line that ran.</p>
        {/if}
        {@render whatIf()}
      {:else}
        <h2 data-testid="trial-{bench.hadBug ? 'mended' : 'passed'}" class="good">
          {bench.hadBug ? 'You found the bug. ' : ''}Nothing broke it in {trial.runs.toLocaleString('en-GB')} classes.
        </h2>
        {#if trial.tried}<p>{trial.tried}.</p>{/if}
      {/if}
    {/if}
    {#if trial && variants.length > 0}
      <table class:old={!trial.isOver}>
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
            {#each trial.properties.filter((each) => each.variant === variant) as verdict (verdict.name)}
              <tr class:alarm={isBroken(verdict)}>
                <td colspan="3"><span class="dim">{PROPERTY_KIND_LABELS[verdict.kind]}:</span> {verdict.name}</td>
                <td>{outcomeOf(verdict)}</td>
              </tr>
            {/each}
            {#each trial.measures.filter((each) => each.variant === variant) as verdict (verdict.name)}
              <tr class:alarm={verdict.isBeyondLimits}>
                <td>{verdict.label}</td>
                <td>{figure(verdict.value, verdict)}</td>
                <td class="dim">{figure(verdict.theory, verdict)}</td>
                <td>{limitsOf(verdict)}</td>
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
    border: 1px solid var(--mark);
    border-radius: var(--radius);
    background: var(--raised);
    text-align: start;
  }

  .starters button:is(:hover, [aria-pressed='true']) {
    background: var(--sunk);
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
    color: var(--ink-2);
    font-weight: 400;
  }

  .round {
    padding-top: var(--gap-3);
    white-space: normal;
  }
</style>
