<script lang="ts">
  import { getAllContexts } from 'svelte';
  import { savedLessonOf } from './saved-lesson.ts';
  import { fileName, saveFile } from '../../../platform/save-file.ts';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
  import type { TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';

  interface Props {
    snapshot: Pick<TeacherSnapshot, 'code' | 'room' | 'rounds' | 'network'>;
    classSnapshot: ClassSnapshot;
    look?: 'normal' | 'plain';
  }
  const { snapshot, classSnapshot, look = 'normal' }: Props = $props();
  const context = getAllContexts();
  let SavedBoard = $state.raw<typeof import('./SavedBoard.svelte').default | null>(null);

  // The board's view is loaded as soon as a round has used a board, because the server may be gone when the lesson is
  // saved.
  const hasBoards = $derived(snapshot.rounds.some(({ shares }) => shares));
  const loading = $derived(hasBoards ? import('./SavedBoard.svelte').catch(() => null) : null);
  const scene = $derived(snapshot.network.choices.boardScene);
  const hasScene = $derived(scene?.outcomes.split !== undefined);
  const loadingScene = $derived(hasScene ? import('./SavedScene.svelte').catch(() => null) : null);
  let SavedScene = $state.raw<typeof import('./SavedScene.svelte').default | null>(null);
  $effect(() => void [loading, loadingScene]);

  /** `savedLessonOf` is bundled with the page, so a lesson can still be saved when the server has stopped. */
  async function save(): Promise<void> {
    const { code, room, rounds } = snapshot;
    const boardView = await loading;
    await boardView?.prepare(rounds);
    SavedBoard = boardView?.default ?? null;
    SavedScene = (await loadingScene)?.default ?? null;
    saveFile(
      await savedLessonOf(
        { title: room?.name || `Room ${code}`, rounds, boards, scene: SavedScene && sceneResults },
        context,
      ),
      fileName(code, new Date(), 'html'),
    );
  }
</script>

{#snippet boards(round: PlayedRound)}
  {#if round.shares && SavedBoard}<SavedBoard {classSnapshot} {round} />{/if}
{/snippet}

{#snippet sceneResults()}
  {#if scene && SavedScene}<SavedScene {scene} nameOf={(id) => classSnapshot.formerNameOf?.(id)} />{/if}
{/snippet}

<Button {look} onclick={() => void save()}>Save the lesson</Button>
