<script lang="ts">
  import { CLASS_SIZES, type ClassmateSettings } from '../../session/simulated/settings.ts';
  import Button from '../../ui/Button.svelte';
  import Choice from '../../ui/Choice.svelte';
  import Switch from '../../ui/Switch.svelte';

  /** Lets a teacher choose a simulated class, and start it. */
  interface Props {
    label?: string;
    isMain?: boolean;
    disabled: boolean;
    onstart: (settings: Partial<ClassmateSettings>) => void;
  }
  const { label = 'Try it alone', isMain = false, disabled, onstart }: Props = $props();

  type Size = keyof typeof CLASS_SIZES;
  const options = (Object.keys(CLASS_SIZES) as Size[]).map((value) => ({
    value,
    name: `A ${value} of ${CLASS_SIZES[value]}`,
  }));
  let size = $state<Size>('seminar');
  let habits = $state(false);
</script>

<div class="alone">
  <Choice label="How many simulated students" {options} chosen={size} {disabled} onchoose={(value) => (size = value)} />
  <Switch on={habits} label="Behave like a real class" {disabled} onchange={(on) => (habits = on)} />
  <p class="dim small">Some then come late, fall asleep, reload, never answer, write nonsense or erase everything.</p>
  <div>
    <Button
      look={isMain ? 'main' : 'normal'}
      {disabled}
      onclick={() => onstart({ count: CLASS_SIZES[size], alive: true, habits })}>{label}</Button
    >
  </div>
</div>

<style>
  .alone {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-1);
  }

  p {
    margin-bottom: var(--gap-2);
  }
</style>
