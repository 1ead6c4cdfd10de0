import * as v from 'valibot';
import {
  boardMessages,
  boardReports,
  playOnBoard,
  RoundFields,
  WRITE_WITHIN_MS,
} from '../../../lesson/lab-kit/board-round.ts';
import {
  messagesOf,
  sumOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';
import type { WithBoard } from '../../../lesson/lab-kit/services.ts';

/** How many taps the whole group makes together. */
export const TAPS = 30;

/** How many of the taps the node at this place makes. They're shared as evenly as possible. */
export const tapsOf = (place: number, size: number) => Math.floor((TAPS + place) / size);

/** How many goals the sender has counted itself. */
const count = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(TAPS));

const messages = messagesOf({ ...boardMessages, goal: [{ count }], total: [{ count }, {}] });

const reports = {
  ...boardReports,
  /** The score that it wrote with each of its taps. */
  wrote: v.array(v.number()),
  /**
   * How many taps its board knows, and the score that they made: in one number where the last write wins, and in Yjs
   * with an entry for each node.
   */
  taps: v.number(),
  overwritten: v.number(),
  counter: v.number(),
  /**
   * Two scores from its own taps and the `goal` messages: adding 1 for each of them, and summing each node's highest
   * count.
   */
  added: v.number(),
  entries: v.number(),
  /** The first node whose message it got twice. */
  twiceFrom: v.string(),
  /** All others have its final entry. */
  hasSynced: v.boolean(),
};

export type LabTypes = {
  settings: { messages: 'are slow' | 'come twice' };
  /** Null if the student stops tapping. */
  choices: { goal: true | null };
  persisted: {
    opening: string;
    wrote: number[];
    isDone: boolean;
    added: number;
    entries: { [node: string]: number };
    twiceFrom: string;
  };
  services: WithBoard;
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/**
 * Each tap adds 1 on the board. The board never delivers an edit twice, so to show what repeats do, nodes also count with
 * plain messages.
 */
export const goals: LabProtocol<LabTypes> = { lane: 'datagram', messages, reports, recovers: true, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, group, others, persisted } = host;
  const fields = new RoundFields(host);
  const sendsGoals = host.settings.messages === 'come twice';
  const entries = { ...persisted.entries };

  /** A grow-only counter has an entry for each node. Only that node raises it, so the higher number is the newer one. */
  const mergeEntry = (node: string, count: number): void => {
    entries[node] = Math.max(entries[node] ?? 0, count);
  };

  /** Updates both scores, `added` and `entries`. */
  const learn = (node: string, count: number, newGoals: number): void => {
    mergeEntry(node, count);
    const added = (persisted.added ?? 0) + newGoals;
    host.persist({ added, entries: { ...entries } });
    host.report({ added, entries: sumOf(Object.values(entries)) });
  };

  const score = (engine: 'lww' | 'yjs') => fields.read(engine, 'counter', 'goals') ?? 0;
  const ownTaps = () => persisted.wrote?.length ?? 0;

  const count = (): void => {
    host.report({ taps: fields.edits.length, overwritten: score('lww'), counter: score('yjs') });
    host.report({ isDone: persisted.isDone ?? false, has: fields.mark });
  };

  const tap = (): void => {
    const wrote = [...(persisted.wrote ?? []), score('lww') + 1];
    fields.edit({ do: 'increment', key: 'goals', by: 1 });
    host.persist({ wrote });
    host.report({ wrote });
    count();
    if (!sendsGoals) return;
    learn(self, wrote.length, 1);
    for (const other of others) host.send(other, 'goal', { count: wrote.length });
  };

  const finish = (): void => {
    host.persist({ isDone: true });
    count();
    // A message may have been lost. Sending an entry again does no harm.
    if (sendsGoals) host.callWithRetry(others, 'total', { count: ownTaps() }, () => host.report({ hasSynced: true }));
  };

  const write = (): void => {
    if (persisted.isDone || ownTaps() >= tapsOf(group.indexOf(self), group.length)) return finish();
    const chosen = (goal: true | null): void => {
      if (goal === null) return finish();
      tap();
      write();
    };
    host.choose('goal', [true], chosen, { withinMs: WRITE_WITHIN_MS, otherwise: () => null });
  };

  return {
    ...playOnBoard(host, {
      open: () => fields.open({ do: 'increment', key: 'goals', by: 0 }),
      begun: () => host.report({ hasBegun: true }),
      write,
      count: fields.ifChanged(count),
    }),
    goal(from, { count }) {
      if (count === entries[from] && persisted.twiceFrom === undefined) {
        host.persist({ twiceFrom: from });
        host.report({ twiceFrom: from });
      }
      learn(from, count, 1);
    },
    total(from, { count }, answer) {
      learn(from, count, 0);
      answer({});
    },
  };
}
