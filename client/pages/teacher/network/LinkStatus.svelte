<script lang="ts">
  import type { LinkState } from '#src/node/wire/link-messages.ts';
  import type { ObservedLink } from '#src/lesson/observer/observed.ts';
  import { roundedDuration } from '../../../platform/time-words.ts';
  import { PATH_WORDS } from '../../../views/words/peer-words.ts';

  /**
   * One line about the selected link: the states that its ends `a` and `b` report (`fromA`, `fromB`), its path (such as
   * direct or relayed), and its round-trip time.
   */
  interface Props {
    link: Pick<ObservedLink, 'a' | 'b' | 'fromA' | 'fromB' | 'path' | 'rttMs'>;
    nameOf: (id: string) => string;
  }
  const { link, nameOf }: Props = $props();
  const stateText = (state: LinkState | null): string => (state === null ? 'nothing yet' : `it is ${state}`);
  const endsAgree = $derived(link.fromA === link.fromB && link.fromA !== null);
</script>

<p class="small">
  <b>{nameOf(link.a)} – {nameOf(link.b)}</b>
  <span class="muted">
    {#if endsAgree}
      Both say {stateText(link.fromA)}.
    {:else}
      {nameOf(link.a)} says {stateText(link.fromA)}; {nameOf(link.b)} says {stateText(link.fromB)}.
    {/if}
    {#if link.path !== null}
      <span title={PATH_WORDS[link.path].explanation}>Path: {PATH_WORDS[link.path].word}.</span>
    {/if}
    {#if link.rttMs !== null}There and back in <span class="mono">{roundedDuration(link.rttMs)}</span>.{/if}
  </span>
</p>

<style>
  b {
    margin-inline-end: 0.4em;
  }
</style>
