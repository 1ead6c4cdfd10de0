<script lang="ts">
  import { type Controls, isTooSoonFor, type ButtonKind, buttonOfKind } from '#src/lesson/lead/press.ts';
  import Button from '../../../ui/Button.svelte';

  /** One of the lesson's buttons. It's only there while the lead offers it. */
  interface Props {
    kind: ButtonKind;
    controls: Controls | null;
    onpress: (kind: ButtonKind) => unknown;
    look?: 'normal' | 'plain';
    title?: string;
  }
  const { kind, controls, onpress, look = 'plain', title }: Props = $props();
  const button = $derived(controls && buttonOfKind(controls, kind));
</script>

{#if button}
  <Button {look} {title} aria-disabled={controls && isTooSoonFor(button, controls)} onclick={() => onpress(kind)}>
    {button.label}
  </Button>
{/if}
