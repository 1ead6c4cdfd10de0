import * as v from 'valibot';
import {
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

const messages = messagesOf({ buy: [{ attempt: v.number() }], ticket: [{}] });

/** The possible reasons why a request gets no reply. The buyer can't tell these apart. */
export const FATES = ['request lost', 'shop down', 'answer lost', 'answer late'] as const;
const guess = v.picklist([...FATES, 'nobody can know']);
export type Fate = v.InferOutput<typeof guess>;

const reports = {
  /** Reported by the shop, by the buyer's place: how many tickets it sold, and whether the first request arrived. */
  sold: v.array(v.number()),
  first: v.array(v.boolean()),
  /** Reported by a buyer: how often it has asked so far, how that ended, and what its student thinks went wrong. */
  asked: v.number(),
  hasTicket: v.boolean(),
  guess,
};

export type LabTypes = {
  /** `remembers`: the shop deduplicates requests. `falls`: it crashes and restarts. */
  settings: { loss: number; remembers: boolean; falls: boolean };
  choices: { fate: Fate };
  /** The shop saves for each buyer how many tickets it sold, and whether the first request arrived. */
  persisted: {
    sold: readonly number[];
    first: readonly boolean[];
    asked: number;
    hasTicket: boolean;
  };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How often a buyer tries, and how long it waits for a reply each time. */
export const ATTEMPTS = 5;
const TIMEOUT_MS = 1_000;

/** How long it takes to print a ticket. */
const PRINTS_MS = 100;

const GUESS_WITHIN_MS = 15_000;

/** A buyer that gets no reply has to retry. If only the reply was lost, it may buy a second ticket. */
export const ticketShop: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  recovers: true,
  create: (host) => (host.self === host.group[0] ? sell(host) : buy(host)),
};

function sell(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted, settings } = host;
  const sold = group.map((_buyer, place) => persisted.sold?.[place] ?? 0);
  const first = group.map((_buyer, place) => persisted.first?.[place] ?? false);
  return {
    buy(from, { attempt }) {
      const buyer = group.indexOf(from);
      if (attempt === 1) first[buyer] = true;
      if (!settings.remembers || sold[buyer] === 0) sold[buyer]! += 1;
      host.persist({ sold: [...sold], first: [...first] });
      host.report({ sold, first });
      host.after(PRINTS_MS, () => host.send(from, 'ticket', {}));
    },
  };
}

function buy(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted } = host;

  const ask = (attempt: number) => {
    if (attempt > ATTEMPTS) return end(false);
    host.persist({ asked: attempt });
    host.report({ asked: attempt });
    host.send(group[0]!, 'buy', { attempt });
    host.after(TIMEOUT_MS, () => {
      if (persisted.hasTicket === undefined) ask(attempt + 1);
    });
  };

  const end = (hasTicket: boolean) => {
    host.persist({ hasTicket });
    host.report({ hasTicket });
    if (persisted.asked === 1) return;
    host.choose('fate', [...FATES, 'nobody can know'], (guess) => host.report({ guess }), {
      withinMs: GUESS_WITHIN_MS,
      otherwise: () => 'nobody can know',
    });
  };

  return {
    start() {
      if (persisted.hasTicket === undefined) ask((persisted.asked ?? 0) + 1);
      else end(persisted.hasTicket);
    },
    ticket() {
      if (persisted.hasTicket === undefined) end(true);
    },
  };
}
