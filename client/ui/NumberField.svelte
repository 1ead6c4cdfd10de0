<!-- @component An input for a number with a unit, and a slider if the field has `stops`: values to snap to. -->
<script lang="ts" generics="Name extends string">
  import type { Snippet } from 'svelte';
  import { type NumberFieldSpec, nearestStopIndex } from './field.ts';

  interface Props {
    field: NumberFieldSpec<Name>;
    value: number | undefined;
    disabled: boolean;
    /** Called when a value is typed or the slider is released. Undefined clears the value. */
    onset: (value: number | undefined) => void;
    /** Replaces the label, for example with a button that uses the number. */
    children?: Snippet;
  }
  const { field, value, disabled, onset, children }: Props = $props();
  const id = $props.id();
  /** `field.scale` is the size of the displayed unit, such as 1,000 to show milliseconds as seconds. */
  const inDisplayUnit = (amount: number): string => String(Number((amount / field.scale).toFixed(3)));

  let draggedStopIndex = $state<number | null>(null);
  let problem = $state('');
  const stopIndex = $derived(draggedStopIndex ?? nearestStopIndex(field.stops, value));
  const shownValue = $derived(draggedStopIndex === null ? value : field.stops[draggedStopIndex]);
  const text = $derived(shownValue === undefined ? '' : inDisplayUnit(shownValue));

  function onRelease(): void {
    const chosen = field.stops[stopIndex];
    draggedStopIndex = null;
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

<div class={['field', { empty: shownValue === undefined, 'without-slider': field.stops.length === 0 }]}>
  {#if children}
    {@render children()}
  {:else}
    <label class="truncate" for={id} title={field.label}>{field.label}</label>
  {/if}
  {#if field.stops.length > 0}
    <input
      type="range"
      aria-label="{field.label}, slider"
      aria-valuetext={text === '' ? field.placeholder : `${text} ${field.unit}`}
      max={field.stops.length - 1}
      value={stopIndex}
      {disabled}
      oninput={(event) => (draggedStopIndex = event.currentTarget.valueAsNumber)}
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
    <!-- An empty field shows its unit only if the placeholder is a number. -->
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
    min-height: max(30px, var(--min-control-size));
    font-size: var(--size-small);
  }

  .without-slider {
    grid-template-columns: minmax(0, 1fr) 6.2rem;
    font-size: inherit;
  }

  .empty :is(label, .unit) {
    color: var(--text-muted);
  }

  .empty [type='range']::-webkit-slider-thumb {
    border-color: var(--border-strong);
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
    --under: var(--border-subtle);
    width: 100%;
    min-width: 0;
    height: max(24px, var(--min-control-size));
    padding: 0 4px;
    border: 0;
    background: linear-gradient(var(--under), var(--under)) 0 calc(50% + 11px) / 100% 1px no-repeat;
    text-align: end;
    appearance: textfield;
  }

  [type='number']:is(:hover, :focus) {
    --under: var(--text);
  }

  [type='number']::-webkit-inner-spin-button {
    display: none;
  }

  p {
    grid-column: 1 / -1;
  }
</style>
