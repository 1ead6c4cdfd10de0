import * as v from 'valibot';
import {
  defineMessages,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

const messages = defineMessages({ buy: { body: { attempt: v.number() } }, ticket: { body: {} } });

/** The possible reasons why a request gets no reply. The buyer can't tell these apart. */
export const SILENCE_CAUSES = ['request lost', 'shop down', 'answer lost', 'answer late'] as const;
const guess = v.picklist([...SILENCE_CAUSES, 'nobody can know']);
export type SilenceGuess = v.InferOutput<typeof guess>;

const reports = {
  /** The shop reports these two for each buyer, by the buyer's index in the group. */
  ticketsSold: v.array(v.number()),
  firstRequestArrived: v.array(v.boolean()),
  /** Reported by a buyer: how often it has asked so far, how that ended, and what its student thinks went wrong. */
  attemptCount: v.number(),
  hasTicket: v.boolean(),
  guess: v.nullable(guess),
};

export type LabTypes = {
  /** `loss` is the share of messages lost. A shop that `remembers` deduplicates, and one that `falls` crashes. */
  settings: { loss: number; remembers: boolean; falls: boolean };
  /** A buyer's student guesses why the first request got no reply. Null if they don't: a node never guesses. */
  choices: { fate: SilenceGuess | null };
  /** Each node saves what it reports, except the guess, so that it can go on after a crash. */
  persisted: {
    ticketsSold: readonly number[];
    firstRequestArrived: readonly boolean[];
    attemptCount: number;
    hasTicket: boolean;
  };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How often a buyer tries, and how long it waits for a reply each time. */
export const MAX_ATTEMPTS = 5;
const TIMEOUT_MS = 1_000;

const PRINTING_MS = 100;

const GUESS_WITHIN_MS = 15_000;

/**
 * At-least-once delivery. The first node is a ticket shop, and the others buy one ticket each. A buyer that gets no
 * reply has to retry. If only the reply was lost, it may buy a second ticket, unless the shop is idempotent.
 */
export const ticketShop: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  resumesAfterRestart: true,
  create: (host) => (host.self === host.group[0] ? sell(host) : buy(host)),
};

function sell(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted, settings } = host;
  const ticketsSold = group.map((_buyer, i) => persisted.ticketsSold?.[i] ?? 0);
  const firstRequestArrived = group.map((_buyer, i) => persisted.firstRequestArrived?.[i] ?? false);
  return {
    buy(from, { attempt }) {
      const buyer = group.indexOf(from);
      if (attempt === 1) firstRequestArrived[buyer] = true;
      if (!settings.remembers || ticketsSold[buyer] === 0) ticketsSold[buyer]! += 1;
      host.persist({ ticketsSold: [...ticketsSold], firstRequestArrived: [...firstRequestArrived] });
      host.report({ ticketsSold, firstRequestArrived });
      host.after(PRINTING_MS, () => host.send(from, 'ticket', {}));
    },
  };
}

function buy(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted } = host;

  const ask = (attempt: number) => {
    if (attempt > MAX_ATTEMPTS) return finish(false);
    host.persist({ attemptCount: attempt });
    host.report({ attemptCount: attempt });
    host.send(group[0]!, 'buy', { attempt });
    host.after(TIMEOUT_MS, () => {
      if (persisted.hasTicket === undefined) ask(attempt + 1);
    });
  };

  const finish = (hasTicket: boolean) => {
    host.persist({ hasTicket });
    host.report({ hasTicket });
    // If the first attempt worked, there's nothing to guess.
    if (persisted.attemptCount === 1) return;
    host.choose('fate', [...SILENCE_CAUSES, 'nobody can know'], (guess) => host.report({ guess }), {
      withinMs: GUESS_WITHIN_MS,
      otherwise: () => null,
    });
  };

  return {
    start() {
      if (persisted.hasTicket === undefined) ask((persisted.attemptCount ?? 0) + 1);
      else finish(persisted.hasTicket);
    },
    ticket() {
      if (persisted.hasTicket === undefined) finish(true);
    },
  };
}
