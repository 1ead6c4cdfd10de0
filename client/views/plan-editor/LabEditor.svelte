<script lang="ts">
  import { labNamed, LABS } from '#src/course/contents.ts';
  import { type AnyLab, type Setting, startingSettings } from '#src/lesson/lab-kit/lab.ts';
  import { TOPIC_OF } from '#src/course/bundled-plans.ts';
  import type { LabStep } from '#src/lesson/plan/plan.ts';
  import type { Json } from '#src/node/vocabulary.ts';
  import { valueText, variantOf } from '#src/lesson/lead/question.ts';
  import Boundary from '../../ui/Boundary.svelte';

  /** Chooses a lab and its settings, and shows the question that the class will get. */
  const { step, onchange }: { step: LabStep; onchange: (step: LabStep) => void } = $props();
  const name = $derived(step.lab);
  const loading = $derived(labNamed(name));

  /** The class size for the preview, because some questions name it. */
  const SAMPLE_CLASS = 12;
  const USUAL = 'The usual settings';

  /** The plan only keeps what differs from the usual, so that its file stays short. */
  function choose(lab: AnyLab, chosen: { readonly [setting: string]: Json | undefined }): void {
    const usual = startingSettings(lab);
    const changed = Object.entries(chosen).filter(([setting, value]) => value !== usual[setting]);
    onchange({ lab: name, ...(changed.length > 0 && { settings: Object.fromEntries(changed) as typeof usual }) });
  }
</script>

<select aria-label="Lab" value={name} onchange={({ currentTarget }) => onchange({ lab: currentTarget.value })}>
  {#each new Set(TOPIC_OF.values()) as topic (topic)}
    <optgroup label={topic}>
      {#each LABS.filter((lab) => TOPIC_OF.get(lab.name) === topic) as lab (lab.name)}<option value={lab.name}
          >{lab.title} · {topic}</option
        >{/each}
    </optgroup>
  {/each}
</select>
{#await loading then lab}
  <Boundary what="this lab’s settings">
    {#if lab}
      {@const settings = { ...startingSettings(lab), ...step.settings }}
      {@const { setup, question } = lab.question(settings, SAMPLE_CLASS)}
      {@const variant = variantOf(lab, settings) ?? USUAL}
      {@const all = Object.entries(lab.settings) as [string, Setting<Json>][]}
      {#if all.length > 0}
        <select
          aria-label="Variant"
          value={variant}
          onchange={({ currentTarget }) => choose(lab, lab.variants[currentTarget.value] ?? {})}
        >
          {#each new Set([USUAL, ...Object.keys(lab.variants), variant]) as says (says)}
            <option value={says}>{says}</option>
          {/each}
        </select>
      {/if}
      <p class="dim">A class of {SAMPLE_CLASS} would be asked: {setup} <b>{question}</b></p>
      {#if all.length > 0}
        <details>
          <summary class="small">All settings</summary>
          <div class="settings">
            {#each all as [setting, { label, of }] (setting)}
              <label>
                <span class="small dim">{label}</span>
                <select
                  value={of.indexOf(settings[setting]!)}
                  onchange={({ currentTarget }) =>
                    choose(lab, { ...settings, [setting]: of[currentTarget.selectedIndex] })}
                >
                  {#each of as value, index (index)}<option value={index}>{valueText(value, of)}</option>{/each}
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
