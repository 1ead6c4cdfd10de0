<script lang="ts">
  import { shownWords } from '#src/room/hidden.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { getHidden, wordsAttributes } from './hidden-words.ts';

  /** Something short that a student has written, unless the teacher has hidden it. */
  interface Props {
    by: NodeId;
    text: string;
    /** Makes it fit to be drawn. */
    drawn: (text: string) => string;
  }
  const { by, text, drawn }: Props = $props();
  const hidden = getHidden();
</script>

<span {...wordsAttributes(hidden(), by, text)}>{drawn(shownWords(hidden(), by, text))}</span>
