import * as v from 'valibot';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import {
  defineMessages,
  type LabHost,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

/**
 * The clerk's side of a lab on the CAP theorem, and the lab's messages. Two clerks are replicas of a price list. A
 * baker writes to the first clerk, and customers read from either: see `bakery.ts`. Then the link between the clerks is
 * cut. `cake` is always the price of cake, in euros.
 */

const ware = v.picklist(['cake', 'bread']);

export const messages = defineMessages({
  /** From the baker to the first clerk: a new price. */
  raise: { body: { cake: v.number() }, answer: { isAccepted: v.boolean() } },
  /** From one clerk to the other: its current price. */
  copy: { body: { cake: v.number() }, answer: {} },
  /** From the baker to a clerk, which only replies once it has a policy. */
  decided: { body: {}, answer: {} },
  /** From the baker to a customer: start asking for prices. */
  open: { body: {}, answer: {} },
  /** From a customer to a clerk. The reply's price is null if the clerk refuses. */
  price: { body: { ware }, answer: { price: v.nullable(v.number()) } },
});

export type Ware = v.InferOutput<typeof ware>;

/** What a clerk does with requests while it can't reach the other clerk. */
const policy = v.picklist(['answer', 'refuse']);
export type Policy = v.InferOutput<typeof policy>;

export const reports = {
  cake: v.number(),
  policy,
  /** How long the baker waited until the newest price was accepted. */
  waitedMs: v.number(),
  /** The ware whose price a customer is asking for. */
  wantedWare: ware,
  /** The replies that a customer has got. `clerk` is 0 or 1, and `price` is null for a refusal. */
  quotes: v.array(v.object({ ware, clerk: v.picklist([0, 1]), price: v.nullable(v.number()) })),
  /** A customer has finished asking. */
  isDone: v.literal(true),
};

export type LabTypes = {
  /**
   * `counts`: when a new price takes effect, that is, whether replication is asynchronous or synchronous. `alone`:
   * whether the cut-off clerks have fixed, opposite policies, or their students choose.
   */
  settings: { counts: 'at once' | 'when both have it'; alone: 'one answers' | 'each decides' };
  // What students decide: a clerk's policy, and which clerk a customer asks.
  choices: { policy: Policy; clerk: NodeId };
  // `isOpen` is saved by the baker, when it lets the customers start asking.
  persisted: { cake: number; policy: Policy; isOpen: true };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** The first price of cake and bread, in euros. Only cake gets dearer, so its highest price is the newest. */
export const INITIAL_PRICE = 2;

/** After this long without a reply, a clerk assumes that it's cut off. Until then, the price keeps rising. */
const TIMEOUT_MS: Milliseconds = 3_000;
/** The pause before a clerk sends its price again, and before the baker raises it again. */
export const REPEAT_EVERY_MS: Milliseconds = 500;

/** After this long, a student's choice is made for them. */
export const CHOOSE_WITHIN_MS: Milliseconds = 10_000;

/** See Gilbert and Lynch (2002) on CAP, and Abadi (2012) on PACELC. Left out: how the copies sync after the split. */
export function clerk(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted, settings } = host;
  /** 0 for the first clerk, and 1 for the second. */
  const place = group.indexOf(host.self);
  const otherClerk = group[1 - place]!;
  /** Callbacks that run once this clerk has decided on a policy. */
  const onDecided: (() => void)[] = [];

  /** Old prices may arrive late, so the price never falls. */
  const storePrice = (price: number): void => {
    const cake = Math.max(price, persisted.cake ?? INITIAL_PRICE);
    host.persist({ cake });
    host.report({ cake });
  };

  /** Keeps sending the price to the other clerk. If there's no reply, this one has to decide on a policy. */
  const replicate = (): void => {
    const stopAsking = host.callWithRetry([otherClerk], 'copy', { cake: persisted.cake! }, () => {
      stopWaiting();
      host.after(REPEAT_EVERY_MS, replicate);
    });
    const stopWaiting = host.after(TIMEOUT_MS, () => {
      stopAsking();
      const defaultPolicy: Policy = place === 0 ? 'refuse' : 'answer';
      const policies: Policy[] = settings.alone === 'one answers' ? [defaultPolicy] : ['answer', 'refuse'];
      host.choose('policy', policies, decide, { withinMs: CHOOSE_WITHIN_MS, otherwise: () => defaultPolicy });
    });
  };

  const decide = (policy: Policy): void => {
    host.persist({ policy });
    host.report({ policy });
    for (const callback of onDecided) callback();
  };

  return {
    start() {
      storePrice(INITIAL_PRICE);
      if (!persisted.policy) replicate();
    },
    raise(_from, { cake }, answer) {
      const accept = (): void => {
        storePrice(cake);
        answer({ isAccepted: true });
      };
      /** Handles the new price without waiting for the other clerk. */
      const handleLocally = () => (persisted.policy === 'refuse' ? answer({ isAccepted: false }) : accept());
      if (persisted.policy || settings.counts === 'at once') return handleLocally();
      // Synchronous replication: wait for the other clerk, or until this one has noticed the cut and has a policy.
      const stopAsking = host.callWithRetry([otherClerk], 'copy', { cake }, accept);
      onDecided.push(stopAsking, handleLocally);
    },
    copy(_from, { cake }, answer) {
      storePrice(cake);
      answer({});
    },
    decided(_from, _body, answer) {
      if (persisted.policy) answer({});
      else onDecided.push(() => answer({}));
    },
    price(_from, { ware }, answer) {
      const price = ware === 'cake' ? persisted.cake! : INITIAL_PRICE;
      answer({ price: persisted.policy === 'refuse' ? null : price });
    },
  };
}
