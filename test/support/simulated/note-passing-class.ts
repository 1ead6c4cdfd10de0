import { gossip, type Gossip } from '#src/protocols/gossip/gossip.ts';
import { writtenNotesOf, type WrittenNote } from '#src/protocols/notes/history.ts';
import { notesProtocolOver, type Note, type Notes } from '#src/protocols/notes/notes.ts';
import { RankedClass } from './ranked-class.ts';

/** What happened at a node, as its student saw it. */
export interface Seen {
  readonly rank: number;
  readonly did: 'wrote' | 'read';
  readonly note: Note;
}

/** Nodes that write notes. Each keeps its clocks over restarts, as a tab does. */
export class NotePassingClass extends RankedClass<{ readonly gossip: Gossip; readonly notes: Notes }> {
  /** In the order in which it happened. */
  readonly seen: Seen[];

  constructor(nodes: number, seed = 1) {
    const saved = new Map<number, string>();
    const seen: Seen[] = [];
    const written = new Set<string>();
    super({
      nodes,
      seed,
      ranking: (ids) => ids,
      protocols: (node, _incarnation, rank) => {
        const broadcasts = node.add(gossip);
        const notes = node.add(
          notesProtocolOver(broadcasts, {
            load: () => JSON.parse(saved.get(rank) ?? 'null') as unknown,
            save: (clocks) => void saved.set(rank, JSON.stringify(clocks)),
          }),
        );
        notes.onNote = (note) => {
          seen.push({ rank, did: written.has(note.id) ? 'read' : 'wrote', note });
          written.add(note.id);
        };
        return { gossip: broadcasts, notes };
      },
    });
    this.seen = seen;
  }

  write(rank: number, text: string, to: number | null = null): void {
    this.step(rank, ({ notes }) => void notes.write(text, to === null ? null : this.id(to)));
  }

  /** By rank. */
  vectorOf(rank: number): number[] {
    return this.ranks.map((other) => this.machine(rank).protocols.notes.clocks.vector[this.id(other)] ?? 0);
  }

  history(): WrittenNote[] {
    const annotations = this.events
      .filter((event) => event.type === 'annotation')
      .filter(({ protocol }) => protocol === 'notes');
    return writtenNotesOf(annotations, null);
  }
}
