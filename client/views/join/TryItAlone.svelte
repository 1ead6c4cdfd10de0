<script lang="ts">
  import { CLASS_SIZES, type SimulatedSettings } from '../../session/simulated/settings.ts';
  import Button from '../../ui/Button.svelte';
  import Choice from '../../ui/Choice.svelte';
  import Switch from '../../ui/Switch.svelte';

  /** Lets a teacher who has no class at hand choose a number of simulated students, and start a room with them. */
  interface Props {
    label?: string;
    /** Whether the button looks like the page's main action. */
    isMain?: boolean;
    disabled: boolean;
    onstart: (settings: Partial<SimulatedSettings>) => void;
  }
  const { label = 'Try it alone', isMain = false, disabled, onstart }: Props = $props();

  type Size = keyof typeof CLASS_SIZES;
  const options = (Object.keys(CLASS_SIZES) as Size[]).map((value) => ({
    value,
    name: `A ${value} of ${CLASS_SIZES[value]}`,
  }));
  let size = $state<Size>('seminar');
  /** Whether the simulated students also misbehave, as real ones do. */
  let hasHabits = $state(false);

  // With `alive`, the simulated students act by themselves, such as by answering questions.
  const start = () => onstart({ count: CLASS_SIZES[size], alive: true, habits: hasHabits });
</script>

<div class="alone">
  <Choice label="How many simulated students" {options} chosen={size} {disabled} onchoose={(value) => (size = value)} />
  <Switch on={hasHabits} label="Behave like a real class" {disabled} onchange={(on) => (hasHabits = on)} />
  <p class="muted small">Some then come late, fall asleep, reload, never answer, write nonsense or erase everything.</p>
  <div>
    <Button look={isMain ? 'main' : 'normal'} {disabled} onclick={start}>{label}</Button>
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
