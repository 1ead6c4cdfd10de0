import { AlignedReplay, lostLetters } from '../../../protocols/merge/comparison/aligned-replay.ts';
import { CrdtEngine } from '../../../protocols/merge/crdt/crdt-engine.ts';
import { fieldOf, type Edit } from '../../../protocols/merge/edit.ts';
import { LastWriteWins } from '../../../protocols/merge/last-write-wins.ts';
import { LastWriteWinsByParagraph } from '../../../protocols/merge/paragraphs.ts';
import { Replay } from '../../../protocols/merge/comparison/replay.ts';
import { encodedBytes } from '../../../node/wire/frame.ts';

/** How much of the text one write replaces. */
export const UNITS = ['text', 'paragraph', 'letter'] as const;
export type Unit = (typeof UNITS)[number];

/** What one unit costs: the letters that were lost, and the bytes of a write. */
export interface Loss {
  readonly letters: number;
  /** The mean size of a write. */
  readonly bytes: number;
}

/**
 * Replays the edits of one text with each unit. It has engines of its own, because a node’s board has none for
 * paragraphs.
 */
export class Losses {
  private readonly text = new AlignedReplay((world) => new LastWriteWins('lww', world));
  private readonly paragraph = new AlignedReplay((world) => new LastWriteWinsByParagraph(world));
  private readonly letter = new Replay(() => new CrdtEngine());
  private readonly bytes = { text: 0, paragraph: 0 };

  get edits(): number {
    return this.letter.length;
  }

  /** Edits must come in causal order. */
  add(edit: Edit): void {
    this.letter.add(edit);
    this.text.add(edit);
    const { action } = this.paragraph.add(edit);
    const textIn = (replay: Replay) => replay.boardOf(edit).read(fieldOf(action), 'text').contents.join('');
    const paragraphs = textIn(this.paragraph);
    const nth = paragraphs.slice(0, 'position' in action ? action.position : 0).split('\n').length - 1;
    // If the last write wins, a write has its whole value, and says who wrote it when.
    const { author, number, wall } = edit;
    this.bytes.text += encodedBytes([author, number, wall, action.key, textIn(this.text)]);
    this.bytes.paragraph += encodedBytes([author, number, wall, action.key, nth, paragraphs.split('\n')[nth] ?? '']);
  }

  read(): Record<Unit, Loss> {
    const lossOf = (unit: Unit): Loss => {
      const merged = this[unit].read();
      const bytes = unit === 'letter' ? merged.sentBytes : this.bytes[unit];
      return { letters: lostLetters(merged), bytes: Math.round(bytes / Math.max(1, this.edits)) };
    };
    return { text: lossOf('text'), paragraph: lossOf('paragraph'), letter: lossOf('letter') };
  }
}
