<!--
  @component After a phone has slept, tells its student for how long, and whether the other nodes' failure detectors
  suspected the node or declared it dead. The notice lies over the header, so nothing on the page moves.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Milliseconds } from '#src/node/vocabulary.ts';
  import type { StudentNode } from '../../session/student/student-node.ts';
  import type { PagePause } from '../../session/connection/waking.ts';
  import Button from '../../ui/Button.svelte';
  import { pauseSentences } from './pause-words.ts';

  const { studentNode }: { studentNode: StudentNode } = $props();

  /** Long enough to read the notice twice. A verdict that arrives later than this isn't blamed on the pause. */
  const NOTICE_DURATION_MS: Milliseconds = 15_000;

  let text = $state('');
  let latestPause: PagePause | null = null;
  let isHidden = $state(true);
  let hideTimer: ReturnType<typeof setTimeout> | undefined;

  function update(): void {
    const { roomConnection, accusedAt } = studentNode;
    const pause = roomConnection.wakeDetector?.lastPause;
    const isInRoom = roomConnection.phase.status === 'inside';
    if (!isInRoom) return void (isHidden = true);
    if (!pause || document.hidden) return;
    if (pause !== latestPause) {
      latestPause = pause;
      isHidden = false;
      clearTimeout(hideTimer);
      hideTimer = setTimeout(() => (isHidden = true), NOTICE_DURATION_MS);
    }
    if (isHidden) return;
    // `accusedAt` has the times at which this node last learnt that it was suspected or declared dead.
    const isAboutPause = (accusationTime = -Infinity) =>
      accusationTime >= pause.startedAt && accusationTime < pause.endedAt + NOTICE_DURATION_MS;
    text = pauseSentences({
      pausedMs: pause.endedAt - pause.startedAt,
      verdict: (['dead', 'suspect'] as const).find((verdict) => isAboutPause(accusedAt[verdict])) ?? null,
      // A node refutes a verdict as soon as it has an open link.
      hasRefuted: studentNode.peers().some(({ link }) => link === 'open'),
    });
  }

  onMount(() => {
    const unsubscribe = studentNode.subscribe(update);
    return () => {
      unsubscribe();
      clearTimeout(hideTimer);
    };
  });
</script>

<div role="status">
  {#if !isHidden}
    <div data-testid="pause-notice" class="notice">
      <p>{text}</p>
      <Button look="plain" onclick={() => (isHidden = true)}>Hide</Button>
    </div>
  {/if}
</div>

<style>
  .notice {
    position: fixed;
    inset: 0 0 auto;
    z-index: 2;
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    min-height: 56px;
    padding: var(--gap-1) var(--gap-3) var(--gap-1) var(--gap-5);
    border-bottom: 1px solid var(--border-subtle);
    background: var(--surface-sunken);
  }

  p {
    flex: 1;
    font-size: var(--size-small);
    line-height: 1.2;
  }
</style>
