import type { Milliseconds } from '../../../node/vocabulary.ts';
import type { LabHost, LabProtocol, Player } from '../../../lesson/lab-kit/lab.ts';
import {
  FALLACIES,
  messages,
  reports,
  itemAt,
  ITEM_COUNT,
  type Fallacy,
  type LabTypes,
  type ShopItem,
} from './fallacies.ts';

/** How long the second shop waits before a round begins, so that the round's faults apply to all links. */
const PREPARE_MS: Milliseconds = 1_000;

/** After this long without a reply, a customer asks the other shop. */
const TIMEOUT_MS: Milliseconds = 4_000;

const GUESS_WITHIN_MS: Milliseconds = 20_000;

/** How many items a customer may ask for at once. Each divides `ITEM_COUNT`. */
const BATCH_SIZES = [2, 10, ITEM_COUNT];
const BATCH_WITHIN_MS: Milliseconds = 10_000;

/**
 * A lab on the eight fallacies of distributed computing. The first two nodes are shops, and the others are customers.
 * In each round, customers fetch the same list, one item at a time, and their students guess what was wrong.
 * A round has three messages: `go` starts it and is answered with the guess, `get` fetches items, and `was` reveals the
 * fallacy.
 */
export const shopping: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  resumesAfterRestart: true,
  create: (host) => (host.group.indexOf(host.self) < 2 ? shop(host) : customer(host)),
};

/**
 * Only the first shop and its links have faults. The second one has the same list, and runs the rounds. `secret.order`
 * has each round's fallacy, and only the shops know it.
 */
function shop(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted, secret } = host;
  const customers = group.slice(2);
  const isFirstShop = host.self === group[0];
  let hasAskedStudent = false;

  const runRound = (round: number): void => {
    host.persist({ round });
    host.report({ finishedRoundCount: round });
    const fallacy = secret.order[round];
    if (fallacy === undefined) return;
    const collectGuesses = () =>
      host.callWithRetry(customers, 'go', { round }, () =>
        host.callWithRetry(customers, 'was', { round, fallacy }, () => runRound(round + 1)),
      );
    const begin = () => {
      host.persist({ begunRound: round });
      host.after(PREPARE_MS, collectGuesses);
    };
    // The teacher's page starts each round by making the choice `begin`. It does that only once, so after a reload the
    // shop mustn't wait for it again.
    if (persisted.begunRound === round) begin();
    else host.choose('begin', [round], begin);
  };

  /** A shop only answers requests, so its student has nothing to decide, and is asked what it can know. */
  const askStudent = (): void => {
    hasAskedStudent = true;
    const onChoice = (isSure: boolean | null) => host.report({ isChoosing: false, isSure });
    host.report({ isChoosing: true });
    host.choose('isSure', [true, false], onChoice, { withinMs: GUESS_WITHIN_MS, otherwise: () => null });
  };

  return {
    start() {
      // A restart closes the student's question.
      host.report({ isChoosing: false });
      if (!isFirstShop) runRound(persisted.round ?? 0);
    },
    get(_from, { round, from, count }, answer) {
      if (!hasAskedStudent) askStudent();
      const fallacy = isFirstShop ? secret.order[round]! : null;
      answer({ things: Array.from({ length: count }, (_item, i) => itemAt(from + i, fallacy)) });
    },
  };
}

