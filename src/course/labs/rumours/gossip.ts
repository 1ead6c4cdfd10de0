import * as v from 'valibot';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';
import {
  anyOf,
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

/** Each call carries the number of its round. */
const messages = messagesOf({
  ready: [{}, {}],
  begin: [{}, {}],
  tell: [{ rumour: v.string(), number: v.number() }],
  ask: [{ number: v.number() }],
});

const reports = {
  rumour: v.string(),
  from: nodeIdSchema,
  /** The round in which it heard the rumour. The first one has known it since round 0. */
  heardIn: v.nullable(v.number()),
  /** The current round. */
  now: v.number(),
  /** How often it has called somebody, and in which round it last did. */
  calls: v.number(),
  calledIn: v.number(),
};

export type LabTypes = {
  settings: { loss: number; way: 'tell' | 'tell twice' | 'compare' | 'tree' };
  choices: { rumour: string };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

const RUMOURS = ['Friday is a holiday', 'There is cake outside', 'Our teacher can juggle'];
const CHOOSE_WITHIN_MS: Milliseconds = 10_000;

/** Much longer than any message takes, so that everyone is in the same round. */
const ROUND_MS: Milliseconds = 1_000;

/** By then, everyone is counting rounds, and the lab's message loss has begun. */
const COUNTDOWN_MS: Milliseconds = 3_000;

/**
 * For how many rounds a node spreads the rumour. It has to stop at some point, because it can't see
 * whether everyone knows. After 20 calls each, nobody is left out, even if half of them get lost. A
 * tree of 6 rounds reaches 64 nodes.
 */
export const CALLS = { tell: 20, 'tell twice': 2, compare: 20, tree: 6 };
const LAST_ROUND = 60;

/**
 * Rumours and anti-entropy, as in Demers et al. (1987), in rounds that begin at the same time for everyone.
 * Left out: more than one rumour at a time.
 */
export const gossip: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, group, others, settings } = host;
  const anybody = () => anyOf(others, () => host.random());
  let rumour = '';
  let heardIn: number | null = null;
  let calls = 0;
  let calledIn = 0;

  /** A node that hears the rumour can pass it on from the next round. */
  const knowsBy = (number: number) => heardIn !== null && heardIn < number;

  const whomToTell = (number: number): NodeId | undefined => {
    if (number > heardIn! + CALLS[settings.way]) return undefined;
    // The first 1, 2, 4, 8 … nodes of the group know it, and each tells one of those after them.
    if (settings.way === 'tree') return group[group.indexOf(self) + 2 ** (number - 1)];
    return anybody();
  };

  const call = (number: number): void => {
    const knows = knowsBy(number);
    const to = knows ? whomToTell(number) : settings.way === 'compare' ? anybody() : undefined;
    if (to === undefined) return;
    calls += 1;
    calledIn = number;
    if (knows) host.send(to, 'tell', { rumour, number });
    else host.send(to, 'ask', { number });
  };

  /** Starts counting rounds, and makes a call in each. */
  const count = (): void => {
    const beganAt = host.monotonic() + COUNTDOWN_MS;
    const next = (number: number): void => {
      if (number > LAST_ROUND) return;
      // A node that was paused catches up.
      host.after(Math.max(0, beganAt + number * ROUND_MS - host.monotonic()), () => {
        call(number);
        host.report({ now: number, heardIn, calls, calledIn });
        next(number + 1);
      });
    };
    next(1);
  };

  const start = (chosen: string): void => {
    rumour = chosen;
    heardIn = 0;
    host.callWithRetry(others, 'ready', {}, () => {
      host.callWithRetry(others, 'begin', {}, () => host.report({ rumour, heardIn }));
      count();
    });
  };

  return {
    start() {
      if (self !== group[0]) return;
      const otherwise = () => anyOf(RUMOURS, () => host.random());
      host.choose('rumour', RUMOURS, start, { withinMs: CHOOSE_WITHIN_MS, otherwise });
    },
    ready: (_from, _body, answer) => answer({}),
    begin(_from, _body, answer) {
      count();
      answer({});
    },
    tell(from, heard) {
      if (heardIn !== null) return;
      rumour = heard.rumour;
      heardIn = heard.number;
      host.report({ rumour, heardIn, from });
    },
    ask(from, { number }) {
      if (knowsBy(number)) host.send(from, 'tell', { rumour, number });
    },
  };
}
