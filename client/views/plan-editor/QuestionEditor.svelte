<script lang="ts">
  import { untrack } from 'svelte';
  import { MAX_ANSWERS, MAX_LENGTHS } from '#src/lesson/plan/check.ts';
  import type { Question } from '#src/lesson/lab-kit/kinds.ts';
  import Button from '../../ui/Button.svelte';

  /** Edits a teacher's own multiple-choice question in a lesson plan: its answers, which are right, and why. */
  const { item, onchange }: { item: Question; onchange: (item: Question) => void } = $props();

  const INITIAL_ANSWER_COUNT = 3;

  /** Each answer's field keeps its own tick, since `item.right` lists answers by their text, which typing changes. */
  const fields = $state(
    untrack(() => {
      const texts = item.answers.length > 0 ? item.answers : Array<string>(INITIAL_ANSWER_COUNT).fill('');
      return texts.map((text) => ({ text, isRight: item.right?.includes(text) ?? false }));
    }),
  );

  function changeField(index: number, change: Partial<(typeof fields)[number]>): void {
    Object.assign(fields[index]!, change);
    const filledFields = fields.filter(({ text }) => text.trim() !== '');
    const right = filledFields.flatMap(({ text, isRight }) => (isRight ? text : []));
    onchange({ ...item, answers: filledFields.map(({ text }) => text), right });
  }
</script>

<textarea
  rows="1"
  aria-label="Question"
  placeholder="Your question"
  maxlength={MAX_LENGTHS.question}
  value={item.question}
  oninput={({ currentTarget }) => onchange({ ...item, question: currentTarget.value })}></textarea>
{#each fields as { text, isRight }, index (index)}
  {const letter = $derived('ABCDEFGH'[index])}
  <div class="flex-row">
    <input
      aria-label="Answer {letter}"
      placeholder="Answer {letter}"
      maxlength={MAX_LENGTHS.answer}
      value={text}
      oninput={({ currentTarget }) => changeField(index, { text: currentTarget.value })}
    />
    <label class="flex-row">
      <input
        type="checkbox"
        aria-label="{letter} is right"
        checked={isRight}
        onchange={({ currentTarget }) => changeField(index, { isRight: currentTarget.checked })}
      />
      right
    </label>
  </div>
{/each}
<div class="flex-row wrap">
  <Button
    look="plain"
    disabled={fields.length >= MAX_ANSWERS}
    onclick={() => fields.push({ text: '', isRight: false })}
  >
    Add an answer
  </Button>
  <p class="small muted">Empty answers are left out. If none is right, it’s a poll.</p>
</div>
<label>
  <span class="small muted">Explanation, which everybody reads with the solution</span><textarea
    rows="1"
    maxlength={MAX_LENGTHS.why}
    value={item.why ?? ''}
    oninput={({ currentTarget }) => onchange({ ...item, why: currentTarget.value })}></textarea>
</label>

<style>
  label.flex-row {
    flex: none;
    min-height: var(--min-control-size);
    cursor: pointer;
  }

  [type='checkbox'] {
    width: 24px;
    height: 24px;
    accent-color: var(--good);
  }
</style>
