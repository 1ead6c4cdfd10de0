import type { Milliseconds } from '../../../node/vocabulary.ts';
import { anyOf, type LabHost, type LabProtocol, type Player } from '../../../lesson/lab-kit/lab.ts';
import { FALLACIES, messages, reports, thingAt, THINGS, type Fallacy, type LabTypes, type Thing } from './fallacies.ts';

/** By then, the faults of this round apply to all links. */
const PREPARE_MS: Milliseconds = 1_000;

/** After this long without a reply, a customer asks the other shop. */
const TIMEOUT_MS: Milliseconds = 4_000;

const GUESS_WITHIN_MS: Milliseconds = 25_000;

/** Everyone fetches the same list eight times, one item at a time, and guesses what was wrong. */
export const shopping: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  recovers: true,
  create: (host) => (host.group.indexOf(host.self) < 2 ? shop(host) : customer(host)),
};

/** Only the first shop and its links have faults. The second one has the same list, and runs the rounds. */
function shop(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted, secret } = host;
  const customers = group.slice(2);
  const isFirst = host.self === group[0];

  const play = (round: number): void => {
    host.persist({ round });
    host.report({ played: round });
    const fallacy = secret.order[round];
    if (fallacy === undefined) return;
    const go = () =>
      host.callWithRetry(customers, 'go', { round }, () =>
        host.callWithRetry(customers, 'was', { round, fallacy }, () => play(round + 1)),
      );
    const begin = () => {
      host.persist({ begun: round });
      host.after(PREPARE_MS, go);
    };
    // The script only chooses this once, even if the page is reloaded after that.
    if (persisted.begun === round) begin();
    else host.choose('begin', [round], begin);
  };

  return {
    start: () => void (!isFirst && play(persisted.round ?? 0)),
    get(_from, { round, from, count }, answer) {
      const broken = isFirst ? secret.order[round]! : null;
      answer({ things: Array.from({ length: count }, (_thing, i) => thingAt(from + i, broken)) });
    },
  };
}

function customer(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted } = host;
  /** The last round that has begun. Before the first one, it's -1. */
  let round = -1;
  /** Requests for this round's guess, until it's made. A shop that has restarted asks a second time. */
  const waiting: ((body: { guess: Fallacy }) => void)[] = [];
  let seconds = 0;
  /** Which shop to ask: 0 or 1, by its place in the group. */
  let nearest = 0;

  const get = (from: number, count: number, onEnd: (things: readonly Thing[]) => void): void => {
    const fetch = (place: number) => {
      const shop = group[place]!;
      return host.callWithRetry([shop], 'get', { round, from, count }, (answers) => {
        stopWaiting();
        const things = answers.get(shop)?.things;
        if (things) onEnd(things);
      });
    };
    const stopAsking = fetch(nearest);
    const stopWaiting = host.after(TIMEOUT_MS, () => {
      stopAsking();
      nearest = 1;
      host.report({ other: true });
      fetch(nearest);
    });
  };

  const getAll = (onEnd: () => void): void => {
    const began = host.monotonic();
    const things: Thing[] = [];
    let slowest = 0;
    const next = (): void => {
      const asked = host.monotonic();
      get(things.length + 1, 1, ([thing]) => {
        things.push(thing!);
        slowest = Math.max(slowest, host.monotonic() - asked);
        if (things.length < THINGS) return next();
        seconds = (host.monotonic() - began) / 1_000;
        const { different, twice, sum, oldPrices, kB } = summaryOf(things);
        host.report({ things: different, twice, sum, oldPrices, kB, seconds, slowest });
        onEnd();
      });
    };
    host.report({ things: 0, other: false, says: null });
    next();
  };

  return {
    go(_from, body, answer) {
      if (body.round === round && waiting.length === 0) return answer({ guess: persisted.guess! });
      waiting.push(answer);
      if (waiting.length > 1) return;
      round = body.round;
      nearest = 0;
      getAll(() =>
        host.choose(
          'guess',
          FALLACIES,
          (guess) => {
            host.persist({ guess });
            host.report({ says: guess });
            for (const each of waiting.splice(0)) each({ guess });
          },
          {
            withinMs: GUESS_WITHIN_MS,
            otherwise: () => anyOf(FALLACIES, () => host.random()),
          },
        ),
      );
    },
    was(_from, { fallacy, ...body }, answer) {
      answer({});
      if ((persisted.guessed ?? 0) > body.round) return;
      const named = (persisted.named ?? 0) + (persisted.guess === fallacy ? 1 : 0);
      host.persist({ guessed: body.round + 1, named });
      host.report({ guessed: body.round + 1, named, was: fallacy, says: null, things: 0 });
      if (fallacy === 'bandwidth') host.report({ bandwidth: seconds });
      if (fallacy !== 'latency') return;
      host.report({ latency: seconds });
      const began = host.monotonic();
      get(1, THINGS, () => host.report({ oneCall: (host.monotonic() - began) / 1_000 }));
    },
  };
}

function summaryOf(things: readonly Thing[]) {
  const different = new Set(things.map(({ number }) => number)).size;
  const prices = things.map(({ price }) => (typeof price === 'number' ? price : parseInt(price)));
  return {
    different,
    twice: things.length - different,
    sum: prices.reduce((sum, price) => sum + price, 0),
    oldPrices: things.filter(({ price }) => typeof price === 'string').length,
    kB: Math.round(things.reduce((sum, { picture }) => sum + picture.length, 0) / 1_000),
  };
}
