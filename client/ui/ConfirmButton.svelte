<!-- @component A button that asks before it acts. The question takes its place, and ‘Keep’ or Escape cancels. -->
<script lang="ts">
  import { type Snippet, tick } from 'svelte';
  import Button from './Button.svelte';

  interface Props {
    label: string;
    /** The button's name for screen readers, if `label` alone isn't clear. */
    name?: string;
    question: string;
    /** The text of the button that confirms. */
    confirm: string;
    look?: 'normal' | 'plain';
    disabled?: boolean;
    onconfirm: () => void;
    /** Extra controls, shown between the question and its buttons. */
    children?: Snippet;
  }
  const {
    label,
    name = label,
    question,
    confirm,
    look = 'normal',
    disabled = false,
    onconfirm,
    children,
  }: Props = $props();

  let isAsking = $state(false);
  let container = $state<HTMLElement>();

  async function setAsking(shouldAsk: boolean): Promise<void> {
    isAsking = shouldAsk;
    await tick();
    container?.querySelector<HTMLElement>(shouldAsk ? '.keep button' : 'button')?.focus();
  }

  function onKeydown(event: KeyboardEvent): void {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    void setAsking(false);
  }

  function onConfirmed(): void {
    isAsking = false;
    onconfirm();
  }
</script>

<div class={['confirm wrap', { 'flex-row': isAsking }]} bind:this={container} role="group" aria-label={name}>
  {#if isAsking}
    <p class="small">{question}</p>
    {@render children?.()}
    <Button look="danger" onclick={onConfirmed} onkeydown={onKeydown}>{confirm}</Button>
    <span class="keep">
      <Button look="plain" onclick={() => void setAsking(false)} onkeydown={onKeydown}>Keep</Button>
    </span>
  {:else}
    <Button {look} {disabled} aria-label={name} onclick={() => void setAsking(true)}>{label}</Button>
  {/if}
</div>

<style>
  .flex-row {
    padding-block: var(--gap-2);
  }

  p {
    flex: 1 1 100%;
  }
</style>
