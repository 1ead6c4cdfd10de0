import * as v from 'valibot';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { messagesOf, type LabHost, type Messages, type Player, type Reported } from '../../../lesson/lab-kit/lab.ts';

const ware = v.picklist(['cake', 'bread']);

export const messages = messagesOf({
  raise: [{ cake: v.number() }, { counts: v.boolean() }],
  copy: [{ cake: v.number() }, {}],
  decided: [{}, {}],
  open: [{}, {}],
  price: [{ ware }, { price: v.nullable(v.number()) }],
});

export type Ware = v.InferOutput<typeof ware>;

/** A clerk's behaviour while it can't reach the other one. */
const policy = v.picklist(['answer', 'refuse']);
export type Policy = v.InferOutput<typeof policy>;

export const reports = {
  cake: v.number(),
  policy,
  /** How long the baker waited until the newest price counted. */
  waitedMs: v.number(),
  wants: ware,
  /** The answers that a customer has got. `clerk` is a place in the group, and `price` is null for a refusal. */
  heard: v.array(v.object({ ware, clerk: v.picklist([0, 1]), price: v.nullable(v.number()) })),
  isDone: v.literal(true),
};

export type LabTypes = {
  settings: { counts: 'at once' | 'when both have it'; alone: 'one answers' | 'each decides' };
  choices: { policy: Policy; clerk: NodeId };
  persisted: { cake: number; policy: Policy; isOpen: true };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** The first price of cake and bread, in euros. Only cake gets dearer, so its highest price is the newest. */
export const PRICE = 2;

/** After this long without a reply, a clerk assumes that it's cut off. Until then, the price keeps rising. */
const TIMEOUT_MS: Milliseconds = 3_000;
export const EVERY_MS: Milliseconds = 500;

export const CHOOSE_WITHIN_MS: Milliseconds = 10_000;

/**
 * A clerk has one of two copies of a price list. See the CAP theorem (Gilbert and Lynch, 2002), and PACELC
 * (Abadi, 2012). Left out: how the copies sync again after the split.
 */
export function clerk(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted, settings } = host;
  const place = group.indexOf(host.self);
  const other = group[1 - place]!;
  /** Called once this clerk has decided on a policy. */
  const waiting: (() => void)[] = [];

  /** Old prices may arrive late, so the price never falls. */
  const write = (price: number): void => {
    const cake = Math.max(price, persisted.cake ?? PRICE);
    host.persist({ cake });
    host.report({ cake });
  };

  /** Keeps sending the price to the other clerk. If there's no reply, this one has to decide on a policy. */
  const copy = (): void => {
    const stopAsking = host.callWithRetry([other], 'copy', { cake: persisted.cake! }, () => {
      stopWaiting();
      host.after(EVERY_MS, copy);
    });
    const stopWaiting = host.after(TIMEOUT_MS, () => {
      stopAsking();
      const one: Policy = place === 0 ? 'refuse' : 'answer';
      const from: Policy[] = settings.alone === 'one answers' ? [one] : ['answer', 'refuse'];
      host.choose('policy', from, decide, { withinMs: CHOOSE_WITHIN_MS, otherwise: () => one });
    });
  };

  const decide = (policy: Policy): void => {
    host.persist({ policy });
    host.report({ policy });
    for (const goOn of waiting) goOn();
  };

  return {
    start() {
      write(PRICE);
      if (!persisted.policy) copy();
    },
    raise(_from, { cake }, answer) {
      const accept = (): void => {
        write(cake);
        answer({ counts: true });
      };
      const alone = () => (persisted.policy === 'refuse' ? answer({ counts: false }) : accept());
      if (persisted.policy || settings.counts === 'at once') return alone();
      const stopAsking = host.callWithRetry([other], 'copy', { cake }, accept);
      waiting.push(stopAsking, alone);
    },
    copy(_from, { cake }, answer) {
      write(cake);
      answer({});
    },
    decided(_from, _body, answer) {
      if (persisted.policy) answer({});
      else waiting.push(() => answer({}));
    },
    price(_from, { ware }, answer) {
      const price = ware === 'cake' ? persisted.cake! : PRICE;
      answer({ price: persisted.policy === 'refuse' ? null : price });
    },
  };
}
