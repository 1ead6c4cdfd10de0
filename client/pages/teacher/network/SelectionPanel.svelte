<script lang="ts">
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { hasExercise } from '#src/course/contents.ts';
  import Code from '../../../views/code/Code.svelte';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import type { TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import Choice from '../../../ui/Choice.svelte';
  import ConfirmButton from '../../../ui/ConfirmButton.svelte';
  import { shortNameList } from '../../../views/words/sentences.ts';
  import LinkStatus from './LinkStatus.svelte';
  import { neighboursOf } from '../live/in-focus.ts';
  import NodeBeliefs from './NodeBeliefs.svelte';
  import NodeLinks from './NodeLinks.svelte';
  import NodePanel from './NodePanel.svelte';
  import type { TeacherPageState } from '../teacher-page-state.svelte.ts';
  import LinkRulePanel from './LinkRulePanel.svelte';

  /** The side panel for what the teacher has selected: some nodes, or a link. */
  interface Props {
    snapshot: TeacherSnapshot;
    classSnapshot: ClassSnapshot;
    pageState: TeacherPageState;
  }
  const { snapshot, classSnapshot, pageState }: Props = $props();
  const { activity, live } = $derived(snapshot);
  const offline = $derived(snapshot.server !== 'connected');

  const { classMoment } = $derived(classSnapshot);
  const { networkTools, selection } = $derived(pageState);
  const namesById = $derived(new Map<string, string>(classMoment.nodes.map((node) => [node.id, node.name])));
  const nameOf = (id: string): string => namesById.get(id) ?? classSnapshot.formerNameOf?.(id as NodeId) ?? id;
  const nodes = $derived(classMoment.nodes.filter(({ id }) => selection.nodes.includes(id)));
  const direction = $derived(selection.direction);
  const link = $derived(
    direction === null
      ? undefined
      : classMoment.links.find(
          ({ a, b }) => (a === direction.from && b === direction.to) || (a === direction.to && b === direction.from),
        ),
  );
  /** The selected link's two directions. Their order stays the same, whichever is selected. */
  const directionOptions = $derived(
    (link ? [link.a, link.b] : []).map((from) => {
      const to = from === link!.a ? link!.b : link!.a;
      return { value: from, name: `${nameOf(from)} → ${nameOf(to)}` };
    }),
  );
  const nodeNames = $derived(nodes.length === 1 ? nodes[0]!.name : shortNameList(nodes.map(({ name }) => name)));
  const node = $derived(nodes.length === 1 ? nodes[0] : undefined);
  /** The selected node as a player of the open lab, whose code is then shown. */
  const player = $derived(activity?.groups.flat().find(({ id }) => id === node?.id));
  /** The live class's plugs are its own, so that a click on a face and ‘Heal’ work on them. */
  const livePlug = $derived(
    live && node
      ? {
          isOut: live.activity.unplugged.includes(node.id),
          setOut: (isOut: boolean) =>
            pageState.press({ do: 'change live class', change: { do: 'plug', id: node.id, isIn: !isOut } }),
        }
      : undefined,
  );
</script>

{#snippet close()}
  <Button look="plain" title="Select nothing (Esc)" onclick={() => selection.clear()}>Close</Button>
{/snippet}

{#if direction}
  <section aria-labelledby="selected-link">
    <header class="flex-row">
      <h2 id="selected-link" tabindex="-1" data-selected>Link</h2>
      {@render close()}
    </header>
    <Choice
      label="Direction"
      options={directionOptions}
      chosen={direction.from}
      onchoose={(from) => from !== direction.from && selection.selectLink({ from, to: direction.from })}
    />
    <LinkRulePanel {direction} {networkTools} disabled={offline} />
    {#if link}<div class="more"><LinkStatus {link} {nameOf} /></div>{/if}
  </section>
{/if}
{#if nodes.length > 0}
  <section aria-labelledby="selected-nodes">
    <header class="flex-row">
      <h2 id="selected-nodes" tabindex="-1" data-selected>
        {node ? 'Node' : `${nodes.length} nodes`} <b>{nodeNames}</b>
      </h2>
      {#if !direction}{@render close()}{/if}
    </header>
    {#if node}<NodeBeliefs {node} {snapshot} {nameOf} />{/if}
    {#if !live && nodes.length < classMoment.nodes.length}
      <div class="walls flex-row wrap">
        <Button
          title="Their links to all others close"
          disabled={offline}
          onclick={() => void networkTools.wallOffSelection('cut')}
        >
          Wall off
        </Button>
        <Button
          title="Their links to all others stay open, but nothing arrives"
          disabled={offline}
          onclick={() => void networkTools.wallOffSelection('blackhole')}
        >
          Wall off silently
        </Button>
      </div>
    {/if}
    <NodePanel {nodes} {networkTools} plug={livePlug} disabled={offline} />
    {#if node}
      <div class="more">
        <NodeLinks {node} peerIds={live && neighboursOf(live.activity, node.id)} {classMoment} {pageState} {nameOf} />
        <!-- A click on any element with `data-by` opens the menu for hiding that student's words. -->
        <p><Button data-by={node.id}>Hide its name or words…</Button></p>
        <ConfirmButton
          label="Remove"
          name="Remove {node.name}"
          question="{node.name} is sent out of the room and its links close."
          confirm="Yes, remove it"
          onconfirm={() => void pageState.removeNodes([node.id])}
        />
      </div>
    {/if}
  </section>
{/if}
{#if activity && player && hasExercise(activity.name)}
  <section><Code lab={activity.name} selected={player} /></section>
{/if}

<style>
  .walls {
    margin-bottom: var(--gap-3);
  }

  header {
    align-items: baseline;
    justify-content: space-between;
    gap: var(--gap-3);
    margin-bottom: var(--gap-1);
  }

  h2 b {
    color: var(--text);
  }

  .more {
    margin-top: var(--gap-3);
  }

  section :global(.acts) {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    margin-block: var(--gap-2);
  }

  section :global(:is(.acts, .field, header) button) {
    min-height: max(28px, var(--min-control-size));
    padding-inline: 8px;
    font-size: var(--size-small);
  }

  section :global(.field button) {
    margin-block: 3px;
  }

  .more > :global(.confirm),
  .more > :global(button) {
    margin-top: var(--gap-2);
  }
</style>
