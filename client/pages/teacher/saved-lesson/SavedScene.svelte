<script lang="ts">
  import { resultPictureOf } from '#src/lesson/board-scene/picture.ts';
  import { STEPS } from '#src/lesson/board-scene/steps.ts';
  import type { BoardScene } from '#src/room/board-scene.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import SceneView from '../../../views/board/scene/SceneView.svelte';
  import { sceneWording } from '../../../views/board/scene/wording.ts';
  import { getHidden } from '../../../views/hidden-words.ts';

  /**
   * For the saved lesson: the results of the board's scene, a guided exercise in which a split class writes one list.
   * It has every result that the class has got.
   */
  const { scene, nameOf }: { scene: BoardScene; nameOf: (id: NodeId) => string | undefined } = $props();
  const wordsHiddenByTeacher = getHidden();
  const pictures = $derived(
    STEPS.flatMap((_, step) => resultPictureOf({ ...scene, step }, sceneWording(wordsHiddenByTeacher(), nameOf)) ?? []),
  );
</script>

<p><b>{scene.task}</b> The class was split in two, and both sides went on writing.</p>
{#each pictures as picture, index (index)}<div><SceneView {picture} /></div>{/each}

<style>
  div {
    margin-top: var(--gap-5);
  }
</style>
