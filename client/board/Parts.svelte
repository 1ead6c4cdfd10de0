<script lang="ts">
  import type { Fold, Part } from '#src/merge/comparison.ts';
  import type { Kind } from '#src/merge/intent.ts';
  import type { AuthorOf } from './authors.ts';

  /** One version of a field, with every part in its author's colour. */
  interface Props {
    kind: Kind;
    parts: readonly (Part | Fold)[];
    authorOf: AuthorOf;
    /** False among siblings: that they share parts is plain to see. */
    marksCopies?: boolean;
  }
  const { kind, parts, authorOf, marksCopies = true }: Props = $props();

  const TAGS = { lost: 'lost', doubled: 'twice', resurrected: 'back', kept: '' };

  function textOf({ text }: Part): string {
    if (kind !== 'counter') return text === '' ? '‘’' : text;
    return Number(text) < 0 ? `−${-Number(text)}` : `+${text}`;
  }
</script>

<!-- No white space between the parts: in a text, it would show. -->
<span class="parts" class:items={kind !== 'text'}
  >{#each parts as part, nth (nth)}{#if 'count' in part}<span class="fold"
        >… {part.count.toLocaleString('en')} {kind === 'text' ? 'letters' : 'items'} …</span
      >{:else}{@const author = authorOf(part.author)}{@const mark =
        marksCopies || part.mark === 'lost' ? part.mark : 'kept'}<span class="whole"
        ><svelte:element
          this={mark === 'lost' ? 'del' : 'span'}
          class="part {mark}"
          class:authored={author !== null}
          style:--colour={author?.colour}
          style:--line={author?.line}
          title={author?.name}>{textOf(part)}</svelte:element
        >{#if mark !== 'kept'}<small class="tag" class:unseen={mark === 'lost'}>{TAGS[mark]}</small>{/if}</span
      >{/if}{:else}<span class="dim">empty</span>{/each}</span
>

<style>
  .parts {
    white-space: pre-wrap;
  }

  .items {
    display: inline-flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0.15em 0.55em;
  }

  .whole {
    position: relative;
  }

  .authored {
    color: var(--colour);
    background: color-mix(in srgb, var(--colour) 7%, transparent);
    border-bottom: max(2px, 0.06em) var(--line) var(--colour);
  }

  .lost {
    background: none;
    border-bottom: 0;
    text-decoration: line-through max(2px, 0.09em) var(--alarm);
  }

  .doubled,
  .resurrected {
    outline: max(2px, 0.05em) solid var(--alarm);
    border-radius: 0.12em;
  }

  .tag {
    margin-inline: 0.25em;
    color: var(--alarm);
    font-size: max(var(--size-tiny), 0.45em);
    font-weight: 650;
    vertical-align: super;
    line-height: 1;
    white-space: nowrap;
  }

  .fold {
    margin-inline: 0.4em;
    color: var(--ink-2);
    font-size: max(var(--size-tiny), 0.55em);
    white-space: nowrap;
  }
</style>
