<script lang="ts">
  import type { QueuedRumour } from '#src/protocols/epidemic/spread.ts';
  import { shortened } from '#src/node/trace/shortened.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import Button from '../../../../ui/Button.svelte';
  import Words from '../../../../views/Words.svelte';

  /** The rumours that students have written, a page at a time, each with a button that lets gossip spread it. */
  interface Props {
    queue: readonly QueuedRumour[];
    nameOf: (id: NodeId) => string;
    disabled: boolean;
    onpick: (rumour: QueuedRumour) => void;
  }
  const { queue, nameOf, disabled, onpick }: Props = $props();

  /** More would leave no room for the charts above the queue. */
  const RUMOURS_PER_PAGE = 3;
  /** About this many letters fit into one line beside a name. */
  const MAX_LETTERS = 24;

  let page = $state(0);
  const firstIndex = $derived((page % Math.ceil(queue.length / RUMOURS_PER_PAGE)) * RUMOURS_PER_PAGE);
</script>

<section aria-label="The queue of rumours">
  <p class="flex-row muted">
    {queue.length === 1 ? '1 rumour is' : `${queue.length} rumours are`} waiting
    {#if queue.length > RUMOURS_PER_PAGE}
      <span class="tool"><Button look="plain" onclick={() => (page += 1)}>Show others</Button></span>
    {/if}
  </p>
  <ol>
    {#each queue.slice(firstIndex, firstIndex + RUMOURS_PER_PAGE) as rumour (rumour.author)}
      {@const { author, text } = rumour}
      <li class="flex-row">
        <span title={text}
          ><b data-by={author}>{nameOf(author)}</b>
          <Words {author} {text} format={(words) => shortened(words, MAX_LETTERS)} /></span
        >
        <span class="tool"
          ><Button {disabled} aria-label="Spread {nameOf(author)}’s rumour" onclick={() => onpick(rumour)}
            >Spread</Button
          ></span
        >
      </li>
    {/each}
  </ol>
</section>

<style>
  section {
    border-top: 1px solid var(--border-subtle);
    line-height: 1.1;
  }

  p,
  li {
    justify-content: space-between;
    min-height: 38px;
  }

  li > :first-child {
    overflow-wrap: anywhere;
  }
</style>
