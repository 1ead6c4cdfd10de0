<script lang="ts">
  import type { WrittenNote } from '#src/protocols/notes/history.ts';
  import type { NoteVector } from '#src/protocols/notes/notes.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { shownWords } from '#src/room/hidden.ts';
  import type { Author } from '../../../../views/board/authors.ts';
  import { arrowPaths } from '../../../../views/marks/arrow.ts';
  import { getHidden } from '../../../../views/hidden-words.ts';
  import Words from '../../../../views/Words.svelte';
  import { MAX_COLUMNS, shortText, type NoteDiagram } from './note-diagram.ts';

  /**
   * A space-time diagram: a line for each node, with the notes (short messages) that its student wrote and their
   * vector clocks. Each note has a column. An arrow leads from a note to where it was read: a `column` between two
   * notes, or null if it's still unread. The fractions in the layout are shares of a row or a column.
   */
  interface Props {
    diagram: NoteDiagram;
    /** The two notes that are compared. */
    selected: readonly WrittenNote[];
    authorOf: (id: NodeId) => Author;
    onselect: (note: WrittenNote) => void;
  }
  const { diagram, selected, authorOf, onselect }: Props = $props();
  const hidden = getHidden();
  const { rows, notes, arrows } = $derived(diagram);

  let width = $state(0);
  let height = $state(0);
  /** The names and the initial vectors take 1.25 columns of their own. */
  const columnPx = $derived(width / (Math.max(4, notes.length) + 1.25));
  /** Whether the note just before an arrow's end (`column`) is the reader's own. */
  const followsOwnNote = (reader: NodeId, column: number | null) => notes[Math.floor(column ?? -1)]?.author === reader;
  /** Whether an arrow's label is drawn below the last row, which then needs extra room. */
  const hasTextBelow = $derived(
    arrows.some(
      ({ note, to, column }) => !notes.includes(note) && to === rows.at(-1)!.id && followsOwnNote(to, column),
    ),
  );
  const rowPx = $derived(Math.min(120, height / (rows.length + (hasTextBelow ? 0.4 : 0))));
  /** The largest size at which the rows don't overlap and a vector, with one entry for each row, fits its column. */
  const fontPx = $derived(Math.min(28, rowPx / 2.5, (width / (MAX_COLUMNS + 1.25) / (rows.length + 0.8)) * 1.15));
  /** A note's text is up to eight times as wide as its letters are high, and has to stay in its column. */
  const textPx = $derived(Math.min(fontPx, Math.max(columnPx / 8, 0.7 * fontPx)));
  const columnX = (column: number) => (column + 1.6) * columnPx;
  const rowY = (id: NodeId) => (rows.findIndex((row) => row.id === id) + 0.72) * rowPx;

  const ARROWHEAD_PX = 15;
  const drawnArrows = $derived(
    arrows.map(({ note, to, column }) => {
      const noteColumn = notes.indexOf(note);
      const toY = rowY(to);
      // The arrow of a note outside the diagram starts just above the reader's row, or below if a text is in the way.
      const from =
        noteColumn === -1
          ? { x: columnX(column!) - 0.17 * columnPx, y: toY + (followsOwnNote(to, column) ? 0.48 : -0.4) * rowPx }
          : { x: columnX(noteColumn) + 0.2 * columnPx, y: rowY(note.author) };
      // The arrow of a note that hasn't been read yet stops short of its reader.
      const unreadEnd = { x: columnX(noteColumn + 0.45), y: toY + 0.3 * rowPx * Math.sign(from.y - toY) };
      const end = column === null ? unreadEnd : { x: columnX(column), y: toY };
      const outsideVectorText = noteColumn === -1 ? rows.map(({ id }) => note.vector[id] ?? 0).join(' ') : null;
      return {
        ...arrowPaths(from, end, ARROWHEAD_PX),
        from,
        end,
        outsideVectorText,
        isRead: column !== null,
        color: authorOf(note.author).colour,
      };
    }),
  );

  const spokenVector = (vector: NoteVector) =>
    rows.map(({ id }) => `${authorOf(id).name} ${vector[id] ?? 0}`).join(', ');
</script>

{#snippet vectorEntries(vector: NoteVector)}
  {#each rows as { id } (id)}<span class:zero={!vector[id]} style:color={authorOf(id).colour}>{vector[id] ?? 0}</span
    >{/each}
{/snippet}

<div
  class="timeline"
  role="group"
  aria-label="The notes"
  bind:clientWidth={width}
  bind:clientHeight={height}
  style:font-size="{fontPx}px"
>
  <svg {width} {height} aria-hidden="true">
    {#each rows as { id } (id)}<path class="row" d="M0 {rowY(id)}H{width}" />{/each}
    {#each drawnArrows as { line, head, from, end, outsideVectorText, isRead, color }, nth (nth)}
      <path d={line} style:stroke={color} stroke-width="3" stroke-dasharray={isRead ? null : '6 5'} />
      {#if isRead}<path d={head} style:fill={color} />{:else}<text x={end.x + 5} y={end.y + 5}>not yet</text>{/if}
      {#if outsideVectorText}<text x={from.x - 4} y={from.y + 5} text-anchor="end">reads {outsideVectorText}</text>{/if}
    {/each}
  </svg>
  {#each rows as { id, initialVector } (id)}
    <div class="start" style:top="{rowY(id)}px" style:max-width="{columnPx}px">
      <b class="above truncate" data-by={id} style:color={authorOf(id).colour}>{authorOf(id).name}</b>
      <span class="vector">{@render vectorEntries(initialVector)}</span>
    </div>
  {/each}
  {#each notes as note, nth (note.key)}
    <button
      type="button"
      class="vector"
      style:left="{columnX(nth)}px"
      style:top="{rowY(note.author)}px"
      aria-pressed={selected.some(({ key }) => key === note.key)}
      aria-label="{authorOf(note.author).name} wrote ‘{shownWords(hidden(), note.author, note.text)}’: {spokenVector(
        note.vector,
      )}"
      onclick={() => onselect(note)}
    >
      <span class="above text" style:font-size="{textPx}px"
        ><Words author={note.author} text={note.text} format={shortText} /></span
      >
      {@render vectorEntries(note.vector)}
    </button>
  {/each}
</div>

<style>
  .timeline {
    position: relative;
    min-height: 160px;
    line-height: 1.25;
  }

  svg {
    position: absolute;
  }

  .row {
    stroke: var(--border-strong);
    stroke-width: 1.5;
  }

  text {
    fill: var(--text-muted);
    font-size: max(0.75em, min(1em, 1rem));
  }

  .start,
  button {
    position: absolute;
    translate: 0 -50%;
  }

  .vector {
    display: flex;
    gap: 0.35em;
    padding-inline: 0.3em;
    background: var(--surface);
    font: inherit;
    font-weight: 700;
    font-variant-numeric: tabular-nums;
  }

  .zero {
    font-weight: 300;
  }

  .start .vector {
    padding-inline-start: 0;
  }

  button.vector {
    translate: -50% -50%;
    border: 1.5px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  button[aria-pressed='true'] {
    border-color: var(--text);
    box-shadow: 0 0 0 2px var(--text);
  }

  .above {
    position: absolute;
    bottom: 100%;
    white-space: nowrap;
  }

  .text {
    left: 50%;
    translate: -50% -3px;
    padding-inline: 2px;
    background: var(--surface);
    color: var(--text);
    font-weight: 400;
    line-height: 1.1;
  }
</style>
