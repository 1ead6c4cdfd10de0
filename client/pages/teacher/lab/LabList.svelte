<script lang="ts">
  import { CHAPTERS, LABS } from '#src/course/contents.ts';
  import { site } from '../../../route.ts';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import LessonDownloads from '../saved-lesson/LessonDownloads.svelte';
  import UnplugSwitch from '../network/UnplugSwitch.svelte';
  import { FIRST_LESSON } from '#src/course/bundled-plans.ts';

  /** The side panel while no lab is open. It lists the course's labs, and the services to play with outside a lab. */
  interface Props {
    snapshot: TeacherSnapshot;
    classSnapshot: ClassSnapshot;
    actions: TeacherActions;
    offline: boolean;
    /** Opens the panel of lesson plans. */
    onplan: () => void;
  }
  const { snapshot, classSnapshot, actions, offline, onplan }: Props = $props();

  const SERVICE_BUTTONS = [
    ['board', 'Open the board'],
    ['gossip', 'Spread a rumour'],
    ['clocks', 'Pass notes'],
    ['leader', 'Watch the leader'],
  ] as const;

  let problem = $state<string | null>(null);
  let openingLabName = $state<string | null>(null);
  const playedLabNames = $derived(new Set(snapshot.rounds.map(({ name }) => name)));
  const nextLab = $derived(LABS.find(({ name }) => !playedLabNames.has(name)) ?? LABS[0]!);
  const disabled = $derived(openingLabName !== null);

  async function openLab(name: string): Promise<void> {
    openingLabName = name;
    await actions.press({ do: 'open', item: { lab: name } });
    openingLabName = null;
  }

  async function startFirstLesson(): Promise<void> {
    problem = await actions.teach(FIRST_LESSON);
    if (problem === null) await actions.press({ do: 'enter item', index: 0 });
  }
</script>

<section class="stack" aria-labelledby="today">
  <h2 id="today">What shall we break today?</h2>
  <p class="muted">
    Every lab asks first, then breaks something, then shows whether you were right. If too few of you are here,
    simulated students join. <a href={site.handbook()} target="_blank">The handbook</a> describes each.
  </p>
  <p class="flex-row wrap">
    {#if playedLabNames.size === 0 && !snapshot.plan}
      <Button look="main" {disabled} onclick={() => void startFirstLesson()}>Start the first lesson</Button>
    {:else}
      <Button look="main" {disabled} onclick={() => void openLab(nextLab.name)}
        >{playedLabNames.size > 0 ? 'Go on' : 'Start'} with ‘{nextLab.title}’</Button
      >
    {/if}
    <Button onclick={onplan}>{snapshot.plan ? 'Show the plan' : 'Plan a lesson'}</Button>
  </p>
  {#if problem}<p class="alarm" role="alert">{problem}</p>{/if}
  {#if offline}<p data-testid="labs-need-server" class="muted">
      Labs are loaded from the server, so until it’s back you can only open those that are here already: your plan’s,
      and those that you have played.
    </p>{/if}
</section>
<section class="stack" aria-label="Free play">
  <p class="muted">Or play freely, while students pull plugs and cut links. The phones follow.</p>
  <p class="flex-row wrap">
    <Button
      look="main"
      disabled={disabled || snapshot.nodes.length === 0}
      onclick={() => void actions.press({ do: 'open live class' })}>Start the live class</Button
    >
    {#each SERVICE_BUTTONS as [service, label] (service)}
      <Button
        disabled={disabled || snapshot.nodes.length === 0}
        onclick={() =>
          void actions.press(
            service === 'board' ? { do: 'open free board' } : { do: 'open', item: { watch: service } },
          )}>{label}</Button
      >
    {/each}
  </p>
  <UnplugSwitch {snapshot} {actions} />
</section>
{#if snapshot.rounds.length > 0}<LessonDownloads {snapshot} {classSnapshot} />{/if}
<nav aria-label="Labs">
  {#each CHAPTERS as { title, labs } (title)}
    <h3>{title}</h3>
    <ul>
      {#each labs as lab (lab.name)}
        <li>
          <button type="button" {disabled} onclick={() => void openLab(lab.name)}>
            <b>{lab.title}{openingLabName === lab.name ? ' …' : ''}</b>
            {#if playedLabNames.has(lab.name)}<span class="small played">✓ played</span>{/if}
            <span class="teaser small">{lab.teaser}</span>
          </button>
        </li>
      {/each}
    </ul>
  {/each}
</nav>

<style>
  h2 {
    font-size: 1.6rem;
    line-height: 1.15;
    letter-spacing: -0.02em;
    color: var(--text);
  }

  section :global(button.main) {
    white-space: normal;
    text-align: start;
  }

  nav {
    padding: 0 var(--gap-5) var(--gap-5);
  }

  h3 {
    padding-block: var(--gap-4) var(--gap-1);
    border-bottom: 1.5px solid var(--text);
    font-size: var(--size-text);
  }

  li {
    border-bottom: 1px solid var(--border-subtle);
  }

  button {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--gap-2);
    width: 100%;
    min-height: max(52px, var(--min-control-size));
    padding: 7px 0;
    text-align: start;
  }

  button:hover:not(:disabled) b {
    color: var(--accent);
  }

  .teaser {
    flex: 1 0 100%;
    color: var(--text-muted);
  }

  .played {
    color: var(--good);
    font-weight: 600;
  }
</style>
