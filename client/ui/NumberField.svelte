<!-- @component An input for a number with a unit, and a slider if the field has `stops`: values to snap to. -->
<script lang="ts" generics="Name extends string">
  import type { Snippet } from 'svelte';
  import { type NumberFieldSpec, nearestStopIndex } from './field.ts';

  interface Props {
    field: NumberFieldSpec<Name>;
    value: number | undefined;
    disabled?: boolean;
    /** Called when a value is typed or the slider is released. Undefined clears the value. */
    onset: (value: number | undefined) => void;
    /** Replaces the label, for example with a button that uses the number. */
    children?: Snippet;
  }
  const { field, value, disabled = false, onset, children }: Props = $props();
  const id = $props.id();
  const inDisplayUnit = (amount: number): string => String(Number((amount / field.scale).toFixed(3)));

  /** The slider's stop while it's being dragged. */
  let draggedStop = $state<number | null>(null);
  let problem = $state('');
  const stopIndex = $derived(draggedStop ?? nearestStopIndex(field.stops, value));
  const shownValue = $derived(draggedStop === null ? value : field.stops[draggedStop]);
  const text = $derived(shownValue === undefined ? '' : inDisplayUnit(shownValue));

  function onRelease(): void {
    const chosen = field.stops[stopIndex];
    draggedStop = null;
    problem = '';
    if (chosen !== value) onset(chosen);
  }

  function onTyped({ currentTarget: input }: { currentTarget: HTMLInputElement }): void {
    const typed = Number.isNaN(input.valueAsNumber) ? undefined : input.valueAsNumber * field.scale;
    const { min, max, unit } = field;
    const isOutOfRange = typed !== undefined && (typed < min || typed > max);
    problem = isOutOfRange
      ? `It must be between ${inDisplayUnit(min)} and ${inDisplayUnit(max)} ${unit}. Nothing was changed.`
      : '';
    if (isOutOfRange) return;
    onset(typed);
    input.value = text;
  }
</script>

<div class="field" class:empty={shownValue === undefined} class:without-slider={field.stops.length === 0}>
  {#if children}
    {@render children()}
  {:else}
    <label class="clip" for={id} title={field.label}>{field.label}</label>
  {/if}
  {#if field.stops.length > 0}
    <input
      type="range"
      aria-label="{field.label}, slider"
      aria-valuetext={text === '' ? field.placeholder : `${text} ${field.unit}`}
      max={field.stops.length - 1}
      value={stopIndex}
      {disabled}
      oninput={(event) => (draggedStop = event.currentTarget.valueAsNumber)}
      onchange={onRelease}
    />
  {/if}
  <span class="exact mono">
    <input
      {id}
      type="number"
      step="any"
      aria-label={children && field.label}
      placeholder={field.placeholder}
      value={text}
      {disabled}
      onchange={onTyped}
    />
    <!-- A placeholder that is a word gets no unit. -->
    <span class="unit">{text === '' && Number.isNaN(Number(field.placeholder)) ? '' : field.unit}</span>
  </span>
  {#if problem}<p class="alarm" role="alert">{problem}</p>{/if}
</div>

<style>
  .field {
    display: grid;
    grid-template-columns: 5.6rem minmax(56px, 1fr) 6.2rem;
    align-items: center;
    gap: 0 var(--gap-3);
    min-height: max(30px, var(--finger));
    font-size: var(--size-small);
  }

  .without-slider {
    grid-template-columns: minmax(0, 1fr) 6.2rem;
    font-size: inherit;
  }

  .empty :is(label, .unit) {
    color: var(--ink-2);
  }

  .empty [type='range']::-webkit-slider-thumb {
    border-color: var(--mark);
  }

  .exact {
    display: flex;
    align-items: baseline;
    gap: 5px;
    font-size: var(--size-small);
  }

  .unit {
    flex: none;
    width: 2.4rem;
    font-family: var(--font-text);
  }

  [type='number'] {
    --under: var(--line);
    width: 100%;
    min-width: 0;
    height: max(24px, var(--finger));
    padding: 0 4px;
    border: 0;
    background: linear-gradient(var(--under), var(--under)) 0 calc(50% + 11px) / 100% 1px no-repeat;
    text-align: end;
    appearance: textfield;
  }

  [type='number']:is(:hover, :focus) {
    --under: var(--ink);
  }

  [type='number']::-webkit-inner-spin-button {
    display: none;
  }

  p {
    grid-column: 1 / -1;
  }
</style>
