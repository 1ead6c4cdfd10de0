import * as v from 'valibot';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  anyOf,
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

const messages = messagesOf({
  /** Says whether its sender has been counted. That's for people: the protocol doesn't use it. */
  euro: [{ isCounted: v.boolean() }],
  count: [{}, {}],
  mark: [{}, {}],
  sum: [{ euros: v.number() }, {}],
});

const PAYEES = ['anyone', 'low numbers', 'high numbers'] as const;
type Payees = (typeof PAYEES)[number];

const reports = {
  cash: v.number(),
  pays: v.picklist(PAYEES),
  /** This node's cash when it was counted. */
  counted: v.number(),
  /** Euros that reached it later, and still belong to its sum. */
  onTheWay: v.number(),
  /** Euros in its sum that are in another node's sum, too. */
  twice: v.number(),
  /** Reported by the inspector: the sums that it has got, and what they add up to. */
  sums: v.number(),
  total: v.number(),
};

export type LabTypes = {
  settings: { count: 'one by one' | 'all at once' | 'with marks' };
  choices: { pays: Payees; count: true };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** In euros. */
export const CASH = 50;

/** On average, each node pays a euro this often. */
export const PAYS_EVERY_MS: Milliseconds = 500;
/** Longer than any round, so that nodes don't pay for ever. */
const PAYS_FOR_MS: Milliseconds = 60_000;

/** Before the inspector can begin, everyone has time to choose a payee. */
const DECIDING_MS: Milliseconds = 8_000;
const CHOOSE_WITHIN_MS: Milliseconds = 20_000;

/** How long the inspector takes if it asks one node after the other. */
export const COUNTING_MS: Milliseconds = 12_000;

/**
 * Adds up money that never stops moving. With marks, it's the snapshot algorithm of Chandy and Lamport (1985),
 * which needs links that keep messages in order.
 */
export const snapshot: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, group, others, settings } = host;
  const inspector = group[0]!;
  const endsAt = host.monotonic() + PAYS_FOR_MS;
  let cash = CASH;
  let payees = others;
  let counted: number | null = null;
  /** The nodes whose marks haven't arrived yet. Their euros still belong to this node's sum. */
  const open = new Set(others);
  let [onTheWay, twice] = [0, 0];
  let [sums, total] = [0, 0];

  const pay = (): void => {
    const payee = anyOf(payees, () => host.random());
    if (cash > 0 && payee) {
      cash -= 1;
      host.send(payee, 'euro', { isCounted: counted !== null });
    }
    host.report({ cash });
    if (host.monotonic() < endsAt) host.after(2 * PAYS_EVERY_MS * host.random(), pay);
  };

  /** Limits whom this node pays, as its student has chosen. */
  const steer = (pays: Payees): void => {
    const half = Math.ceil(group.length / 2);
    const some = pays === 'low numbers' ? group.slice(0, half) : group.slice(-half);
    payees = pays === 'anyone' ? others : some.filter((id) => id !== self);
    host.report({ pays });
  };

  const recordState = (): void => {
    if (counted !== null) return;
    counted = cash;
    host.report({ counted });
    // The others send their own marks before they answer this one. So when all have answered, no mark is missing.
    if (settings.count === 'with marks') host.callWithRetry(others, 'mark', {}, report);
    else report();
  };

  const report = (): void => {
    open.clear();
    const euros = counted! + onTheWay;
    if (self === inspector) add(euros);
    else host.callWithRetry([inspector], 'sum', { euros }, () => {});
  };

  const add = (euros: number): void => {
    sums += 1;
    total += euros;
    host.report({ sums, total });
  };

  const inspect = (): void => {
    recordState();
    // Marks reach everyone by themselves.
    if (settings.count === 'with marks') return;
    const gapMs = settings.count === 'one by one' ? COUNTING_MS / others.length : 0;
    for (const [i, id] of others.entries())
      host.after((i + 1) * gapMs, () => host.callWithRetry([id], 'count', {}, () => {}));
  };

  const letChoose = (): void => {
    const withinMs = CHOOSE_WITHIN_MS;
    if (self === inspector)
      host.after(DECIDING_MS, () => host.choose('count', [true], inspect, { withinMs, otherwise: () => true }));
    else host.choose('pays', PAYEES, steer, { withinMs, otherwise: () => 'anyone' });
  };

  return {
    start() {
      pay();
      letChoose();
    },
    euro(from, { isCounted }) {
      cash += 1;
      if (!open.has(from)) return;
      if (counted !== null) host.report({ onTheWay: ++onTheWay });
      if (isCounted) host.report({ twice: ++twice });
    },
    count(_from, _body, answer) {
      recordState();
      answer({});
    },
    mark(from, _body, answer) {
      recordState();
      open.delete(from);
      answer({});
    },
    sum(_from, { euros }, answer) {
      add(euros);
      answer({});
    },
  };
}
