import * as v from 'valibot';
import { defineMessages, type LabProtocol, type Messages, type Reported } from '../../../lesson/lab-kit/lab.ts';

/** A `plan` message confirms the plan to attack. The generals number them together, from 1. */
const messages = defineMessages({ plan: { body: { number: v.number() } } });

/** Shown to the class: the numbers of the last messages that a general has sent and received, and its decision. */
const reports = { lastSent: v.number(), lastReceived: v.number(), attacks: v.boolean() };

export type LabTypes = {
  /** How many messages the plan has, the share of them that is lost, and whether the last one is sent too late. */
  settings: { messages: number; loss: number; isLate: boolean };
  choices: { attack: boolean };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How long a messenger rides: slow enough for a class to follow. */
export const RIDE_MS = 600;

/** With the setting `isLate`, the last messenger leaves this much later, which is after dawn. */
const LATE_MS = 10_000;

/** Extra time before dawn, because the partner's page may start the round this much later. */
const SPARE_MS = 3_000;

/**
 * The Two Generals’ Problem. Two generals take turns to send an agreed number of messages, which may get lost. At dawn,
 * the deadline for deciding, you attack if you've sent or received the last message.
 */
export const generals: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  create: (host) => {
    const { self, group, others, settings } = host;
    /** The number of the newest message that this general has sent or received. */
    let newestNumber = 0;

    const send = (number: number) => {
      newestNumber = number;
      host.report({ lastSent: number });
      const isLate = settings.isLate && number === settings.messages;
      host.after(isLate ? LATE_MS : 0, () => host.send(others[0]!, 'plan', { number }));
    };

    return {
      start() {
        if (self === group[0]) send(1);
        const dawnMs = (settings.messages + 1) * RIDE_MS + SPARE_MS;
        // The student may decide at any time before dawn. Otherwise, the general follows the plan.
        host.choose('attack', [true, false], (attacks) => host.report({ attacks }), {
          withinMs: dawnMs,
          otherwise: () => newestNumber === settings.messages,
        });
      },
      plan(_from, { number }) {
        newestNumber = number;
        host.report({ lastReceived: number });
        if (number < settings.messages) send(number + 1);
      },
    };
  },
};
