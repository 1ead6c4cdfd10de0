import * as v from 'valibot';
import { messagesOf, type LabProtocol, type Messages, type Reported } from '../../../lesson/lab-kit/lab.ts';

const messages = messagesOf({ plan: [{ number: v.number() }] });

/** The numbers of the last message that a general has sent and received (`came`), and its decision. */
const reports = { sent: v.number(), came: v.number(), attacks: v.boolean() };

export type LabTypes = {
  settings: { messages: number; loss: number; isLate: boolean };
  choices: { attack: boolean };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How long a messenger rides: slow enough for a class to follow. */
export const RIDE_MS = 600;

/** How late a late messenger leaves, which is after dawn. */
const LATE_MS = 10_000;

/** Extra time before dawn, because the partner's page may start the round this much later. */
const SPARE_MS = 3_000;

/** The generals have agreed on a number of messages. If you've sent or received the last one, you attack. */
export const generals: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  create: (host) => {
    const { self, group, others, settings } = host;
    /** The newest message that this general has sent or received. */
    let newest = 0;

    const send = (number: number) => {
      newest = number;
      host.report({ sent: number });
      const isLate = settings.isLate && number === settings.messages;
      host.after(isLate ? LATE_MS : 0, () => host.send(others[0]!, 'plan', { number }));
    };

    return {
      start() {
        if (self === group[0]) send(1);
        const dawnMs = (settings.messages + 1) * RIDE_MS + SPARE_MS;
        host.choose('attack', [true, false], (attacks) => host.report({ attacks }), {
          withinMs: dawnMs,
          otherwise: () => newest === settings.messages,
        });
      },
      plan(_from, { number }) {
        newest = number;
        host.report({ came: number });
        if (number < settings.messages) send(number + 1);
      },
    };
  },
};
