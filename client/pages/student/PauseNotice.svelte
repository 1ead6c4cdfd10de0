<!-- @component Tells the student what happened while the phone slept. It lies over the header, so nothing moves. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Milliseconds } from '#src/node/vocabulary.ts';
  import type { StudentNode } from '../../session/student/student-node.ts';
  import type { Pause } from '../../session/connection/waking.ts';
  import Button from '../../ui/Button.svelte';
  import { pauseSentences } from './pause-words.ts';

  const { studentNode }: { studentNode: StudentNode } = $props();

  /** Long enough to read it twice. What the others say after that is no longer about the pause. */
  const SHOWN_MS: Milliseconds = 15_000;

  let text = $state('');
  let latest: Pause | null = null;
  let isHidden = $state(true);
  let timer: ReturnType<typeof setTimeout> | undefined;

  function update(): void {
    const { roomConnection, accusedAt } = studentNode;
    const pause = roomConnection.waking?.pause;
    if (roomConnection.phase.at !== 'inside') return void (isHidden = true);
    if (!pause || document.hidden) return;
    if (pause !== latest) {
      latest = pause;
      isHidden = false;
      clearTimeout(timer);
      timer = setTimeout(() => (isHidden = true), SHOWN_MS);
    }
    if (isHidden) return;
    const isAboutPause = (at = -Infinity) => at >= pause.from && at < pause.to + SHOWN_MS;
    text = pauseSentences({
      pausedMs: pause.to - pause.from,
      verdict: (['dead', 'suspect'] as const).find((verdict) => isAboutPause(accusedAt[verdict])) ?? null,
      hasRefuted: studentNode.peers().some(({ link }) => link === 'open'),
    });
  }

  onMount(() => {
    const unsubscribe = studentNode.subscribe(update);
    return () => {
      unsubscribe();
      clearTimeout(timer);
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
    border-bottom: 1px solid var(--line);
    background: var(--sunk);
  }

  p {
    flex: 1;
    font-size: var(--size-small);
    line-height: 1.2;
  }
</style>
