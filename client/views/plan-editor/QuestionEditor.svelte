<script lang="ts">
  import { untrack } from 'svelte';
  import { MAX_ANSWERS, MAX_LENGTHS } from '#src/lesson/plan/check.ts';
  import type { QuestionStep } from '#src/lesson/plan/plan.ts';
  import Button from '../../ui/Button.svelte';

  const { step, onchange }: { step: QuestionStep; onchange: (step: QuestionStep) => void } = $props();

  /** A new question has room for this many answers. Fields that stay empty are left out. */
  const EMPTY_FIELDS = 3;

  /** Ticks belong to fields, not to texts, so they stay while an answer is typed. */
  const fields = $state(
    untrack(() => {
      const texts = step.answers.length > 0 ? step.answers : Array<string>(EMPTY_FIELDS).fill('');
      return texts.map((text) => ({ text, isRight: step.right?.includes(text) ?? false }));
    }),
  );

  function changeField(index: number, change: Partial<(typeof fields)[number]>): void {
    Object.assign(fields[index]!, change);
    const filled = fields.filter(({ text }) => text.trim() !== '');
    const right = filled.flatMap(({ text, isRight }) => (isRight ? text : []));
    onchange({ ...step, answers: filled.map(({ text }) => text), right });
  }
</script>

<textarea
  rows="1"
  aria-label="Question"
  placeholder="Your question"
  maxlength={MAX_LENGTHS.question}
  value={step.question}
  oninput={({ currentTarget }) => onchange({ ...step, question: currentTarget.value })}></textarea>
{#each fields as { text, isRight }, index (index)}
  {@const letter = 'ABCDEFGH'[index]}
  <div class="beside">
    <input
      aria-label="Answer {letter}"
      placeholder="Answer {letter}"
      maxlength={MAX_LENGTHS.answer}
      value={text}
      oninput={({ currentTarget }) => changeField(index, { text: currentTarget.value })}
    />
    <label class="beside">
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
<div class="beside wrap">
  <Button look="plain" disabled={fields.length >= MAX_ANSWERS} onclick={() => fields.push({ text: '', isRight: false })}
    >Add an answer</Button
  >
  <p class="small dim">Empty answers are left out. If none is right, it’s a poll.</p>
</div>
<label
  ><span class="small dim">Explanation, which everybody reads with the solution</span><textarea
    rows="1"
    maxlength={MAX_LENGTHS.why}
    value={step.why ?? ''}
    oninput={({ currentTarget }) => onchange({ ...step, why: currentTarget.value })}></textarea></label
>

<style>
  label.beside {
    flex: none;
    min-height: var(--finger);
    cursor: pointer;
  }

  [type='checkbox'] {
    width: 24px;
    height: 24px;
    accent-color: var(--good);
  }
</style>
