<script lang="ts">
  import { untrack } from 'svelte';
  import { MAX_FANOUT, ROUND_MS, type RoomChoices } from '#src/room/choices.ts';
  import { isHidden } from '#src/room/hidden.ts';
  import { type QueuedRumour, queueOf, spreadOf } from '#src/protocols/epidemic/spread.ts';
  import { shortened } from '#src/node/trace/shortened.ts';
  import { classAuthors } from '../../../../views/board/authors.ts';
  import Button from '../../../../ui/Button.svelte';
  import type { NumberFieldSpec } from '../../../../ui/field.ts';
  import NumberField from '../../../../ui/NumberField.svelte';
  import Switch from '../../../../ui/Switch.svelte';
  import { getHidden } from '../../../../views/hidden-words.ts';
  import { drawnMesh } from '../../../../views/mesh/drawn-mesh.ts';
  import Legend from '../../../../views/mesh/Legend.svelte';
  import Words from '../../../../views/Words.svelte';
  import { RUMOURS } from '../../../../session/student/things-to-say.ts';
  import { PendingChanges } from '../../pending-changes.svelte.ts';
  import { rumourSentence, spreadInLab, withRumour } from './rumour.ts';
  import RumourQueue from './RumourQueue.svelte';
  import SpreadCurve from './SpreadCurve.svelte';
  import { simulatedStudents, type WatchProps } from '../watch.ts';
  import WatchLayout from '../WatchLayout.svelte';

  /** A rumour on its way through the class, beside a curve of who knows it and one of what it has cost. */
  const watch: WatchProps = $props();
  const hidden = getHidden();
  const { classSnapshot, lesson, teacher } = $derived(watch);
  const { scene, traceIndex } = $derived(classSnapshot);
  const lab = $derived(lesson?.name === 'rumours' && lesson.groups.length > 0 ? lesson : null);
  const choices = $derived(teacher?.snapshot.network.choices ?? null);

  const nodes = $derived.by(() => {
    const players = lab && new Set(lab.groups.flat().map(({ id }) => id));
    return scene.nodes.filter(({ id, state }) => players?.has(id) ?? state !== null);
  });
  const incarnations = $derived(new Map(nodes.map(({ id, incarnation }) => [id, incarnation])));
  const spread = $derived.by(() => {
    const { at } = scene;
    if (lab) return spreadInLab(traceIndex.notesOf(lab.name), lab.round, at);
    return spreadOf(traceIndex.notesOf('epidemic'), { at, edition: choices?.rumourEdition ?? null, incarnations });
  });
  /** Hiding a rumour's words takes it out of the queue. */
  const queue = $derived.by(() => {
    if (teacher === null || lesson !== null) return [];
    return queueOf(traceIndex.notesOf('epidemic'), incarnations).filter(
      ({ by, text }) => !isHidden(hidden(), by, text),
    );
  });
  const authorOf = $derived(classAuthors(new Map(scene.nodes.map(({ id, name }) => [id, name]))));
  const starter = $derived(spread && authorOf(spread.starter));
  const color = $derived(starter?.colour ?? 'var(--accent)');
  const mesh = $derived(withRumour(drawnMesh(scene, lab), spread, color));

  const sentence = $derived.by(() => {
    if (spread === null && queue.length > 0) return 'Which rumour shall we spread?';
    if (spread === null)
      return lab ? 'One of you is choosing a rumour.' : 'There’s no rumour yet. Start one on your phone.';
    if (lab) return `${spread.knowers.length} of ${nodes.length} know the rumour.`;
    return rumourSentence(spread, { nodes, at: scene.at });
  });

  /** The curves end a moment after the last node has heard the rumour. In the lab, calls after that don't count. */
  const curves = $derived.by(() => {
    if (spread === null) return null;
    const { knowers, startedAt } = spread;
    const lastHeardAt = knowers.at(-1)?.at ?? startedAt;
    const isOver = knowers.length >= nodes.length;
    const tellings = spread.tellings.filter(({ at }) => !lab || !isOver || at <= lastHeardAt + 500);
    const seconds = Math.ceil((Math.max(lastHeardAt, tellings.at(-1)?.at ?? 0) - startedAt) / 1_000) + 1;
    return { tellings, seconds, to: startedAt + 1_000 * seconds };
  });

  const edits = new PendingChanges<RoomChoices>(
    () => choices!,
    (changed) => teacher!.actions.change({ do: 'choose', choices: changed }),
  );
  const disabled = $derived(teacher?.snapshot.server !== 'connected');
  const simulated = $derived(teacher ? simulatedStudents(teacher.snapshot) : []);
  let simulatedCount = 0;

  function start({ by: id, text }: Omit<QueuedRumour, 'edition'>): void {
    void teacher!.pageState.networkTools.perform([{ do: 'act', act: { do: 'rumour', id, text } }]);
  }

  /** Everybody first forgets the last rumour, so that the new one has no rival, whatever its starter has heard. */
  async function replaceRumour(rumour: Omit<QueuedRumour, 'edition'>): Promise<void> {
    await edits.set({ rumourEdition: edits.shown.rumourEdition + 1 });
    if (edits.problem === null) start(rumour);
  }

  /** The first rumour needs no picking. Those that were left over at ‘Start again’ do. */
  const firstStarter = $derived(
    spread === null && !disabled && queue[0]?.edition === choices?.rumourEdition ? queue[0]?.by : undefined,
  );
  $effect(() => {
    if (firstStarter !== undefined) untrack(() => start(queue[0]!));
  });

  function simulateRumour(): void {
    const { id } = simulated[simulatedCount % simulated.length]!;
    const text = RUMOURS[simulatedCount % RUMOURS.length]!;
    simulatedCount += 1;
    void replaceRumour({ by: id, text });
  }

  const FANOUT: NumberFieldSpec = {
    name: 'fanout',
    label: 'Each tells',
    unit: 'others',
    scale: 1,
    placeholder: '',
    stops: [1, 2, 3, 4, 6, MAX_FANOUT],
    min: 1,
    max: MAX_FANOUT,
  };
  const ROUND: NumberFieldSpec = {
    name: 'roundMs',
    label: 'A hop takes',
    unit: 's',
    scale: 1_000,
    placeholder: '',
    stops: [ROUND_MS.min, 500, 1_000, 1_500, 2_000, 3_000, 5_000, ROUND_MS.max],
    min: ROUND_MS.min,
    max: ROUND_MS.max,
  };
