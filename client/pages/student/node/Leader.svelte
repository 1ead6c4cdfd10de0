<script lang="ts">
  import { MIN_VISIBLE_TIMEOUT_MS } from '#src/node/trace/election-annotations.ts';
  import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import { leaderSentence } from './leader-sentence.ts';

  /** Says which node this one believes to be the Raft leader, and explains the ring that shows its election timeout. */
  const { snapshot }: { snapshot: StudentSnapshot } = $props();
  const raftState = $derived(snapshot.self.state === 'crashed' ? null : snapshot.election);
  const timer = $derived(raftState?.timer ?? null);
  /** `share` is the fraction of the timeout that is left, so this compares the whole timeout with the minimum. */
  const isTimerVisible = $derived(timer !== null && timer.leftMs >= MIN_VISIBLE_TIMEOUT_MS * timer.share);
</script>

{#if raftState}
  <section aria-labelledby="leader">
    <h2 id="leader">Who I think leads</h2>
    <p role="status">{leaderSentence(snapshot)}</p>
    {#if isTimerVisible}
      <p class="small muted">
        The ring in my disc is my patience. A leader’s word fills it up; once it is gone, I want to lead.
      </p>
    {/if}
  </section>
{/if}
