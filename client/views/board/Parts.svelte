<script lang="ts">
  import type { Fold, ComparedPart } from '#src/protocols/merge/comparison/comparison.ts';
  import type { FieldKind } from '#src/protocols/merge/edit.ts';
  import { getHidden, isInClass } from '../hidden-words.ts';
  import type { AuthorOf } from './authors.ts';
  import { drawnParts } from './drawn-text.ts';
  import { clickablesOf, shownParts } from './shown-parts.ts';

  /**
   * Draws one version of a merged field of the shared board. A part is consecutive letters by one author, an item or an
   * increment, and has its author's colour. Its `mark` says if the merge has kept, lost, doubled or resurrected it. A
   * `Fold` counts the letters or items that are left out. A part `isBeforeSplit` if it predates the network partition.
   */
  interface Props {
    kind: FieldKind;
    parts: readonly (ComparedPart | Fold)[];
    authorOf: AuthorOf;
    /** Whether to mark doubled and resurrected parts. False among concurrent versions, which obviously share parts. */
    marksCopies?: boolean;
  }
  const { kind, parts, authorOf, marksCopies = true }: Props = $props();
  /** Returns the words and names that the teacher has hidden. */
  const hidden = getHidden();
  /** In a real class, unlike in a made-up example, the teacher can click words (`clickablesOf`) to hide them. */
  const isRealClass = isInClass();
  /** The parts with hidden words masked, cut down to as much as a page can draw. */
  const visibleParts = $derived(drawnParts(kind, shownParts(hidden(), kind, parts)));

  /** The small label after a doubled or resurrected part. It's 'copy' if the item is there more than twice. */
  function tagText({ mark, text }: ComparedPart): string {
    if (mark !== 'doubled') return 'removed, but back';
    const copies = visibleParts.filter((other) => 'text' in other && other.mark === 'doubled' && other.text === text);
    return copies.length > 2 ? 'copy' : 'twice';
  }

  const isInitialCount = ({ isBeforeSplit }: ComparedPart) => kind === 'counter' && isBeforeSplit;

  function displayText(part: ComparedPart): string {
    const { text } = part;
    if (kind !== 'counter') return text.slice(0, text.length - trailingSpace(part).length) || (text === '' ? '‘’' : '');
    if (isInitialCount(part)) return `${text} before`;
    return Number(text) < 0 ? `−${-Number(text)}` : `+${text}`;
  }

  /** A part's trailing space comes after its tag, so that no line breaks between a word and its tag. */
  function trailingSpace({ text, mark }: ComparedPart): string {
    return kind === 'text' && mark !== 'kept' && text.trim() !== '' ? text.slice(text.trimEnd().length) : '';
  }
</script>

<!-- No white space between the parts: in a text, it would show. -->
<span class={['parts', { items: kind !== 'text' }]}>
  {#each visibleParts as part, nth (nth)}{#if 'count' in part}<span class="fold">
        … {part.count.toLocaleString('en')} more {kind === 'text' ? 'letters' : 'items'} …
      </span>{:else}{const author = $derived(isInitialCount(part) ? null : authorOf(part.author))}{const mark =
        $derived(marksCopies || part.mark === 'lost' ? part.mark : 'kept')}<span>
        <svelte:element
          this={mark === 'lost' ? 'del' : 'span'}
          class={['part', mark, { authored: author !== null, shared: part.isBeforeSplit }]}
          style:--colour={author?.colour}
          style:--underline={author?.underline}
          title={author?.name}
        >
          {#if isRealClass && author !== null && kind !== 'counter'}{#each clickablesOf(hidden(), kind, parts[nth] as ComparedPart, displayText(part)) as { text, attributes }, index (index)}<span
                {...attributes}
              >
                {text}
              </span>{/each}{:else}{displayText(part)}{/if}
        </svelte:element>{#if mark !== 'kept'}<small
            data-testid="tag-{mark}"
            class="tag"
            data-by={isRealClass && author !== null && mark === 'lost' ? part.author : null}
            style:color={mark === 'lost' ? author?.colour : null}
          >
            {mark === 'lost' ? author?.name : tagText(part)}
          </small>{/if}{trailingSpace(part)}
      </span>{/if}{:else}<span class="muted">empty</span>{/each}
</span>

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

  .authored {
    color: var(--colour);
    background: color-mix(in srgb, var(--colour) 7%, transparent);
    border-bottom: max(2px, 0.06em) var(--underline) var(--colour);
  }

  .part :global([data-hidden]) {
    color: var(--text-muted);
  }

  .shared,
  .lost {
    background: none;
    border-bottom: 0;
  }

  .lost {
    text-decoration: line-through max(1.5px, 0.06em) var(--alarm);
  }

  .doubled,
  .resurrected {
    outline: max(2px, 0.05em) solid var(--alarm);
    border-radius: 0.12em;
  }

  .tag {
    margin-inline: 0.15em 0.6em;
    color: var(--alarm);
    font-size: max(var(--size-tiny), 0.45em);
    font-weight: 650;
    vertical-align: super;
    line-height: 1;
    white-space: nowrap;
  }

  .fold {
    margin-inline: 0.4em;
    color: var(--text-muted);
    font-size: max(var(--size-tiny), 0.55em);
    white-space: nowrap;
  }
</style>
