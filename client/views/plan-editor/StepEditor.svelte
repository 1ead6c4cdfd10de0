<script lang="ts">
  import { DEFAULT_TASK } from '#src/lesson/board-scene/steps.ts';
  import { LABS } from '#src/course/contents.ts';
  import { PUZZLES } from '#src/course/puzzles.ts';
  import { EXAMPLE_GROUPS, EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
  import { MAX_LENGTHS } from '#src/lesson/plan/check.ts';
  import type { PlanStep } from '#src/lesson/plan/plan.ts';
  import { type Watch, WATCH_TITLES, WATCHES } from '#src/room/choices.ts';
  import { site } from '../../route.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import LabEditor from './LabEditor.svelte';
  import QuestionEditor from './QuestionEditor.svelte';

  const { step, onchange }: { step: PlanStep; onchange: (step: PlanStep) => void } = $props();

  /** Changes what the step does, and keeps its notes. */
  const replace = (content: PlanStep) => onchange({ ...content, ...(step.notes && { notes: step.notes }) });

  const WHAT_HAPPENS: { readonly [Name in Watch]: string } = {
    board:
      'Everybody adds a thing to a list. ‘Next’ splits the class, heals it, and shows what was lost. Then the sides disagree, and a clock goes wrong.',
    gossip: 'A student starts a rumour, and the class watches it spread.',
    clocks: 'Students pass notes, and the class compares their vector clocks.',
    leader: 'The class elects a leader with Raft, and students pull its plug.',
  };
  const labTitle = (name: string | undefined) => LABS.find((lab) => lab.name === name)?.title;
</script>

<div class="stack">
  {#if 'lab' in step}
    <LabEditor {step} onchange={replace} />
  {:else if 'question' in step}
    <QuestionEditor {step} onchange={replace} />
  {:else if 'watch' in step}
    <select
      aria-label="Free play"
      value={step.watch}
      onchange={({ currentTarget }) => replace({ watch: currentTarget.value as Watch })}
    >
      {#each WATCHES as name (name)}<option value={name}>{WATCH_TITLES[name]}</option>{/each}
    </select>
    <p class="dim">{WHAT_HAPPENS[step.watch]}</p>
    {#if step.watch === 'board'}
      <label
        ><span class="small dim">The task, if you want another one</span><input
          maxlength={MAX_LENGTHS.task}
          placeholder={DEFAULT_TASK}
          value={step.task ?? ''}
          oninput={({ currentTarget: { value } }) => replace({ watch: 'board', ...(value && { task: value }) })}
        /></label
      >
    {/if}
  {:else if 'example' in step}
    <select
      aria-label="Example"
      value={step.example}
      onchange={({ currentTarget }) => replace({ example: currentTarget.value })}
    >
      {#each EXAMPLE_GROUPS as { title, examples } (title)}
        <optgroup label={title}>
          {#each examples as { name, title, term } (name)}<option value={name}>{title}: {term}</option>{/each}
        </optgroup>
      {/each}
    </select>
    <p class="dim">
      {EXAMPLES.find(({ name }) => name === step.example)?.story}
      <a href="{site.playground}#{step.example}" target="_blank">Try it yourself</a>
    </p>
  {:else}
    <select
      aria-label="Puzzle"
      value={step.puzzle}
      onchange={({ currentTarget }) => replace({ puzzle: currentTarget.value })}
    >
      {#each PUZZLES as [name, { title, lab, moves }] (name)}
        <option value={name}>{title} (‘{labTitle(lab)}’, {moves === 1 ? '1 move' : `${moves} moves`})</option>
      {/each}
    </select>
    {#await PUZZLES.get(step.puzzle)
      ?.load()
      .catch(() => undefined) then loaded}
      <Boundary what="this puzzle">
        <p class="dim">
          Students lose, delay or repeat messages on their own phones. {loaded?.default.setup}
          <b>{loaded?.default.goal}</b> <a href="{site.puzzles}#{step.puzzle}" target="_blank">Try it yourself</a>
        </p>
      </Boundary>
    {/await}
  {/if}
  <label
    ><span class="small dim"
      >Your notes. Students never get them, and on the projector they stay closed until you open them</span
    ><textarea
      rows="1"
      maxlength={MAX_LENGTHS.notes}
      value={step.notes ?? ''}
      oninput={({ currentTarget }) => onchange({ ...step, notes: currentTarget.value })}></textarea></label
  >
</div>
