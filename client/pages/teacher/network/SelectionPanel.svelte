<script lang="ts">
  import type { NodeId } from '#src/node/vocabulary.ts';
  import Code from '../../../views/code/Code.svelte';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
  import Button from '../../../ui/Button.svelte';
  import Choice from '../../../ui/Choice.svelte';
  import ConfirmButton from '../../../ui/ConfirmButton.svelte';
  import { shortNameList } from '../../../views/words/sentences.ts';
  import LinkStatus from './LinkStatus.svelte';
  import NodeLinks from './NodeLinks.svelte';
  import NodePanel from './NodePanel.svelte';
  import type { TeacherPageState } from '../teacher-page-state.svelte.ts';
  import LinkRulePanel from './LinkRulePanel.svelte';

  /** The side panel for what the teacher has selected: some nodes, one link, or all links from or to one node. */
  interface Props {
    classSnapshot: ClassSnapshot;
    pageState: TeacherPageState;
    activity: TeacherActivityView | null;
    offline: boolean;
  }
  const { classSnapshot, pageState, activity, offline }: Props = $props();

  const { classMoment } = $derived(classSnapshot);
  const { networkTools, selection } = $derived(pageState);
  const namesById = $derived(new Map<string, string>(classMoment.nodes.map((node) => [node.id, node.name])));
  const nameOf = (id: string): string => namesById.get(id) ?? id;
  const selected = $derived(selection.current);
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
  /** The selected node as a player of the open lab, whose code is then shown. */
  const player = $derived(
    nodes.length === 1 ? activity?.groups.flat().find(({ id }) => id === nodes[0]!.id) : undefined,
  );
  const remove = (id: NodeId): void => void pageState.removeNodes([id]);
</script>

{#if selected.kind !== 'nothing'}
  <section aria-labelledby="selected">
    <header class="flex-row">
      <h2 id="selected">
        {#if selected.kind === 'nodes'}
          {nodes.length === 1 ? 'Node' : `${nodes.length} nodes`} <b>{nodeNames}</b>
        {:else if selected.kind === 'directions'}
          {selected.title}
        {:else}
          Link
        {/if}
      </h2>
      <Button look="plain" title="Select nothing (Esc)" onclick={() => selection.clear()}>Close</Button>
    </header>
    {#if selected.kind === 'link'}
      <Choice
        label="Direction"
        options={directionOptions}
        chosen={direction!.from}
        onchoose={(from) => from !== direction!.from && selection.selectLink({ from, to: direction!.from })}
      />
    {/if}
    {#if selected.kind === 'nodes'}
      <NodePanel {nodes} {networkTools} disabled={offline} />
      {#if nodes.length === 1}
        <div class="more">
          <NodeLinks node={nodes[0]!} {classMoment} {pageState} {nameOf} />
          <!-- A click on any element with `data-by` opens the menu for hiding that student's words. -->
          <p><Button data-by={nodes[0]!.id}>Hide its name or words…</Button></p>
          <ConfirmButton
            label="Remove"
            name="Remove {nodes[0]!.name}"
            question="{nodes[0]!.name} is sent out of the room and its links close."
            confirm="Yes, remove it"
            onconfirm={() => remove(nodes[0]!.id)}
          />
        </div>
      {/if}
    {:else}
      <LinkRulePanel directions={selection.directions} {networkTools} disabled={offline} />
      {#if link}<div class="more"><LinkStatus {link} {nameOf} /></div>{/if}
    {/if}
  </section>
  {#if activity && player}<section><Code lab={activity.name} selected={player} /></section>{/if}
{/if}

<style>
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
