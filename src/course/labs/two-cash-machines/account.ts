import * as v from 'valibot';
import type { NodeId } from '../../../node/vocabulary.ts';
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
  withdraw: [{ visit: v.number() }, { pays: v.boolean() }],
  compare: [{}, { paid: v.number() }],
});

/**
 * In euros: what a machine has paid out, the balance that it works out in the end, and what a customer got. `refused`
 * counts a customer's visits without money.
 */
const reports = { paid: v.number(), balance: v.number(), got: v.number(), refused: v.number(), isDone: v.boolean() };

export type LabTypes = {
  /** How much a machine may pay out in total while it can't reach the other one, in euros. */
  settings: { limit: number };
  choices: { machine: NodeId };
  persisted: {
    /** Saved by a machine: whether it paid, for each visit of each customer. So a retry isn't paid twice. */
    said: { readonly [visit: string]: boolean };
    /** Saved by a customer: which machine it asked first, for each visit. */
    went: readonly NodeId[];
  };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** Euros in the account, and euros that each customer wants. */
export const ACCOUNT = 100;
export const WANTED = 20;

/** The class makes at least this many visits together. In a small class, some customers come more than once. */
export const VISITS = 10;

const CHOOSE_WITHIN_MS = 10_000;

/**
 * One account with two copies, each with its own limit: escrow (O'Neil, 1986). With a limit of 0, it does
 * what a strictly consistent database does during a split. Left out: paying in, and changing the limits.
 */
export const account: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,
  recovers: true,
  create: (host) => (host.group.indexOf(host.self) < 2 ? machine(host) : customer(host)),
};

function machine(host: LabHost<LabTypes>): Player<LabTypes> {
  const { persisted, settings } = host;
  const other = host.group.slice(0, 2).find((id) => id !== host.self)!;
  const paid = () => WANTED * Object.values(persisted.said ?? {}).filter((pays) => pays).length;
  return {
    /** The other machine can't be reached yet, so this retries until the split is over. */
    start() {
      host.callWithRetry([other], 'compare', {}, (answers) => {
        const answer = answers.get(other);
        if (answer) host.report({ balance: ACCOUNT - paid() - answer.paid });
      });
    },
    withdraw(from, { visit }, answer) {
      const key = `${from} ${visit}`;
      const pays = persisted.said?.[key] ?? paid() + WANTED <= settings.limit;
      host.persist({ said: { ...persisted.said, [key]: pays } });
      host.report({ paid: paid() });
      answer({ pays });
    },
    compare: (_from, _body, answer) => answer({ paid: paid() }),
  };
}

function customer(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted } = host;
  const machines = group.slice(0, 2);
  const place = group.indexOf(host.self) - 2;
  const customers = group.length - 2;
  const visits = Math.max(1, Math.ceil((VISITS - place) / customers));
  let got = 0;

  const come = (visit: number): void => {
    if (visit === visits) return host.report({ isDone: true });
    const before = persisted.went?.[visit];
    const goTo = (first: NodeId): void => {
      if (!before) host.persist({ went: [...(persisted.went ?? []), first] });
      const second = machines.find((id) => id !== first)!;
      withdraw(visit, [first, second]);
    };
    if (before) return goTo(before);
    const otherwise = () => anyOf(machines, () => host.random());
    host.choose('machine', machines, goTo, { withinMs: CHOOSE_WITHIN_MS, otherwise });
  };

  const goHome = (visit: number): void => {
    host.report({ got, refused: visit + 1 - got / WANTED });
    come(visit + 1);
  };

  /** If one machine refuses, the customer tries the other. */
  const withdraw = (visit: number, [machine, ...others]: readonly NodeId[]): void => {
    if (machine === undefined) return goHome(visit);
    host.callWithRetry([machine], 'withdraw', { visit }, (answers) => {
      if (!answers.get(machine)?.pays) return withdraw(visit, others);
      got += WANTED;
      goHome(visit);
    });
  };

  return { start: () => come(0) };
}
