<script lang="ts">
  import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
  import type { ClassMoment, MomentNode } from '#src/lesson/observer/class-moment.ts';
  import Button from '../../ui/Button.svelte';
  import InTurn from '../../ui/InTurn.svelte';
  import { LOOK_WORDS, lookOfObserved } from '../marks/node-look.ts';
  import NodeDisc from '../marks/NodeDisc.svelte';
  import Wall from '../marks/Wall.svelte';
  import { conditionWords, ruleWords } from '../words/rule-words.ts';
  import { classGroupsOf, rulesOf, unpluggerOf } from './class-groups.ts';
  import type { Selection } from './stage-state.svelte.ts';

  /**
   * The class outside the live class: a face for each node, a box for each team, and a wall between the sides of a
   * partition. Its nodes may all be linked to each other, so only links with faults are listed. A click selects a face,
   * or lets go of it.
   */
  interface Props {
    /** For screen readers. */
    label: string;
    classMoment: ClassMoment;
    teams: TeacherActivityView['groups'];
    selection: Selection;
  }
  const { label, classMoment, teams, selection }: Props = $props();

  const MAX_LISTED_FAULTS = 4;

  const { nodes } = $derived(classMoment);
  const { sides, bridges, faultyLinks } = $derived(classGroupsOf(classMoment, teams));
  const faults = $derived(rulesOf(faultyLinks));
  const playersById = $derived(new Map(teams.flat().map((player) => [player.id, player])));
  const facePx = $derived(nodes.length <= 12 ? 64 : nodes.length <= 40 ? 44 : 30);
  const nameOf = (id: string) => nodes.find((node) => node.id === id)?.name;

  /** What is wrong with a node. Empty if nothing is. */
  function troubleOf(node: MomentNode): string {
    const [look, unplugger] = [lookOfObserved(node), unpluggerOf(node)];
    const state = unplugger ? `unplugged by ${unplugger}` : look === 'joined' ? '' : LOOK_WORDS[look];
    return [state, conditionWords(node.condition)].filter((words) => words !== '').join(', ');
  }

  /** Its role in the open lab. Empty if none is open. */
  function roleOf({ id }: MomentNode): string {
    const player = playersById.get(id);
    return teams.length > 0 ? (player?.revealedSecret ?? player?.roleTitle ?? 'watches') : '';
  }
</script>

{#snippet faces(group: readonly MomentNode[], isTeam: boolean)}
  <ul class={{ team: isTeam }}>
    {#each group as node (node.id)}
      {const [trouble, role] = $derived([troubleOf(node), roleOf(node)])}
      {const description = $derived([trouble, role].filter((words) => words !== '').join(', ') || LOOK_WORDS.joined)}
      <InTurn>
        <li>
          <button
            type="button"
            aria-label="{node.name}: {description}"
            title="{node.name}: {description}"
            aria-pressed={selection.nodes.includes(node.id)}
            onclick={() => selection.selectNode(node.id, /* extend */ true)}
          >
            <NodeDisc look={lookOfObserved(node)} face={node.face} size={facePx} />
            <b class="truncate">{node.name}</b>
            <span class="truncate {trouble ? 'alarm' : 'muted'}">{trouble || role}</span>
          </button>
        </li>
      </InTurn>
    {/each}
  </ul>
{/snippet}

<div class="class" role="group" aria-label={label} style:--face="{facePx}px">
  <div class="sides">
    {#each sides as side, nth (nth)}
      {#if nth > 0}<Wall />{/if}
      {#if nth === 1 && bridges.length > 0}
        <div class="side bridges" role="group" aria-label="On both sides">{@render faces(bridges, false)}</div>
        <Wall />
      {/if}
      <div
        class="side"
        role={sides.length > 1 ? 'group' : undefined}
        aria-label={sides.length > 1 ? `Side ${nth + 1}` : undefined}
        style:flex-grow={side.flat().length}
      >
        {#each side as team (team[0]!.id)}{@render faces(team, playersById.has(team[0]!.id))}{/each}
      </div>
    {/each}
  </div>
  {#if faults.length > 0}
    <div class="flex-row wrap faults" role="group" aria-label="Links with faults">
      {#each faults.slice(0, MAX_LISTED_FAULTS) as rule (rule.from + rule.to)}
        <Button look="plain" onclick={() => selection.selectLink({ from: rule.from, to: rule.to })}>
          <span class="alarm">{nameOf(rule.from)} → {nameOf(rule.to)}: {ruleWords(rule)}</span>
        </Button>
      {/each}
      {#if faults.length > MAX_LISTED_FAULTS}<span class="muted">
          and {faults.length - MAX_LISTED_FAULTS} more
        </span>{/if}
    </div>
  {/if}
</div>

<style>
  .class {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    min-height: 0;
  }

  .sides {
    display: flex;
    gap: var(--gap-2);
    overflow: auto;
  }

  .side {
    flex: 1 1 6rem;
    display: flex;
    flex-wrap: wrap;
    place-content: safe center;
    gap: var(--gap-2);
  }

  .bridges {
    flex-grow: 0;
  }

  ul {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
  }

  .team {
    border-radius: var(--radius-large);
    background: var(--panel-color);
  }

  li button {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
    /* A phone has room for three sides. */
    width: min(2 * var(--face), 24vw);
    padding: 2px;
    border: 2px solid transparent;
    border-radius: var(--radius-large);
    font-size: clamp(var(--size-tiny), 0.3 * var(--face), var(--size-text));
    line-height: 1.2;
  }

  li button:hover {
    border-color: var(--border-strong);
  }

  li button[aria-pressed='true'] {
    border-color: var(--focus);
  }

  li :is(b, span) {
    max-width: 100%;
    min-height: 1.2em;
  }

  .faults :global(button) {
    max-width: 100%;
    white-space: normal;
    text-align: start;
  }
</style>
