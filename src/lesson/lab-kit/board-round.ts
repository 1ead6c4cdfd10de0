import * as v from 'valibot';
import type { BoardValue, EngineName } from '../../protocols/merge/engine.ts';
import { EditRefused, editIdOf, type BoardAction, type Edit } from '../../protocols/merge/edit.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { crc32, encodeBody } from '../../node/wire/frame.ts';
import { defineMessages, type LabHost, type Messages, type Player } from './protocol.ts';
import type { WithBoard } from './services.ts';

/**
 * What the protocols of all labs on the shared board have in common. The board is a replicated document of named
 * fields, and spreads edits by itself. So a protocol only says when to write, and when to report what the board shows.
 * A round begins with its setup edits, which create its fields. `board-lab.ts` has what the `lab.ts` files share.
 *
 *     the first node                            every other node
 *     | makes the setup edits                   |
 *     | -- begin: the last one's id ----------> |  answers once its board has that edit
 *     | -- write -----------------------------> |
 *     | reports `hasBegun`: the lab's faults    |
 *     | apply. Two seconds later, all write.    |
 */

/** An edit's id is a node id and two numbers. */
const MAX_EDIT_ID_LENGTH = 50;

export const boardMessages = defineMessages({
  begin: { body: { setupEditId: v.pipe(v.string(), v.maxLength(MAX_EDIT_ID_LENGTH)) }, answer: {} },
  write: { body: {}, answer: {} },
});

export const boardReports = {
  /** Every node has the setup edits. Only the first node reports this. */
  hasBegun: v.boolean(),
  /** This node won't write any more. Report it together with an `editsChecksum` that includes the last edit. */
  isDone: v.boolean(),
  /** Equal for nodes that have the same edits: `RoundBoard.editsChecksum`. */
  editsChecksum: v.pipe(v.string(), v.hexadecimal()),
};

export type BoardDisk = {
  /** The id of the last setup edit. */
  setupEditId: string;
  /** The node has been told to write. If it wrote any sooner, its edit would spread before the lab's faults apply. */
  mayWrite: true;
};

type BoardTypes = {
  settings: object;
  persisted: BoardDisk;
  services: WithBoard;
  reported: Record<never, never>;
  messages: Messages<typeof boardMessages>;
};

type BoardHost = Pick<
  LabHost<BoardTypes>,
  'board' | 'self' | 'group' | 'others' | 'random' | 'persisted' | 'persist' | 'after' | 'callWithRetry'
>;

export interface BoardPlay {
  /** The first node makes the round's setup edits, and returns the id of the last one. */
  readonly setUp: () => string;
  /** Called at the first node, once everybody has the setup edits. */
  readonly onAllSetUp: () => void;
  /** Called when it's time to write, and again after a restart. */
  readonly startWriting: () => void;
  /** Reports what the board shows. It's called once a second, as soon as the board has the setup edits. */
  readonly reportBoard: () => void;
}

/** How long nodes wait before they write, so that the lab's faults have been applied. */
const WAIT_FOR_FAULTS_MS: Milliseconds = 2_000;

/** Long enough to find a button. After that, the round goes on without this student's edit. */
export const WRITE_WITHIN_MS: Milliseconds = 15_000;

/** Making a report means reading all edits, so a node only makes one a second. */
const REPORT_EVERY_MS: Milliseconds = 1_000;

