import * as v from 'valibot';
import type { BoardValue, EngineName } from '../../protocols/merge/engine.ts';
import { EditRefused, editIdOf, type BoardAction, type Edit } from '../../protocols/merge/edit.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { crc32, encodeBody } from '../../node/wire/frame.ts';
import { messagesOf, type LabHost, type Messages, type Player } from './lab.ts';
import type { WithBoard } from './services.ts';

/**
 * What the protocols of all labs on the shared board have in common. The board is a replicated document of named
 * fields, and spreads edits by itself. So a protocol only says when to write, and when to count what the board shows.
 * A round begins with its opening: the edits that set up its fields. `board-lab.ts` has what the `lab.ts` files share.
 *
 *     the first node                            every other node
 *     | makes the opening edits                 |
 *     | -- begin: the last one's id ----------> |  answers once its board has that edit
 *     | -- write -----------------------------> |
 *     | reports `hasBegun`: the lab's faults    |
 *     | apply. Two seconds later, all write.    |
 */

export const boardMessages = messagesOf({
  begin: [{ opening: v.string() }, {}],
  write: [{}, {}],
});

export const boardReports = {
  /** Every node has the opening. Only the first node reports this. */
  hasBegun: v.boolean(),
  /**
   * This node won't write any more. Report it together with `fingerprint`, so that the latter includes the last edit.
   */
  isDone: v.boolean(),
  /** Equal for nodes that have the same edits: `RoundFields.fingerprint`. */
  fingerprint: v.string(),
};

/** `persisted.opening` is the id of the last opening edit. */
type BoardTypes = {
  settings: object;
  persisted: { opening: string };
  services: WithBoard;
  reported: Record<never, never>;
  messages: Messages<typeof boardMessages>;
};

type BoardHost = Pick<
  LabHost<BoardTypes>,
  'board' | 'self' | 'group' | 'others' | 'random' | 'persisted' | 'persist' | 'after' | 'callWithRetry'
>;

export interface BoardPlay {
  /** The first node makes the round's opening edits, and returns the id of the last one. */
  readonly open: () => string;
  /** Called at the first node, once everybody has the opening. */
  readonly onBegun: () => void;
  /** Called when it's time to write, and again after a restart. */
  readonly write: () => void;
  /** Reports what the board shows. It's called once a second, as soon as the board has the opening. */
  readonly count: () => void;
}

/** How long nodes wait before they write, so that the lab's faults have been applied. */
const WAIT_FOR_FAULTS_MS: Milliseconds = 2_000;

/** Long enough to find a button. After that, the round goes on without this student's edit. */
export const WRITE_WITHIN_MS: Milliseconds = 15_000;

/** Counting goes through all edits, so it's only done once a second. */
const COUNT_EVERY_MS: Milliseconds = 1_000;

export function playOnBoard(host: BoardHost, play: BoardPlay): Required<Player<BoardTypes>> {
  const { board, self, group, others, persisted } = host;

  const keepCounting = (): void => {
    play.count();
    host.after(COUNT_EVERY_MS, keepCounting);
  };

  const join = (opening: string): void => {
    host.persist({ opening });
    keepCounting();
  };

  let isWriting = false;
  const writeSoon = (): void => {
    if (isWriting) return;
    isWriting = true;
    host.after(WAIT_FOR_FAULTS_MS, play.write);
  };

  return {
    start() {
      if (persisted.opening !== undefined) {
        keepCounting();
        // A restarted node doesn't wait for the others: they may be cut off until it has written.
        writeSoon();
      } else if (self === group[0]) join(play.open());
      if (self !== group[0]) return;
      // After a restart, the first node sends `begin` again, because some nodes may have missed it.
      host.callWithRetry(others, 'begin', { opening: persisted.opening! }, () =>
        host.callWithRetry(others, 'write', {}, () => {
          play.onBegun();
          writeSoon();
        }),
      );
    },
    begin(from, { opening }, answer) {
      const answerOnceOpened = (): void => {
        const hasOpening = board.records.some(({ edit }) => editIdOf(edit) === opening);
        if (!hasOpening) return void host.after(COUNT_EVERY_MS / 4, answerOnceOpened);
        if (persisted.opening === undefined) join(opening);
        answer({});
      };
      if (from === group[0]) answerOnceOpened();
    },
    write(from, _body, answer) {
      if (from !== group[0] || persisted.opening === undefined) return;
      answer({});
      writeSoon();
    },
  };
}

/** Takes a key such as 'goals #k3x9' apart. The tag is empty if it has none. */
export function splitKey(key: string): { readonly name: string; readonly tag: string } {
  const [, name = key, tag = ''] = /^(.*)( #\w+)$/.exec(key) ?? [];
  return { name, tag };
}

/** The number of different tags: four digits in base 36. */
const TAG_COUNT = 36 ** 4;

/**
 * One team's fields in one round. Their keys end with a random tag, because the board may hold more: an earlier round
 * if the server was away, or another team's opening that came before this node knew its team.
 */
export class RoundFields {
  private readonly host: BoardHost;
  private cachedTag: string | undefined;

  constructor(host: BoardHost) {
    this.host = host;
  }

  /** Makes the opening edits under a new tag, and returns the id of the last one. */
  open(...actions: readonly BoardAction[]): string {
    const { board, random } = this.host;
    const tag = ` #${Math.floor(TAG_COUNT * random()).toString(36)}`;
    return actions.map((action) => board.edit({ ...action, key: action.key + tag }).edit).at(-1)!;
  }

  /** Edits one of this round's fields. Does nothing if the board is full. */
  edit(action: BoardAction): void {
    try {
      this.host.board.edit({ ...action, key: this.keyOf(action.key) });
    } catch (error) {
      if (!(error instanceof EditRefused)) throw error;
    }
  }

  /** Wraps a function so that it only runs if the board has had more edits since its last call. */
  ifChanged(callback: () => void): () => void {
    let lastEditCount = -1;
    return () => {
      const { length } = this.host.board.records;
      if (length !== lastEditCount) callback();
      lastEditCount = length;
    };
  }

  /** The board's key for this round's field of that name. */
  keyOf(name: string): string {
    const { board, persisted } = this.host;
    const opening = () => board.records.find(({ edit }) => editIdOf(edit) === persisted.opening);
    this.cachedTag ??= splitKey(opening()?.edit.action.key ?? '').tag;
    return name + this.cachedTag;
  }

  /** A field's value, as one merge engine has it. Undefined if this node doesn't run that engine. */
  read<Kind extends keyof BoardValue>(engine: EngineName, kind: Kind, name: string) {
    const fields = this.host.board.engine(engine)?.engine.value()[kind];
    return fields?.get(this.keyOf(name)) as ReturnType<BoardValue[Kind]['get']>;
  }

  /** In causal order, the opening first. */
  get allEdits(): readonly Edit[] {
    const tag = this.keyOf('');
    return this.host.board.records.flatMap(({ edit }) => (edit.action.key.endsWith(tag) ? edit : []));
  }

  /** What people wrote after the opening. */
  get edits(): readonly Edit[] {
    const all = this.allEdits;
    return all.slice(all.findIndex((edit) => editIdOf(edit) === this.host.persisted.opening) + 1);
  }

  get ownEdits(): readonly Edit[] {
    return this.edits.filter(({ author }) => author.node === this.host.self);
  }

  /** A checksum of the edits' ids, to tell whether two nodes have the same edits. */
  get fingerprint(): string {
    return crc32(encodeBody(this.edits.map(editIdOf).sort())).toString(16);
  }
}
