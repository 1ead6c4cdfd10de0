import * as v from 'valibot';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';
import {
  messagesOf,
  type Answers,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

const accepted = v.nullable(v.object({ ballot: v.number(), colour: v.string() }));

/** To say yes, an acceptor repeats the ballot that it was asked about. To say no, it names a higher one. */
const state = { promised: v.number(), accepted };

const messages = messagesOf({
  prepare: [{ ballot: v.number() }, state],
  accept: [{ ballot: v.number(), colour: v.string() }, state],
});

/** An acceptor tells which colour it has accepted, a proposer which one was chosen. */
const reports = {
  has: v.string(),
  /** The colour that a proposer's student wanted. */
  wants: v.string(),
  colour: v.string(),
  /** How many of its ballots have failed. */
  burned: v.number(),
  gaveUp: v.literal(true),
  /** The node whose messages a saboteur delays. */
  delays: nodeIdSchema,
};

export type LabTypes = {
  settings: { retry: 'at once' | 'after a while'; loss: number; saboteurs: number };
  choices: { colour: string; delay: NodeId };
  persisted: { colour: string; ballot: number } & v.InferOutput<v.ObjectSchema<typeof state, undefined>>;
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};
type Host = LabHost<LabTypes>;
type States = Answers<LabTypes, 'prepare'>;

/** The first two nodes are proposers, then come the saboteurs, and all others are acceptors. */
export const PROPOSERS = 2;

/** Each proposer chooses from colours of its own, so the two always disagree. */
const COLOURS = [
  ['red', 'green'],
  ['blue', 'pink'],
];

/** Paxos may go on for ever, but a lesson can't. */
const END_MS: Milliseconds = 20_000;

/** After this, a node chooses for its student, so that there's time left for a duel. */
const CHOOSE_WITHIN_MS: Milliseconds = 8_000;

/** The longest random wait before a refused proposer tries again. */
const WHILE_MS: Milliseconds = 5_000;

/** Paxos for a single value. */
export const paxos: LabProtocol<LabTypes> = {
  lane: 'datagram',
  recovers: true,
  messages,
  reports,
  create: (host) => {
    const place = host.group.indexOf(host.self);
    if (place < PROPOSERS) return proposer(host);
    return place < PROPOSERS + host.settings.saboteurs ? saboteur(host) : acceptor(host);
  },
};

function proposer(host: Host): Player<LabTypes> {
  const { self, group, persisted, settings } = host;
  const acceptors = group.slice(PROPOSERS + settings.saboteurs);
  let burned = 0;
  /** Cancels what this proposer is waiting for. */
  let stop = () => {};

  const propose = (colour: string, above: number) => {
    // No ballot is used twice, not even after a restart: each is higher than the last, and one proposer has
    // the even numbers, the other the odd ones.
    const ballot = PROPOSERS * Math.floor(above / PROPOSERS + 1) + group.indexOf(self);
    const isRefused = (states: States) => [...states.values()].some(({ promised }) => promised > ballot);
    const enough = (states: States) => states.size > acceptors.length / 2 || isRefused(states);

    host.persist({ colour, ballot });
    stop = host.callUntil(enough, acceptors, 'prepare', { ballot }, (promises) => {
      if (isRefused(promises)) return again(colour, promises);
      const before = [...promises.values()].flatMap(({ accepted }) => accepted ?? []);
      const [newest] = before.sort((a, b) => b.ballot - a.ballot);
      // The newest colour that was accepted may already be chosen, so the proposer has to adopt it.
      const value = newest?.colour ?? colour;
      stop = host.callUntil(enough, acceptors, 'accept', { ballot, colour: value }, (states) => {
        if (isRefused(states)) again(colour, states);
        else host.report({ colour: value });
      });
    });
  };

  const again = (colour: string, states: States) => {
    host.report({ burned: ++burned });
    const highest = Math.max(...[...states.values()].map(({ promised }) => promised));
    const waitMs = settings.retry === 'at once' ? 0 : WHILE_MS * host.random();
    stop = host.after(waitMs, () => propose(colour, highest));
  };

  const colours = COLOURS[group.indexOf(self)]!;
  const begin = (colour: string) => {
    host.report({ wants: colour });
    propose(colour, 0);
  };

  return {
    start() {
      host.after(END_MS, () => {
        stop();
        host.report({ gaveUp: true });
      });
      if (persisted.colour !== undefined) propose(persisted.colour, persisted.ballot!);
      else host.choose('colour', colours, begin, { withinMs: CHOOSE_WITHIN_MS, otherwise: () => colours[0]! });
    },
  };
}

function acceptor({ persisted, persist, report }: Host): Player<LabTypes> {
  const state = () => ({ promised: persisted.promised ?? 0, accepted: persisted.accepted ?? null });
  return {
    prepare(_from, { ballot }, answer) {
      if (ballot >= state().promised) persist({ promised: ballot });
      answer(state());
    },
    accept(_from, { ballot, colour }, answer) {
      if (ballot >= state().promised) {
        persist({ promised: ballot, accepted: { ballot, colour } });
        report({ has: colour });
      }
      answer(state());
    },
  };
}

/** Plays an asynchronous network, where a message may take any time. */
function saboteur(host: Host): Player<LabTypes> {
  const delay = () =>
    host.choose('delay', host.others, (id) => {
      host.report({ delays: id });
      delay();
    });
  return { start: () => void delay() };
}
