import * as v from 'valibot';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { messagesOf, type LabHost, type Messages, type Reported } from '../../../lesson/lab-kit/lab.ts';

/** The algorithm assumes that a loyal commander's order arrives before the lieutenants stop waiting for it. */
export const ORDER_WITHIN_MS: Milliseconds = 20_000;

export const messages = messagesOf({
  order: [
    {
      attack: v.boolean(),
      signature: v.string(),
      /** The nodes that passed it on, where there are many traitors. */
      path: v.array(v.string()),
    },
  ],
});

export const reports = {
  attacks: v.boolean(),
  /** The orders that reached a lieutenant: true for ‘attack’, and null for silence or a false signature. */
  heard: v.array(v.nullable(v.boolean())),
};

export type LabTypes = {
  settings: {
    signed: boolean;
    ties: 'stay' | 'obey';
    lies: 'any' | 'contrary' | 'none';
    traitors: 1 | 2 | 3 | 4;
  };
  secret: {
    isTraitor: boolean;
    /** Several traitors tell these to attack, and the others to stay. */
    fooled?: readonly NodeId[];
  };
  choices: { order: boolean; say: { to: NodeId; attack: boolean } };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** The commander picks one of these orders, follows it, and has `say` tell the lieutenants. True means ‘attack’. */
export function giveOrder(host: LabHost<LabTypes>, orders: readonly boolean[], say: (attack: boolean) => void): void {
  const give = (attack: boolean) => {
    host.report({ attacks: attack });
    say(attack);
  };
  host.choose('order', orders, give, { withinMs: ORDER_WITHIN_MS, otherwise: () => true });
}
