import { highlightCode, tagHighlighter } from '@lezer/highlight';
import { parser } from '@lezer/javascript';
import vectorClock from '#src/node/clocks/vector-clock.ts?raw';
import gossip from '#src/protocols/gossip/gossip.ts?raw';
import lwwRegister from '#src/protocols/merge/lww-register.ts?raw';
import raft from '#src/protocols/raft/election-and-replication.ts?raw';
import type { Lens } from '#src/room/live/live-class.ts';
import { CODE_COLOURS } from '../../views/code/colours.ts';

/** The file behind each lens of the live class. The build takes the texts from the very files that the phones run. */
const SOURCES: Record<Lens, { readonly path: string; readonly text: string }> = {
  gossip: { path: 'src/protocols/gossip/gossip.ts', text: gossip },
  clocks: { path: 'src/node/clocks/vector-clock.ts', text: vectorClock },
  merge: { path: 'src/protocols/merge/lww-register.ts', text: lwwRegister },
  leader: { path: 'src/protocols/raft/election-and-replication.ts', text: raft },
};

/** Each piece of text gets the index of its colour as its class. */
const highlighter = tagHighlighter(CODE_COLOURS.map(({ tag }, index) => ({ tag, class: String(index) })));

export function sourceOf(lens: Lens) {
  const { path, text } = SOURCES[lens];
  const pieces: { readonly text: string; readonly color: string | undefined }[] = [];
  const add = (piece: string, index = '') =>
    pieces.push({ text: piece, color: CODE_COLOURS[Number.parseInt(index)]?.color });
  highlightCode(text, parser.configure({ dialect: 'ts' }).parse(text), highlighter, add, () => add('\n'));
  return { path, lineCount: text.trimEnd().split('\n').length, pieces };
}
