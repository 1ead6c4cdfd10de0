import { AlignedReplay, countLostLetters } from '../../../protocols/merge/comparison/aligned-replay.ts';
import { CrdtEngine } from '../../../protocols/merge/crdt/crdt-engine.ts';
import { fieldIdOf, type Edit } from '../../../protocols/merge/edit.ts';
import { LastWriteWins } from '../../../protocols/merge/last-write-wins.ts';
import { LastWriteWinsByParagraph } from '../../../protocols/merge/paragraphs.ts';
import { Replay } from '../../../protocols/merge/comparison/replay.ts';
import { encodedBytes } from '../../../node/wire/frame.ts';

/** The units that the lab compares: how much of a shared text one write replaces. */
export const UNITS = ['text', 'paragraph', 'letter'] as const;
export type WriteUnit = (typeof UNITS)[number];

export interface UnitCost {
  readonly lostLetterCount: number;
  readonly meanWriteBytes: number;
}

/**
 * Counts the letters that concurrent edits of one text lose with each unit: last write wins for the whole text,
 * the same for each paragraph, and a CRDT of letters. It replays the edits in merge engines of its own, because a
 * node's board (its replica of the class's document) has none for paragraphs.
 */
export class LossCounter {
  // One replay for each unit. An `AlignedReplay` also shifts the edits' positions to allow for lost letters.
  readonly #text = new AlignedReplay((context) => new LastWriteWins('lww', context));
  readonly #paragraph = new AlignedReplay((context) => new LastWriteWinsByParagraph(context));
  readonly #letter = new Replay(() => new CrdtEngine());
  /** The total size of all writes, by unit. For `letter`, the CRDT's replay counts the bytes itself. */
  readonly #bytes = { text: 0, paragraph: 0 };

  get editCount(): number {
    return this.#letter.length;
  }

  /** Edits must come in causal order. */
  add(edit: Edit): void {
    this.#letter.add(edit);
    this.#text.add(edit);
    const { action } = this.#paragraph.add(edit);
    // The text as the edit's author saw it, with this edit applied.
    const textIn = (replay: Replay) => replay.boardOf(edit).read(fieldIdOf(action), 'text').contents.join('');
    const wholeText = textIn(this.#paragraph);
    const paragraphIndex = wholeText.slice(0, 'position' in action ? action.position : 0).split('\n').length - 1;
    // If the last write wins, a write carries its whole value, its author and its timestamp.
    const { author, number, wallClockMs } = edit;
    this.#bytes.text += encodedBytes([author, number, wallClockMs, action.key, textIn(this.#text)]);
    this.#bytes.paragraph += encodedBytes([
      author,
      number,
      wallClockMs,
      action.key,
      paragraphIndex,
      wholeText.split('\n')[paragraphIndex] ?? '',
    ]);
  }

  read(): Record<WriteUnit, UnitCost> {
    const costOf = (unit: WriteUnit): UnitCost => {
      const merged = { text: this.#text, paragraph: this.#paragraph, letter: this.#letter }[unit].read();
      const bytes = unit === 'letter' ? merged.sentBytes : this.#bytes[unit];
      return {
        lostLetterCount: countLostLetters(merged),
        meanWriteBytes: Math.round(bytes / Math.max(1, this.editCount)),
      };
    };
    return { text: costOf('text'), paragraph: costOf('paragraph'), letter: costOf('letter') };
  }
}
