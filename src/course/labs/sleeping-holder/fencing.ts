import * as v from 'valibot';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';
import {
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';
import type { WithTree } from '../../../lesson/lab-kit/services.ts';

const messages = messagesOf({ write: [{ token: v.number() }, {}] });

const reports = {
  token: v.number(),
  holds: v.boolean(),
  hasWritten: v.boolean(),
  /** It has crashed and restarted. */
  cameBack: v.boolean(),
  /** Reported by the storage, for each file: who wrote last, and how many stale writes were saved. */
  unchecked: nodeIdSchema,
  checked: nodeIdSchema,
  uncheckedLate: v.number(),
  checkedLate: v.number(),
};

export type LabTypes = {
  settings: { sleepS: number };
  persisted: { hasBegun: boolean; files: readonly [File, File] };
  services: WithTree;
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};
type Host = LabHost<LabTypes>;

/** The token and the author of the last write, and how many writes with an outdated token were saved. */
interface File {
  readonly token: number;
  readonly by: NodeId | null;
  readonly late: number;
}

/** How long a node works before it writes and releases the lock, if it isn't paused. */
const WORKS_MS: Milliseconds = 4_000;

/** Fencing tokens (Kleppmann, 'How to do distributed locking', 2016): here, they're numbers in a queue. */
export const fencing: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,

  recovers: true,
  create: (host) => (host.self === host.group[0] ? keeper(host) : worker(host)),
};

/** The storage. It keeps the same file twice: only one of them checks the token of a write. */
function keeper(host: Host): Player<LabTypes> {
  const empty: File = { token: 0, by: null, late: 0 };
  let [unchecked, checked] = host.persisted.files ?? [empty, empty];
  const put = ({ token: before, late }: File, token: number, by: NodeId): File => ({
    token,
    by,
    late: late + (token < before ? 1 : 0),
  });
  return {
    write(from, { token }, answer) {
      unchecked = put(unchecked, token, from);
      if (token >= checked.token) checked = put(checked, token, from);
      host.persist({ files: [unchecked, checked] });
      host.report({ unchecked: unchecked.by!, uncheckedLate: unchecked.late });
      host.report({ checked: checked.by!, checkedLate: checked.late });
      answer({});
    },
  };
}

function worker(host: Host): Player<LabTypes> {
  const { tree, group } = host;

  const queue = (): void => tree.create('n-', { numbered: true }, (name) => (name === null ? queue() : wait(name)));

  /** The node with the lowest number has the lock. Each of the others watches its predecessor. */
  const wait = (name: string): void =>
    tree.look('', (names) => {
      // This node was silent for too long, and has lost its place.
      if (!names.includes(name)) return queue();
      const before = names[names.indexOf(name) - 1];
      if (before === undefined) return work(name);
      tree.look(before, (_names, version) => {
        if (version === 0) wait(name);
        else tree.watch(before, version, () => wait(name));
      });
    });

  const work = (name: string) => {
    const token = 1 + Number(name.slice('n-'.length));
    host.report({ token, holds: true });
    // The first holder works until it would wake up anyway. That gives all teams of a lecture time to get their locks.
    const worksMs = token === 1 ? Math.max(WORKS_MS, 1_000 * host.settings.sleepS) : WORKS_MS;
    // If the node is paused while it works, it goes on here, and can't know whether it still has the lock.
    host.after(worksMs, () =>
      host.callWithRetry([group[0]!], 'write', { token }, () => {
        host.report({ holds: false, hasWritten: true });
        tree.remove(name);
      }),
    );
  };

  return {
    start() {
      // It has restarted, so it has lost its place in the queue.
      if (host.persisted.hasBegun) return host.report({ cameBack: true, holds: false });
      host.persist({ hasBegun: true });
      queue();
    },
  };
}