export function playOnBoard(host: BoardHost, play: BoardPlay): Required<Player<BoardTypes>> {
  const { board, self, group, others, persisted } = host;

  const keepReporting = (): void => {
    play.reportBoard();
    host.after(REPORT_EVERY_MS, keepReporting);
  };

  const beginReporting = (setupEditId: string): void => {
    host.persist({ setupEditId });
    keepReporting();
  };

  let isWriting = false;
  const writeSoon = (): void => {
    if (isWriting) return;
    isWriting = true;
    host.persist({ mayWrite: true });
    host.after(WAIT_FOR_FAULTS_MS, play.startWriting);
  };

  return {
    start() {
      if (persisted.setupEditId !== undefined) {
        keepReporting();
        // A restarted node doesn't wait for the others: they may be cut off until it has written.
        if (persisted.mayWrite) writeSoon();
      } else if (self === group[0]) beginReporting(play.setUp());
      if (self !== group[0]) return;
      // After a restart, the first node sends `begin` again, because some nodes may have missed it.
      host.callWithRetry(others, 'begin', { setupEditId: persisted.setupEditId! }, () =>
        host.callWithRetry(others, 'write', {}, () => {
          writeSoon();
          play.onAllSetUp();
        }),
      );
    },
    begin(from, { setupEditId }, answer) {
      const answerOnceSetUp = (): void => {
        const isSetUp = board.records.some(({ edit }) => editIdOf(edit) === setupEditId);
        if (!isSetUp) return void host.after(REPORT_EVERY_MS / 4, answerOnceSetUp);
        if (persisted.setupEditId === undefined) beginReporting(setupEditId);
        answer({});
      };
      if (from === group[0]) answerOnceSetUp();
    },
    write(from, _body, answer) {
      if (from !== group[0] || persisted.setupEditId === undefined) return;
      writeSoon();
      answer({});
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
 * One team's fields in one round. Their keys end with a random tag, because the board may have other fields of the same
 * names: those of an earlier round that wasn't wiped, or those of another team, whose setup edits arrived before this
 * node knew its own team.
 */
export class RoundBoard {
  readonly #host: BoardHost;
  #cachedTag: string | undefined;

  constructor(host: BoardHost) {
    this.#host = host;
  }

  /** Makes the setup edits under a new tag, and returns the id of the last one. */
  setUp(...actions: readonly BoardAction[]): string {
    const { board, random } = this.#host;
    const tag = ` #${Math.floor(TAG_COUNT * random()).toString(36)}`;
    return actions.map((action) => board.edit({ ...action, key: action.key + tag }).edit).at(-1)!;
  }

  /** Edits one of this round's fields. A full board refuses that, and the round has to go on all the same. */
  edit(action: BoardAction): void {
    try {
      this.#host.board.edit({ ...action, key: this.keyOf(action.key) });
    } catch (error) {
      if (!(error instanceof EditRefused)) throw error;
    }
  }

  /** Wraps a function so that it only runs if the board has had more edits since its last call. */
  onlyIfChanged(callback: () => void): () => void {
    let lastEditCount = -1;
    return () => {
      const { length } = this.#host.board.records;
      if (length !== lastEditCount) callback();
      lastEditCount = length;
    };
  }

  /** The board's key for this round's field of that name. */
  keyOf(name: string): string {
    const { board, persisted } = this.#host;
    const findSetupEdit = () => board.records.find(({ edit }) => editIdOf(edit) === persisted.setupEditId);
    this.#cachedTag ??= splitKey(findSetupEdit()?.edit.action.key ?? '').tag;
    return name + this.#cachedTag;
  }

  /**
   * A field's value, as one merge engine (such as last write wins, or a CRDT) has it. Undefined if this node doesn't
   * run that engine.
   */
  read<Kind extends keyof BoardValue>(engine: EngineName, kind: Kind, name: string) {
    const fields = this.#host.board.engine(engine)?.engine.value()[kind];
    return fields?.get(this.keyOf(name)) as ReturnType<BoardValue[Kind]['get']>;
  }

  /** In causal order, the setup edits first. */
  get allEdits(): readonly Edit[] {
    const tag = this.keyOf('');
    return this.#host.board.records.flatMap(({ edit }) => (edit.action.key.endsWith(tag) ? edit : []));
  }

  /** What people wrote after the setup edits. */
  get editsAfterSetup(): readonly Edit[] {
    const all = this.allEdits;
    return all.slice(all.findIndex((edit) => editIdOf(edit) === this.#host.persisted.setupEditId) + 1);
  }

  get ownEdits(): readonly Edit[] {
    return this.editsAfterSetup.filter(({ author }) => author.node === this.#host.self);
  }

  /** A checksum of the edits' ids, to tell whether two nodes have the same edits. */
  get editsChecksum(): string {
    return crc32(encodeBody(this.editsAfterSetup.map(editIdOf).sort())).toString(16);
  }
}
