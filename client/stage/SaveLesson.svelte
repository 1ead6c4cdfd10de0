<script lang="ts">
  import { bookOf } from '../lesson/book.ts';
  import { fileName, saveFile } from '../platform/save-file.ts';
  import type { TeacherSnapshot } from '../session/snapshots.ts';
  import Button from '../ui/Button.svelte';

  interface Props {
    snapshot: Pick<TeacherSnapshot, 'code' | 'room' | 'rounds'>;
    look?: 'normal' | 'plain';
  }
  const { snapshot, look = 'normal' }: Props = $props();

  /** Its code comes with the page, so a lesson can still be saved when the server has stopped. */
  async function save(): Promise<void> {
    const { code, room, rounds } = snapshot;
    saveFile(await bookOf(room?.name || `Room ${code}`, rounds), fileName(code, new Date(), 'html'));
  }
</script>

<Button {look} onclick={() => void save()}>Save the lesson</Button>
