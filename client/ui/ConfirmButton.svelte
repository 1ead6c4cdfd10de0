<script lang="ts">
  import { type Snippet, tick } from 'svelte';
  import Button from './Button.svelte';

  interface Props {
    label: string;
    /** For screen readers, if `label` alone isn't clear. */
    name?: string;
    question: string;
    confirm: string;
    look?: 'normal' | 'plain';
    disabled?: boolean;
    onconfirm: () => void;
    /** What can be chosen before confirming. */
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

  let asking = $state(false);
  let group = $state<HTMLElement>();

  async function setAsking(on: boolean): Promise<void> {
    asking = on;
    await tick();
    group?.querySelector<HTMLElement>(on ? '.keep button' : 'button')?.focus();
  }

  function onKeydown(event: KeyboardEvent): void {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    void setAsking(false);
  }

  function onConfirmed(): void {
    asking = false;
    onconfirm();
  }
</script>

<div class="confirm wrap" class:beside={asking} bind:this={group} role="group" aria-label={name}>
  {#if asking}
    <p class="small">{question}</p>
    {@render children?.()}
    <Button look="danger" onclick={onConfirmed} onkeydown={onKeydown}>{confirm}</Button>
    <span class="keep"
      ><Button look="plain" onclick={() => void setAsking(false)} onkeydown={onKeydown}>Keep</Button></span
    >
  {:else}
    <Button {look} {disabled} aria-label={name} onclick={() => void setAsking(true)}>{label}</Button>
  {/if}
</div>

<style>
  .beside {
    padding-block: var(--gap-2);
  }

  p {
    flex: 1 1 100%;
  }
</style>
