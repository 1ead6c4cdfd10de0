import * as automerge from '@automerge/automerge';
import { LoroDoc } from 'loro-crdt';
import * as Y from 'yjs';
import { BOARD_ENGINES, type EngineName, type EngineOperation } from '#src/protocols/merge/engine.ts';
import { MAX_ERASED_LENGTH, MAX_TYPED_LENGTH, type BoardAction, type Edit } from '#src/protocols/merge/edit.ts';
import { replicaKeyOf, type ReplicaKey } from '#src/node/replica.ts';
import type { Host } from '#src/node/runtime/host.ts';
import { Board } from '#src/protocols/board/board.ts';
import type { WireMessage, WireBatch } from '#src/protocols/gossip/messages.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { EVERY_ENGINE } from '../support/merge/every-engine.ts';
import { testNodeId } from '../support/node-ids.ts';

/** One person's copy of a text: in one of our engines, on a whole board, or in a library without Netsplit. */

export type Patch = readonly [position: number, erased: number, typed: string];

export interface Writer<Sent = unknown> {
  /** Returns what the others need. */
  write(patches: readonly Patch[]): readonly Sent[];
  /** @param sent in causal order */
  receive(sent: readonly Sent[]): void;
  /** By the name of each engine or library in it. */
  texts(): ReadonlyMap<string, string>;
}

export type MakeWriter<Sent = unknown> = (index: number, wallClock: () => Milliseconds) => Writer<Sent>;

const KEY = 'notes';

/** A board only takes so many letters in one edit. */
function actionsOf(patches: readonly Patch[]): BoardAction[] {
  const actions: BoardAction[] = [];
  for (const [position, erased, typed] of patches) {
    for (let done = 0; done < erased; done += MAX_ERASED_LENGTH)
      actions.push({ do: 'erase', key: KEY, position, count: Math.min(MAX_ERASED_LENGTH, erased - done) });
    for (let done = 0; done < typed.length; done += MAX_TYPED_LENGTH)
      actions.push({
        do: 'type',
        key: KEY,
        position: position + done,
        text: typed.slice(done, done + MAX_TYPED_LENGTH),
      });
  }
  return actions;
}

export function inEngine(
  name: EngineName,
): MakeWriter<{ from: ReplicaKey; edit: Edit; operation: EngineOperation | null }> {
  return (index, wallClock) => {
    const author = { node: testNodeId(index), incarnation: 1 };
    const engine = EVERY_ENGINE[name]({ self: author, wallClock });
    const self = replicaKeyOf(author);
    const seen = new Map<ReplicaKey, number>();
    let number = 0;
    return {
      write: (patches) =>
        actionsOf(patches).map((action) => {
          seen.set(self, ++number);
          const edit = { author, number, seen: new Map(seen), wallClockMs: wallClock(), action };
          return { from: self, edit, operation: engine.apply(edit) };
        }),
      receive: (edits) =>
        engine.inTransaction(() => {
          for (const { from, edit, operation } of edits) {
            if (operation && !engine.receive(edit, operation)) throw new Error(`${name} refused an operation`);
            seen.set(from, edit.number);
          }
        }),
      texts: () => new Map([[name, engine.value().text.get(KEY) ?? '']]),
    };
  };
}

/** With every engine that a board can run. It encodes, hashes and stores its edits, but its disk and signatures are free. */
export const onBoard: MakeWriter<WireBatch> = (index, wallClock) => {
  const self = testNodeId(index);
  const neighbour = testNodeId(index + 1);
  const timers: (() => void)[] = [];
  const own: WireBatch[] = [];
  const host: Host<WireMessage> = {
    self,
    incarnation: 1,
    neighbours: () => [neighbour],
    monotonic: () => performance.now(),
    wallClock,
    random: () => 0,
    sign: () => new Uint8Array(64),
    hasSigned: () => true,
    blame() {},
    authenticate: () => new Uint8Array(),
    hasAuthenticated: () => true,
    send(_, message) {
      if (message.type === 'push') own.push(...message.batches.filter(({ node }) => node === self));
    },
    after(_, callback) {
      timers.push(callback);
      return () => {};
    },
    disk: { get: () => undefined, put() {}, delete() {}, keys: () => [], whenDurable: () => true },
    record(kind, detail) {
      if (kind === 'refused') throw new Error(`the board refused ${JSON.stringify(detail)}`);
    },
  };
  const factories = BOARD_ENGINES.map((name) => EVERY_ENGINE[name]);
  const board = new Board(host, factories);
  return {
    write(patches) {
      for (const action of actionsOf(patches)) board.edit(action);
      // The board sends its edits when its pause is over.
      while (timers.length > 0) timers.shift()!();
      return own.splice(0);
    },
    receive: (batches) => board.receive(neighbour, { type: 'push', batches: [...batches] }),
    texts: () => new Map(BOARD_ENGINES.map((name) => [name, board.engine(name)!.engine.value().text.get(KEY) ?? ''])),
  };
};

export const inYjs: MakeWriter<Uint8Array> = (index) => {
  const doc = new Y.Doc();
  doc.clientID = index + 1;
  const text = doc.getText(KEY);
  return {
    write(patches) {
      const updates: Uint8Array[] = [];
      const listener = (update: Uint8Array) => updates.push(update);
      doc.on('update', listener);
      doc.transact(() => {
        for (const [position, erased, typed] of patches) {
          text.delete(position, erased);
          text.insert(position, typed);
        }
      });
      doc.off('update', listener);
      return updates;
    },
    receive: (updates) => doc.transact(() => updates.forEach((update) => Y.applyUpdate(doc, update))),
    texts: () => new Map([['yjs', text.toString()]]),
  };
};

export const inAutomerge: MakeWriter<Uint8Array> = (index) => {
  // Every writer makes the same first change, so that all of them have the same text object.
  const empty = automerge.init<{ [KEY]: string }>({ actor: '00' });
  const first = automerge.change(empty, { time: 0 }, (draft) => void (draft[KEY] = ''));
  let doc = automerge.clone(first, { actor: (index + 1).toString(16).padStart(4, '0') });
  return {
    write(patches) {
      doc = automerge.change(doc, (draft) => {
        for (const patch of patches) automerge.splice(draft, [KEY], ...patch);
      });
      return [automerge.getLastLocalChange(doc)!];
    },
    receive(changes) {
      [doc] = automerge.applyChanges(doc, [...changes]);
    },
    texts: () => new Map([['automerge', doc[KEY]]]),
  };
};

export const inLoro: MakeWriter<Uint8Array> = (index) => {
  const doc = new LoroDoc();
  doc.setPeerId(index + 1);
  const text = doc.getText(KEY);
  return {
    write(patches) {
      const from = doc.oplogVersion();
      for (const patch of patches) text.splice(...patch);
      return [doc.export({ mode: 'update', from })];
    },
    receive: (updates) => updates.forEach((update) => doc.import(update)),
    texts: () => new Map([['loro', text.toString()]]),
  };
};