</script>

{#snippet controls()}
  {@const { fanout, roundMs, antiEntropy, rumourEdition } = edits.shown}
  <div class="field">
    <NumberField field={FANOUT} {disabled} value={fanout} onset={(to = fanout) => void edits.set({ fanout: to })} />
  </div>
  <div class="field">
    <NumberField field={ROUND} {disabled} value={roundMs} onset={(to = roundMs) => void edits.set({ roundMs: to })} />
  </div>
  <div>
    <Switch
      label="Nodes ask for news"
      {disabled}
      on={antiEntropy}
      onchange={(on) => void edits.set({ antiEntropy: on })}
    />
  </div>
  <div class="beside">
    {#if simulated.length > 0}<Button {disabled} onclick={simulateRumour}>Simulate a rumour</Button>{/if}
    <Button look="plain" {disabled} onclick={() => void edits.set({ rumourEdition: rumourEdition + 1 })}
      >Start again</Button
    >
  </div>
  {#if edits.problem}<p class="alarm" role="alert">{edits.problem}</p>{/if}
{/snippet}

{#snippet legend()}
  <div class="legend" style:--color={color}>
    <Legend nodes={[]} links={mesh.links.filter(({ look, walled }) => look === 'cut' && !walled)}>
      {#if spread}
        <li><span class="disc">2</span> {lab ? 'heard it in round 2' : 'knows it, after 2 hops'}</li>
        <li><span class="arrow"></span> heard it this way</li>
        {#if spread.knowers.some(({ hasAsked }) => hasAsked)}
          <li><span class="arrow asked"></span> got it by asking</li>
        {/if}
      {/if}
    </Legend>
  </div>
{/snippet}

<WatchLayout
  name="gossip"
  {watch}
  {sentence}
  {mesh}
  protocol={lab?.name ?? 'epidemic'}
  meshShare={0.68}
  controls={lesson ? undefined : controls}
  {legend}
>
  <div class="side">
    {#if spread && curves}
      {@const { startedAt: from, knowers, questions } = spread}
      {@const { tellings, seconds, to } = curves}
      {@const messages = tellings.reduce((sum, { count }) => sum + count, 0)}
      <div class="curves">
        <p class="rumour">
          <span class="dim" data-by={spread.starter}>{starter?.name}’s rumour:</span>
          <b style:color>‘<Words by={spread.starter} text={spread.text} drawn={shortened} />’</b>
        </p>
        <SpreadCurve
          data-testid="knowers"
          label="of {nodes.length} know it"
          steps={knowers.map(({ at }) => ({ at, count: 1 }))}
          {from}
          {to}
          top={Math.max(nodes.length, knowers.length)}
          topName="everybody"
          {color}
        />
        <SpreadCurve
          label="{lab ? 'call' : 'message'}{messages === 1 ? '' : 's'}{questions > 0
            ? `, plus ${questions} to ask for news`
            : ''}"
          steps={tellings}
          {from}
          {to}
          top={Math.max(nodes.length, messages)}
          color="var(--ink)"
        />
        <p class="axis dim"><span>0</span><span>{seconds} seconds</span></p>
      </div>
    {:else if choices && !lesson}
      <p class="rumour dim">
        Each node that hears a rumour tells {choices.fanout === 1 ? 'one other' : `${choices.fanout} others`} at random, and
        then stops. Will everybody hear it?
      </p>
    {/if}
    {#if queue.length > 0}
      <RumourQueue
        {queue}
        nameOf={(id) => authorOf(id)!.name}
        {disabled}
        onpick={(rumour) => void replaceRumour(rumour)}
      />
    {/if}
  </div>
</WatchLayout>

<style>
  .side {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: var(--gap-1);
    height: 100%;
    padding-inline-end: var(--gap-1);
  }

  .curves {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr) minmax(0, 1fr) auto;
    gap: var(--gap-1);
  }

  .rumour {
    font-size: clamp(var(--size-text), 1.9cqw, 1.7rem);
    line-height: 1.25;
  }

  .axis {
    display: flex;
    justify-content: space-between;
    margin-top: calc(-1 * var(--gap-1));
  }

  .field {
    width: min(100%, 20rem);
  }

  .legend :global(.marks) {
    color: var(--ink);
  }

  .disc {
    display: inline-grid;
    place-content: center;
    width: 1.5em;
    height: 1.5em;
    border-radius: 50%;
    background: var(--color);
    color: var(--surface);
    font-weight: 700;
  }

  .arrow {
    width: 2em;
    border-top: 3.5px solid var(--color);
  }

  .asked {
    border-top-style: dashed;
  }
</style>