function customer(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted } = host;
  /** The last round that has begun. Before the first one, it's -1. */
  let round = -1;
  /** Replies to `go` that wait for this round's guess. There are two if the shop has restarted and asked again. */
  const pendingReplies: ((body: { guess: Fallacy | null }) => void)[] = [];
  /** How long it took to fetch the latest list. */
  let seconds = 0;
  let arrivalsMs: Milliseconds[] = [];
  /** Which shop to ask: 0 or 1, by its index in the group. */
  let shopIndex = 0;

  const fetchItems = (from: number, count: number, onEnd: (items: readonly ShopItem[]) => void): void => {
    const askShop = (index: number) => {
      const shop = group[index]!;
      return host.callWithRetry([shop], 'get', { round, from, count }, (answers) => {
        stopWaiting();
        const items = answers.get(shop)?.things;
        if (items) onEnd(items);
      });
    };
    const stopAsking = askShop(shopIndex);
    const stopWaiting = host.after(TIMEOUT_MS, () => {
      stopAsking();
      shopIndex = 1;
      host.report({ hasSwitchedShop: true });
      askShop(shopIndex);
    });
  };

  const fetchOneByOne = (onEnd: () => void): void => {
    const startedAt = host.monotonic();
    const items: ShopItem[] = [];
    let slowestReplyMs = 0;
    arrivalsMs = [];
    const fetchNext = (): void => {
      const askedAt = host.monotonic();
      fetchItems(items.length + 1, 1, ([item]) => {
        items.push(item!);
        arrivalsMs.push(Math.round(host.monotonic() - startedAt));
        slowestReplyMs = Math.max(slowestReplyMs, host.monotonic() - askedAt);
        if (items.length < ITEM_COUNT) return fetchNext();
        seconds = (host.monotonic() - startedAt) / 1_000;
        const { itemCount, duplicateCount, priceSum, textPriceCount, kB } = summaryOf(items);
        host.report({ itemCount, duplicateCount, priceSum, textPriceCount, kB, seconds, slowestReplyMs });
        onEnd();
      });
    };
    host.report({ itemCount: 0, hasSwitchedShop: false, currentGuess: null, isChoosing: false });
    fetchNext();
  };

  const fetchInBatches = (size: number, onEnd: (seconds: number) => void): void => {
    const startedAt = host.monotonic();
    const fetchFrom = (from: number): void =>
      from > ITEM_COUNT
        ? onEnd((host.monotonic() - startedAt) / 1_000)
        : fetchItems(from, size, () => fetchFrom(from + size));
    fetchFrom(1);
  };

  /** For comparison, fetches the list again: in a single call, and then as the student chooses. */
  const compareBatches = (onEnd: () => void): void => {
    const onChoice = (batchSize: number) => {
      host.report({ isChoosing: false, batchSize });
      fetchInBatches(batchSize, (batchedSeconds) => {
        host.report({ batchedSeconds });
        onEnd();
      });
    };
    fetchInBatches(ITEM_COUNT, (singleCallSeconds) => {
      host.report({ singleCallSeconds, isChoosing: true });
      host.choose('batchSize', BATCH_SIZES, onChoice, { withinMs: BATCH_WITHIN_MS, otherwise: () => ITEM_COUNT });
    });
  };

  return {
    // A restart closes the student's question.
    start: () => host.report({ isChoosing: false }),
    go(_from, body, answer) {
      // The shop has restarted and asks again, but this customer has already guessed.
      if (body.round === round && pendingReplies.length === 0) return answer({ guess: persisted.guess ?? null });
      pendingReplies.push(answer);
      if (pendingReplies.length > 1) return;
      round = body.round;
      shopIndex = 0;
      fetchOneByOne(() =>
        host.choose(
          'guess',
          FALLACIES,
          (guess) => {
            host.persist({ guess });
            host.report({ currentGuess: guess });
            for (const reply of pendingReplies.splice(0)) reply({ guess });
          },
          {
            withinMs: GUESS_WITHIN_MS,
            otherwise: () => null,
          },
        ),
      );
    },
    was(_from, { fallacy, ...body }, answer) {
      if ((persisted.revealedCount ?? 0) > body.round) return answer({});
      const rightGuessCount = (persisted.rightGuessCount ?? 0) + (persisted.guess === fallacy ? 1 : 0);
      const guessCount = (persisted.guessCount ?? 0) + (persisted.guess ? 1 : 0);
      const revealedCount = body.round + 1;
      host.persist({ revealedCount, guessCount, rightGuessCount });
      host.report({ guessCount, rightGuessCount });
      host.report({ revealedCount, lastFallacy: fallacy, currentGuess: null, itemCount: 0 });
      if (fallacy === 'bandwidth') host.report({ lowBandwidthSeconds: seconds });
      // After a reload, this customer no longer knows how long the list took. And the second shop's links aren't slow.
      if (fallacy !== 'latency' || seconds === 0 || shopIndex === 1) return answer({});
      host.report({ highLatencySeconds: seconds, arrivalsMs });
      // The links keep this round's fault until everyone has answered, so the comparison has the same latency.
      compareBatches(() => answer({}));
    },
  };
}

function summaryOf(items: readonly ShopItem[]) {
  const itemCount = new Set(items.map(({ number }) => number)).size;
  const prices = items.map(({ price }) => (typeof price === 'number' ? price : parseInt(price)));
  return {
    itemCount,
    duplicateCount: items.length - itemCount,
    priceSum: prices.reduce((sum, price) => sum + price, 0),
    textPriceCount: items.filter(({ price }) => typeof price === 'string').length,
    kB: Math.round(items.reduce((sum, { picture }) => sum + picture.length, 0) / 1_000),
  };
}
