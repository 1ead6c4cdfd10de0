<script lang="ts">
  import { labNamed, LABS } from '#src/course/contents.ts';
  import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
  import { type Prediction, type Setting, defaultSettings } from '#src/lesson/lab-kit/question.ts';
  import { TOPIC_OF } from '#src/course/bundled-plans.ts';
  import type { LabItem } from '#src/lesson/plan/plan.ts';
  import type { Json } from '#src/node/vocabulary.ts';
  import { settingValueText, variantOf } from '#src/lesson/lead/question.ts';
  import Boundary from '../../ui/Boundary.svelte';

  /**
   * Edits a lab in a lesson plan: which lab it is, and its settings. The teacher changes them one by one, or picks a
   * variant, which is a named preset. The editor previews the question that the class will be asked.
   */
  const { item, onchange }: { item: LabItem; onchange: (item: LabItem) => void } = $props();
  const name = $derived(item.lab);
  const labPromise = $derived(labNamed(name));

  /** The class size for the preview, because some questions mention it. */
  const SAMPLE_CLASS_SIZE = 12;
  const DEFAULT_VARIANT = 'The usual settings';

  /** The plan only keeps the settings that differ from the lab's defaults, so that its file stays short. */
  function changeSettings(lab: TeamLab, newSettings: { readonly [setting: string]: Json | undefined }): void {
    const defaults = defaultSettings(lab);
    const changed = Object.entries(newSettings).filter(([setting, value]) => value !== defaults[setting]);
    onchange({ lab: name, ...(changed.length > 0 && { settings: Object.fromEntries(changed) as typeof defaults }) });
  }
</script>

{#snippet preview({ setup, question }: Prediction)}
  <p class="muted">A class of {SAMPLE_CLASS_SIZE} would be asked: {setup} <b>{question}</b></p>
{/snippet}

<select aria-label="Lab" value={name} onchange={({ currentTarget }) => onchange({ lab: currentTarget.value })}>
  {#each new Set(TOPIC_OF.values()) as topic (topic)}
    <optgroup label={topic}>
      {#each LABS.filter((lab) => TOPIC_OF.get(lab.name) === topic) as lab (lab.name)}<option value={lab.name}>
          {lab.title} · {topic}
        </option>{/each}
    </optgroup>
  {/each}
</select>
{#await labPromise then lab}
  <Boundary what="this lab’s settings">
    {#if lab?.kind === 'class'}
      {@render preview(lab.question)}
    {:else if lab}
      {const settings = $derived({ ...defaultSettings(lab), ...item.settings })}
      {const variant = $derived(variantOf(lab, settings) ?? DEFAULT_VARIANT)}
      {const allSettings = $derived(Object.entries(lab.settings) as [string, Setting<Json>][])}
      {#if allSettings.length > 0}
        <select
          aria-label="Variant"
          value={variant}
          onchange={({ currentTarget }) => changeSettings(lab, lab.variants[currentTarget.value] ?? {})}
        >
          {#each new Set([DEFAULT_VARIANT, ...Object.keys(lab.variants), variant]) as variantName (variantName)}
            <option value={variantName}>{variantName}</option>
          {/each}
        </select>
      {/if}
      {@render preview(lab.question(settings, SAMPLE_CLASS_SIZE))}
      {#if allSettings.length > 0}
        <details>
          <summary class="small">All settings</summary>
          <div class="settings">
            {#each allSettings as [setting, { label, values }] (setting)}
              <label>
                <span class="small muted">{label}</span>
                <select
                  value={values.indexOf(settings[setting]!)}
                  onchange={({ currentTarget }) =>
                    changeSettings(lab, { ...settings, [setting]: values[currentTarget.selectedIndex] })}
                >
                  {#each values as value, index (index)}<option value={index}>
                      {settingValueText(value, values)}
                    </option>{/each}
                </select>
              </label>
            {/each}
          </div>
        </details>
      {/if}
    {/if}
  </Boundary>
{:catch}
  <p class="alarm">This lab’s settings couldn’t be loaded. Try again when the server is back.</p>
{/await}

<style>
  .settings {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(14rem, 100%), 1fr));
    align-items: end;
    gap: var(--gap-2) var(--gap-3);
  }
</style>
