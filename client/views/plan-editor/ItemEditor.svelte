<script lang="ts">
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { LABS } from '#src/course/contents.ts';
  import { PUZZLES } from '#src/course/puzzles.ts';
  import { EXAMPLE_GROUPS, EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
  import { counted } from '#src/lesson/lab-kit/wording.ts';
  import { MAX_LENGTHS, MAX_MINUTES } from '#src/lesson/plan/check.ts';
  import {
    type Item,
    CLASS_LABS,
    type LabItem,
    titleOf,
    type Watch,
    WATCHES,
    type WatchItem,
  } from '#src/lesson/plan/plan.ts';
  import { site } from '../../route.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import LabEditor from './LabEditor.svelte';
  import QuestionEditor from './QuestionEditor.svelte';
  import { DEFAULT_TASK } from '#src/lesson/lab-kit/class-play.ts';

  /**
   * Edits one item of a lesson plan, with its speaker's notes. An item is a lab, a question, an example of merging, a
   * puzzle, or something for the whole class (`watch`): the live class, or the labs on the board.
   */
  const { item, onchange }: { item: Item; onchange: (item: Item) => void } = $props();

  /** Changes what the item does, and keeps its speaker's notes. */
  const replaceContent = (content: Item) => onchange({ ...content, ...(item.notes && { notes: item.notes }) });

  const WATCH_DESCRIPTIONS: { readonly [Name in Watch]: string } = {
    board: 'Three labs in a row: ‘One list, two sides’, ‘The sides disagree’ and ‘A wrong clock’.',
    gossip: 'The live class: students add things, and the projector shows how each spreads.',
    clocks: 'The live class: the projector compares the vector clocks of two things.',
    merge: 'The live class: the projector shows what last write wins, Yjs and Automerge keep.',
    leader: 'The live class: the nodes elect a leader with Raft, and students pull its plug.',
  };
  const labTitle = (name: string | undefined) => LABS.find((lab) => lab.name === name)?.title;
</script>

{#snippet taskInput(content: LabItem | WatchItem, task = '')}
  <label>
    <span class="small muted">The task, if you want another one</span><input
      maxlength={MAX_LENGTHS.task}
      placeholder={DEFAULT_TASK}
      value={task}
      oninput={({ currentTarget: { value } }) => replaceContent({ ...content, ...(value && { task: value }) })}
    />
  </label>
{/snippet}

<div class="stack">
  {#if 'lab' in item}
    <LabEditor {item} onchange={replaceContent} />
    {#if CLASS_LABS.includes(item.lab)}{@render taskInput({ lab: item.lab }, item.task)}{/if}
  {:else if 'question' in item}
    <QuestionEditor {item} onchange={replaceContent} />
  {:else if 'watch' in item}
    <select
      aria-label="What the class watches"
      value={item.watch}
      onchange={({ currentTarget }) => replaceContent({ watch: currentTarget.value as Watch })}
    >
      {#each WATCHES as watch (watch)}<option value={watch}>{titleOf({ watch }, CATALOGUE)}</option>{/each}
    </select>
    <p class="muted">{WATCH_DESCRIPTIONS[item.watch]}</p>
    {#if item.watch === 'board'}{@render taskInput({ watch: 'board' }, item.task)}
    {:else}
      {const { watch } = $derived(item)}
      <label>
        <span class="small muted">Minutes for the students to break it by themselves, if you want that</span><input
          type="number"
          min="1"
          max={MAX_MINUTES}
          value={item.minutes}
          oninput={({ currentTarget: { valueAsNumber } }) =>
            replaceContent({ watch, ...(valueAsNumber && { minutes: valueAsNumber }) })}
        />
      </label>
    {/if}
  {:else if 'example' in item}
    <select
      aria-label="Example"
      value={item.example}
      onchange={({ currentTarget }) => replaceContent({ example: currentTarget.value })}
    >
      {#each EXAMPLE_GROUPS as { title, examples } (title)}
        <optgroup label={title}>
          {#each examples as { name, title, term } (name)}<option value={name}>{title}: {term}</option>{/each}
        </optgroup>
      {/each}
    </select>
    <p class="muted">
      {EXAMPLES.find(({ name }) => name === item.example)?.description}
      <a href="{site.playground}#{item.example}" target="_blank">Try it yourself</a>
    </p>
  {:else}
    <select
      aria-label="Puzzle"
      value={item.puzzle}
      onchange={({ currentTarget }) => replaceContent({ puzzle: currentTarget.value })}
    >
      {#each PUZZLES as [name, { title, lab, moves }] (name)}
        <option value={name}>{title} (‘{labTitle(lab)}’, {counted(moves, 'move')})</option>
      {/each}
    </select>
    {#await PUZZLES.get(item.puzzle)
      ?.load()
      .catch(() => undefined) then puzzleModule}
      <Boundary what="this puzzle">
        <p class="muted">
          Students lose, delay or repeat messages on their own phones. {puzzleModule?.default.setup}
          <b>{puzzleModule?.default.goal}</b> <a href="{site.puzzles}#{item.puzzle}" target="_blank">Try it yourself</a>
        </p>
      </Boundary>
    {/await}
  {/if}
  <label>
    <span class="small muted">
      Your notes. Students never get them, and on the projector they stay closed until you open them
    </span><textarea
      rows="1"
      maxlength={MAX_LENGTHS.notes}
      value={item.notes ?? ''}
      oninput={({ currentTarget }) => onchange({ ...item, notes: currentTarget.value })}></textarea>
  </label>
</div>
