<script lang="ts">
  import { shownWords } from '#src/room/hidden.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { getHidden, wordsAttributes } from './hidden-words.ts';

  /** A short text that a student has written, or a placeholder if the teacher has hidden it. */
  interface Props {
    author: NodeId;
    text: string;
    /** Prepares the text for display, for example by shortening it. */
    format: (text: string) => string;
  }
  const { author, text, format }: Props = $props();
  const hiddenByTeacher = getHidden();
</script>

<span {...wordsAttributes(hiddenByTeacher(), author, text)}>{format(shownWords(hiddenByTeacher(), author, text))}</span>
