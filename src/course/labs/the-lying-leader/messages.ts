import * as v from 'valibot';
import type { NodeId } from '../../../node/vocabulary.ts';
import { messagesOf, type LabHost, type Messages, type Reported } from '../../../lesson/lab-kit/lab.ts';

/** How a Byzantine leader can cheat. */
export const LIES = ['nothing', 'two stories', 'old news', 'all too late', 'nonsense'] as const;
export type Lie = (typeof LIES)[number];

/** In this view, this order has this number on the list. */
const place = { view: v.number(), number: v.number(), order: v.string() };
export type Place = { readonly view: number; readonly number: number; readonly order: string };

/** The signatures of one text, by who signed it. */
const signatures = v.record(v.string(), v.string());

/** A request for a new leader. It has a list that a quorum has signed, and what was prepared after it. */
const change = v.object({
  view: v.number(),
  list: v.array(v.string()),
  signatures,
  prepared: v.array(v.object({ ...place, signatures })),
});
export type Change = v.InferOutput<typeof change>;
const signed = { change, signature: v.string() };
export type SignedChange = { readonly change: Change; readonly signature: string };

/** The paper calls them request, pre-prepare, prepare, commit, checkpoint, view-change and new-view. */
export const messages = messagesOf({
  request: [{ order: v.string() }],
  propose: [{ ...place, signature: v.string() }],
  prepare: [{ ...place, signature: v.string() }],
  commit: [place],
  checkpoint: [{ list: v.array(v.string()), signature: v.string() }],
  change: [signed],
  lead: [{ changes: v.array(v.object({ from: v.string(), ...signed })) }],
});

export const reports = {
  /** The orders that were served, in order: who gets which dish. */
  list: v.array(v.object({ by: v.string(), dish: v.string() })),
  /** Whether it had to take back an order that it had already served. */
  tookBack: v.boolean(),
  /** How many messages it has sent for the first order. */
  sent: v.number(),
  view: v.number(),
  lie: v.picklist(LIES),
};

export type LabTypes = {
  settings: { leader: 'tells two stories' | 'lies' | 'is honest' };
  choices: { order: string; lie: Lie };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

export const prepareText = ({ view, number, order }: Place) => `prepare ${view} ${number} ${order}`;
export const commitText = ({ view, number, order }: Place) => `commit ${view} ${number} ${order}`;
export const listText = (list: readonly string[]) => `list ${list.join()}`;
export const changeText = (some: Change) => `change ${JSON.stringify(some)}`;

/**
 * Each node signs its own order, so no leader can invent one. The order is a single text, as a digest is in the paper:
 * replicas only compare it, and sign it again.
 */
export const orderOf = ({ self, sign }: LabHost<LabTypes>, dish: string) => `${self} ${dish} ${sign(`order ${dish}`)}`;
export function isOrder({ group, hasSigned }: LabHost<LabTypes>, order: string): boolean {
  const [by, dish, signature = ''] = order.split(' ');
  return group.includes(by as NodeId) && hasSigned(by as NodeId, `order ${dish}`, signature);
}

/** Leaves out repeated orders, and numbers that no order got. */
export const dishesOf = (list: readonly string[]): LabTypes['reported']['list'] =>
  [...new Set(list)]
    .filter((order) => order !== '')
    .map((order) => {
      const [by = '', dish = ''] = order.split(' ');
      return { by, dish };
    });
