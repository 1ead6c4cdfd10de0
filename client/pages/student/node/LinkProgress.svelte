<script lang="ts">
  import type { ConnectionStage } from '#src/node/wire/link-messages.ts';
  import { CONNECTION_STAGES_DRAWN } from '../../../views/words/peer-words.ts';

  /** The stages of opening a WebRTC link to a peer, with the current one marked. */
  interface Props {
    connectionStage: ConnectionStage;
    /** Whether the link has a problem that keeps it at this stage. */
    stuck: boolean;
  }
  const { connectionStage, stuck }: Props = $props();
  const currentIndex = $derived(CONNECTION_STAGES_DRAWN.findIndex((stage) => stage === connectionStage));
</script>

<ol class={{ stuck }}>
  {#each CONNECTION_STAGES_DRAWN as stage, i (stage)}
    <li
      class={{ done: i < currentIndex, now: i === currentIndex }}
      aria-current={i === currentIndex ? 'step' : undefined}
    >
      {stage}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(4, 1fr) auto;
  }

  li {
    position: relative;
    padding-top: 17px;
    font-size: 0.75rem;
    color: var(--text-muted);
    white-space: nowrap;
  }

  li::before {
    content: '';
    position: absolute;
    z-index: 1;
    top: 1px;
    left: 0;
    width: 11px;
    height: 11px;
    border: 1.5px solid var(--border-strong);
    border-radius: 50%;
    background: var(--surface);
  }

  li:not(:last-child)::after {
    content: '';
    position: absolute;
    top: 6px;
    left: 11px;
    right: 0;
    border-top: 1.5px dotted var(--border-strong);
  }

  .done::before {
    border-color: var(--node-color);
    background: var(--node-color);
  }

  .done::after {
    border-top: 1.5px solid var(--node-color) !important;
  }

  .now {
    color: var(--text);
    font-weight: 600;
  }

  .now::before {
    border: 3.5px solid var(--node-color);
  }

  .stuck .now::before {
    border-color: var(--alarm);
  }

  @media (forced-colors: active) {
    .done::before {
      background: CanvasText;
    }
  }
</style>
