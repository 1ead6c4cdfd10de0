<script lang="ts">
  import type { ConnectionStage } from '#src/node/wire/link-messages.ts';
  import { CONNECTION_STAGES_DRAWN } from '../../../views/words/peer-words.ts';

  interface Props {
    connectionStage: ConnectionStage;
    stuck?: boolean;
  }
  const { connectionStage, stuck = false }: Props = $props();
  const reached = $derived(CONNECTION_STAGES_DRAWN.findIndex((step) => step === connectionStage));
</script>

<ol class:stuck>
  {#each CONNECTION_STAGES_DRAWN as step, i (step)}
    <li class:done={i < reached} class:now={i === reached} aria-current={i === reached ? 'step' : undefined}>
      {step}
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
    color: var(--ink-2);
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
    border: 1.5px solid var(--mark);
    border-radius: 50%;
    background: var(--surface);
  }

  li:not(:last-child)::after {
    content: '';
    position: absolute;
    top: 6px;
    left: 11px;
    right: 0;
    border-top: 1.5px dotted var(--mark);
  }

  .done::before {
    border-color: var(--node);
    background: var(--node);
  }

  .done::after {
    border-top: 1.5px solid var(--node) !important;
  }

  .now {
    color: var(--ink);
    font-weight: 600;
  }

  .now::before {
    border: 3.5px solid var(--node);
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
