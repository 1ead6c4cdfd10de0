<script lang="ts">
  import { untrack } from 'svelte';
  import { MAX_FANOUT, ROUND_MS, type ProtocolOptions } from '#src/room/protocol-options.ts';
  import { isHidden } from '#src/room/hidden.ts';
  import { type QueuedRumour, queuedRumours, latestSpread } from '#src/protocols/epidemic/spread.ts';
  import { shortened } from '#src/node/trace/shortened.ts';
  import { classAuthors } from '../../../../views/board/authors.ts';
  import Button from '../../../../ui/Button.svelte';
  import type { NumberFieldSpec } from '../../../../ui/field.ts';
  import NumberField from '../../../../ui/NumberField.svelte';
  import Switch from '../../../../ui/Switch.svelte';
  import { getHidden } from '../../../../views/hidden-words.ts';
  import { type DrawnMesh, drawnMesh } from '../../../../views/mesh/drawn-mesh.ts';
  import Legend from '../../../../views/mesh/Legend.svelte';
  import Words from '../../../../views/Words.svelte';
  import { RUMOURS } from '../../../../session/student/things-to-say.ts';
  import { PendingChanges } from '../../pending-changes.svelte.ts';
  import { rumourSentence, spreadInLab, withRumour, rumourPanel } from './rumour.ts';
  import RumourQueue from './RumourQueue.svelte';
  import SpreadCurve from './SpreadCurve.svelte';
  import { activeSimulatedStudents, type ServiceViewProps } from '../service-view.ts';
  import ServiceViewLayout from '../ServiceViewLayout.svelte';
  import Choice from '../../../../ui/Choice.svelte';
  import ServicePicture from '../ServicePicture.svelte';

  /**
   * The view of gossip: a rumour on its way through the mesh, beside a tree of who told whom or, on request,
   * curves of its reach and its cost. It's read from the events (annotations) that the protocol `epidemic` records, or the
   * lab ‘Rumours’ while that is open. Raising `rumourEdition` makes all nodes forget their rumour.
   */
  const viewProps: ServiceViewProps = $props();
  const hidden = getHidden();
  const { classSnapshot, activity, teacher } = $derived(viewProps);
  const { classMoment, traceIndex } = $derived(classSnapshot);
  const lab = $derived(activity?.name === 'rumours' && activity.groups.length > 0 ? activity : null);
  const options = $derived(teacher?.snapshot.roomState.choices ?? null);

  /** The nodes that take part in the lab or, outside the lab, all nodes that report a state. */
  const nodes = $derived.by(() => {
    const labNodeIds = lab && new Set(lab.groups.flat().map(({ id }) => id));
    return classMoment.nodes.filter(({ id, state }) => labNodeIds?.has(id) ?? state !== null);
  });
  const incarnations = $derived(new Map(nodes.map(({ id, incarnation }) => [id, incarnation])));
  const spread = $derived.by(() => {
    const { at } = classMoment;
    if (lab) return spreadInLab(traceIndex.annotationsOf(lab.name), lab.round, at);
    return latestSpread(traceIndex.annotationsOf('epidemic'), {
      at,
      edition: options?.rumourEdition ?? null,
      incarnations,
    });
  });
  /** The rumours that students have written, and that wait for the teacher. Hidden ones are left out. */
  const queue = $derived.by(() => {
    if (teacher === null || activity !== null) return [];
    return queuedRumours(traceIndex.annotationsOf('epidemic'), incarnations).filter(
      ({ author, text }) => !isHidden(hidden(), author, text),
    );
  });
  const authorOf = $derived(classAuthors(new Map(classMoment.nodes.map(({ id, name }) => [id, name]))));
  const starter = $derived(spread && authorOf(spread.starter));
  const color = 'var(--hue-blue)';
  const PANELS = [
    { value: 'tree', name: 'Who told whom' },
    { value: 'curves', name: 'Curves' },
  ] as const;
  let panel = $state<'tree' | 'curves'>('tree');
  const mesh = $derived(withRumour(drawnMesh(classMoment, lab), spread, color));

  const headline = $derived.by(() => {
    if (spread === null && queue.length > 0) return 'Which rumour shall we spread?';
    if (spread === null)
      return lab ? 'One of you is choosing a rumour.' : 'There’s no rumour yet. Start one on your phone.';
    if (lab) return `${spread.informed.length} of ${nodes.length} know the rumour.`;
    return rumourSentence(spread, { nodes, at: classMoment.at });
  });

  const LATE_PUSH_GRACE_MS = 500;

  /** The curves end a moment after the last node has heard the rumour. In the lab, later pushes aren't counted. */
  const curves = $derived.by(() => {
    if (spread === null) return null;
    const { informed, startedAt } = spread;
    const lastHeardAt = informed.at(-1)?.at ?? startedAt;
    const haveAllHeard = informed.length >= nodes.length;
    const pushes = spread.pushes.filter(({ at }) => !lab || !haveAllHeard || at <= lastHeardAt + LATE_PUSH_GRACE_MS);
    const seconds = Math.ceil((Math.max(lastHeardAt, pushes.at(-1)?.at ?? 0) - startedAt) / 1_000) + 1;
    return { pushes, seconds, endsAt: startedAt + 1_000 * seconds };
  });

  const optionEdits = new PendingChanges<ProtocolOptions>(
    () => options!,
    (changed) => teacher!.actions.change({ do: 'choose', choices: changed }),
  );
  const disabled = $derived(teacher?.snapshot.server !== 'connected');
  const simulatedNodes = $derived(teacher ? activeSimulatedStudents(teacher.snapshot) : []);
  let simulatedRumourCount = 0;

  function startRumour({ author: id, text }: Omit<QueuedRumour, 'edition'>): void {
    void teacher!.pageState.networkTools.sendAndReport([{ do: 'act', act: { do: 'rumour', id, text } }]);
  }

  /** Everybody first forgets the last rumour, so that the new one doesn't have to compete with it. */
  async function replaceRumour(rumour: Omit<QueuedRumour, 'edition'>): Promise<void> {
    await optionEdits.set({ rumourEdition: optionEdits.current.rumourEdition + 1 });
    if (optionEdits.problem === null) startRumour(rumour);
  }

  /**
   * The author of the rumour that starts by itself: the first in the queue, while no rumour is spreading. One that was
   * written before the last reset waits for the teacher to pick it.
   */
  const autoStartAuthor = $derived(
    spread === null && !disabled && queue[0]?.edition === options?.rumourEdition ? queue[0]?.author : undefined,
  );
  $effect(() => {
    if (autoStartAuthor !== undefined) untrack(() => startRumour(queue[0]!));
  });

  function simulateRumour(): void {
    const { id } = simulatedNodes[simulatedRumourCount % simulatedNodes.length]!;
    const text = RUMOURS[simulatedRumourCount % RUMOURS.length]!;
    simulatedRumourCount += 1;
    void replaceRumour({ author: id, text });
  }

  const FANOUT_FIELD: NumberFieldSpec = {
    name: 'fanout',
    label: 'Each tells',
    unit: 'others',
    scale: 1,
    placeholder: '',
    stops: [1, 2, 3, 4, 6, MAX_FANOUT],
    min: 1,
    max: MAX_FANOUT,
  };
  const HOP_TIME_FIELD: NumberFieldSpec = {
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
  {@const { fanout, roundMs, antiEntropy, rumourEdition } = optionEdits.current}
  <div class="field">
    <NumberField
      field={FANOUT_FIELD}
      {disabled}
      value={fanout}
      onset={(value = fanout) => void optionEdits.set({ fanout: value })}
    />
  </div>
  <div class="field">
    <NumberField
      field={HOP_TIME_FIELD}
      {disabled}
      value={roundMs}
      onset={(value = roundMs) => void optionEdits.set({ roundMs: value })}
    />
  </div>
  <div>
    <Switch
      label="Nodes ask for news"
      {disabled}
      on={antiEntropy}
      onchange={(on) => void optionEdits.set({ antiEntropy: on })}
    />
  </div>
  <div class="flex-row">
    {#if simulatedNodes.length > 0}<Button {disabled} onclick={simulateRumour}>Simulate a rumour</Button>{/if}
    <Button look="plain" {disabled} onclick={() => void optionEdits.set({ rumourEdition: rumourEdition + 1 })}
      >Start again</Button
    >
  </div>
  {#if optionEdits.problem}<p class="alarm" role="alert">{optionEdits.problem}</p>{/if}
{/snippet}

{#snippet legend(shownMesh: DrawnMesh)}
  <div class="legend" style:--color={color}>
    <Legend
      nodes={shownMesh.nodes.filter(({ look }) => look !== 'joined')}
      links={shownMesh.links.filter(({ look, isAcrossWall }) => look !== 'clear' && !isAcrossWall)}
    >
      {#if spread}
        <li><span class="disc"></span> knows the rumour</li>
      {/if}
    </Legend>
  </div>
{/snippet}

<ServiceViewLayout
  service="gossip"
  {viewProps}
  {headline}
  {mesh}
  protocol={lab?.name ?? 'epidemic'}
  meshShare={0.5}
  controls={activity ? undefined : controls}
  {legend}
>
  <div class="tool">
    <Choice label="Beside the class" options={PANELS} chosen={panel} onchoose={(name) => (panel = name)} />
  </div>
  {#if spread && curves}
    {@const { startedAt, informed, pullCount } = spread}
    {@const { pushes, seconds, endsAt } = curves}
    {@const messageCount = pushes.reduce((sum, { count }) => sum + count, 0)}

    <p class="rumour">
      <span class="muted" data-by={spread.starter}>{starter?.name}’s rumour:</span>
      <b style:color>‘<Words author={spread.starter} text={spread.text} format={shortened} />’</b>
    </p>
    {#if panel === 'tree'}<ServicePicture panel={rumourPanel(spread, nodes)} cast={nodes} />{:else}<div class="curves">
        <SpreadCurve
          data-testid="knowers"
          label="of {nodes.length} know it"
          steps={informed.map(({ at }) => ({ at, count: 1 }))}
          startsAt={startedAt}
          {endsAt}
          maxValue={Math.max(nodes.length, informed.length)}
          maxLabel="everybody"
          {color}
        />
        <SpreadCurve
          label="{lab ? 'call' : 'message'}{messageCount === 1 ? '' : 's'}{pullCount > 0
            ? `, plus ${pullCount} to ask for news`
            : ''}"
          steps={pushes}
          startsAt={startedAt}
          {endsAt}
          maxValue={Math.max(nodes.length, messageCount)}
          color="var(--text)"
        />
        <p class="axis muted"><span>0</span><span>{seconds} seconds</span></p>
      </div>
    {/if}
  {:else if options && !activity}
    <p class="rumour muted">
      Each node that hears a rumour tells {options.fanout === 1 ? 'one other' : `${options.fanout} others`} at random, and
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
</ServiceViewLayout>

<style>
  .curves {
    display: grid;
    flex: 1;
    grid-template-rows: minmax(0, 1fr) minmax(0, 1fr) auto;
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

  .legend :global(.legend-items) {
    color: var(--text);
  }

  .disc {
    width: 1.3em;
    height: 1.3em;
    border-radius: 50%;
    background: var(--color);
  }
</style>
