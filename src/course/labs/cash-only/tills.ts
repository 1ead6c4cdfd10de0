import * as v from 'valibot';
import type { NodeId } from '../../../node/vocabulary.ts';
import {
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

const PAYMENTS = ['cash', 'card'] as const;
type Payment = (typeof PAYMENTS)[number];

const messages = messagesOf({
  buy: [{ pays: v.picklist(PAYMENTS) }, { isSold: v.boolean(), isOpen: v.boolean() }],
  charge: [{}, {}],
});

const reports = {
  /** Reported by the shop: tills that wait for the bank for ever, and cash sales since the first of them. */
  stuck: v.number(),
  sales: v.number(),
  hasSign: v.boolean(),
  isOpen: v.boolean(),
  /** Reported by the bank. */
  isSilent: v.boolean(),
  /** Reported by a customer. */
  pays: v.picklist(PAYMENTS),
  isServed: v.boolean(),
  bought: v.number(),
};

export type LabTypes = {
  settings: { guard: 'none' | 'a till for cards' | 'a sign' };
  choices: { pays: Payment; unplug: boolean };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

interface Customer {
  readonly id: NodeId;
  readonly pays: Payment;
  readonly answer: (body: { readonly isSold: boolean; readonly isOpen: boolean }) => void;
}

export const TILLS = 3;
const SALE_MS = 250;
const OPEN_MS = 30_000;

/** How long a till waits for the bank if it can give up: much longer than the bank usually takes. */
export const TILL_WAITS_MS = 2_000;
export const SIGN_MS = 10_000;

/** For this long, everything works. Then the student who plays the bank may pull its plug. */
const CALM_MS = 3_000;
const UNPLUG_WITHIN_MS = 8_000;

const PAY_WITHIN_MS = 4_000;

/** How long a customer waits to be served, before leaving and trying again. */
const CUSTOMER_WAITS_MS = 3_000;

/** The share of payments by card, where no person chooses. */
export const BY_CARD = 0.2;
export const anyPayment = (random: () => number): Payment => (random() < BY_CARD ? 'card' : 'cash');

/**
 * If a customer pays by card, the till waits for the bank. Two guards from Nygard's 'Release It!' limit the damage:
 * a till for cards is a bulkhead, and a sign is a circuit breaker. Left out: the bank may already have charged a
 * card when the till gives up.
 */
export const tills: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,
  create: (host) => {
    const place = host.group.indexOf(host.self);
    return place === 0 ? shop(host) : place === 1 ? bank(host) : customer(host);
  },
};

function shop(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, settings } = host;
  /** The customers who wait, in order. Those who try again keep their place. */
  const line = new Map<NodeId, Customer>();
  const free = new Set(Array.from({ length: TILLS }, (_, till) => till));
  /**
   * The tills that have waited for the bank for longer than TILL_WAITS_MS. They stay in here even if it answers later.
   */
  const stuck = new Set<number>();
  let [sales, salesBefore] = [0, 0];
  let [isOpen, hasSign] = [true, false];

  /** If there's a till for cards, it takes nothing else, and the others take only cash. */
  const takes = (till: number, { pays }: Customer) =>
    settings.guard !== 'a till for cards' || (till === 0) === (pays === 'card');

  /** Serves the first customer in line that this till accepts, and then the next one. */
  const serve = (till: number): void => {
    const next = [...line.values()].find((customer) => takes(till, customer));
    if (!next) return void free.add(till);
    line.delete(next.id);
    free.delete(till);
    const end = (isSold: boolean) => {
      next.answer({ isSold, isOpen });
      serve(till);
    };
    if (next.pays === 'card') return hasSign ? end(false) : charge(till, end);
    sales += 1;
    host.after(SALE_MS, () => end(true));
  };

  /** Keeps the till busy until the bank answers, even if the customer has left. */
  const charge = (till: number, end: (isSold: boolean) => void): void => {
    const before = sales;
    const stopAsking = host.callWithRetry([group[1]!], 'charge', {}, () => {
      stopWaiting();
      end(true);
    });
    const stopWaiting = host.after(TILL_WAITS_MS, () => {
      if (settings.guard === 'a sign') {
        stopAsking();
        putUpSign();
        return end(false);
      }
      if (stuck.size === 0) salesBefore = before;
      stuck.add(till);
      host.report({ stuck: stuck.size, sales: sales - salesBefore });
    });
  };

  const putUpSign = (): void => {
    hasSign = true;
    host.report({ hasSign });
    host.after(SIGN_MS, () => {
      hasSign = false;
      host.report({ hasSign });
    });
  };

  return {
    start() {
      host.after(OPEN_MS, () => {
        isOpen = false;
        host.report({ isOpen });
      });
    },
    buy(id, { pays }, answer) {
      line.set(id, { id, pays, answer });
      for (const till of [...free]) serve(till);
    },
  };
}

function bank(host: LabHost<LabTypes>): Player<LabTypes> {
  const unplug = () => host.report({ isSilent: true });
  const until = { withinMs: UNPLUG_WITHIN_MS, otherwise: () => true };
  return {
    start: () => void host.after(CALM_MS, () => host.choose('unplug', [true], unplug, until)),
    charge: (_from, _body, answer) => answer({}),
  };
}

function customer(host: LabHost<LabTypes>): Player<LabTypes> {
  const shop = host.group[0]!;
  let bought = 0;

  const buy = (pays: Payment): void => {
    host.report({ pays });
    const stopWaiting = host.after(CUSTOMER_WAITS_MS, () => {
      stopAsking();
      host.report({ isServed: false });
      come();
    });
    const stopAsking = host.callWithRetry([shop], 'buy', { pays }, (answers) => {
      stopWaiting();
      const { isSold = false, isOpen = false } = answers.get(shop) ?? {};
      if (isSold) bought += 1;
      host.report({ bought, isServed: isSold });
      if (isOpen) come();
    });
  };

  const come = (): void => {
    const otherwise = () => anyPayment(() => host.random());
    host.choose('pays', PAYMENTS, buy, { withinMs: PAY_WITHIN_MS, otherwise });
  };

  return { start: come };
}
