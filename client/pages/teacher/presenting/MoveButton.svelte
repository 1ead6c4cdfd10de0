<script lang="ts">
  import { type Controls, isTooSoonFor, type MoveKind, moveOfKind } from '#src/lesson/lead/press.ts';
  import Button from '../../../ui/Button.svelte';

  /** The button for one kind of move. It's only there while the lead offers that move. */
  interface Props {
    kind: MoveKind;
    controls: Controls | null;
    onpress: (kind: MoveKind) => unknown;
    look?: 'normal' | 'plain';
    title?: string;
  }
  const { kind, controls, onpress, look = 'plain', title }: Props = $props();
  const move = $derived(controls && moveOfKind(controls, kind));
</script>

{#if move}
  <Button {look} {title} aria-disabled={controls && isTooSoonFor(move, controls)} onclick={() => onpress(kind)}>
    {move.label}
  </Button>
{/if}
