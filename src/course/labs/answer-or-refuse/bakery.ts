import type { NodeId } from '../../../node/vocabulary.ts';
import { pickRandom, type LabHost, type LabProtocol, type Player } from '../../../lesson/lab-kit/lab.ts';
import {
  CHOOSE_WITHIN_MS,
  clerk,
  REPEAT_EVERY_MS,
  messages,
  INITIAL_PRICE,
  reports,
  type LabTypes,
  type Ware,
} from './clerk.ts';

/**
 * A lab on the CAP theorem. The first two nodes are clerks, which replicate a price list (`clerk.ts`). The third is the
 * baker, who tells the first clerk what cake costs. All others are customers, who ask either clerk. `cake` is always
 * the price of cake, in euros.
 */
export const bakery: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,
  resumesAfterRestart: true,
  create: (host) => [clerk, clerk, baker][host.group.indexOf(host.self)]?.(host) ?? customer(host),
};

/**
 * Raises the price of cake until both clerks have noticed that they're cut off and decided whether to answer or refuse,
 * and then once more. After that, the baker opens the shop: it tells the customers to start asking.
 */
function baker(host: LabHost<LabTypes>): Player<LabTypes> {
  const { persisted } = host;
  const [firstClerk, secondClerk, , ...customers] = host.group as [NodeId, NodeId, ...NodeId[]];
  let haveClerksDecided = false;

  const openShop = () => void host.callWithRetry(customers, 'open', {}, () => {});

  const raise = (cake: number): void => {
    host.persist({ cake });
    const [isLastRaise, askedAt] = [haveClerksDecided, host.monotonic()];
    host.callWithRetry([firstClerk], 'raise', { cake }, (answers) => {
      const waitedMs = host.monotonic() - askedAt;
      if (answers.get(firstClerk)?.isAccepted) host.report({ cake, waitedMs });
      if (!isLastRaise) return void host.after(REPEAT_EVERY_MS, () => raise(cake + 1));
      host.persist({ isOpen: true });
      openShop();
    });
  };

  return {
    start() {
      if (persisted.isOpen) return openShop();
      host.callWithRetry([firstClerk, secondClerk], 'decided', {}, () => (haveClerksDecided = true));
      raise(persisted.cake ?? INITIAL_PRICE + 1);
    },
  };
}

/** Asks for the prices of cake and bread. If one clerk refuses, the customer asks the other. */
function customer(host: LabHost<LabTypes>): Player<LabTypes> {
  const clerks = host.group.slice(0, 2);
  /** The clerks' replies so far. `clerk` is 0 or 1, and a null `price` is a refusal. */
  const quotes: LabTypes['reported']['quotes'] = [];
  let isDone = false;
  /** Replies to the latest `open`, once this customer is done. A baker whose page was reloaded sends `open` again. */
  let answerBaker: (() => void) | null = null;

  const ask = (ware: Ware, unaskedClerks: readonly NodeId[], onEnd: () => void): void => {
    if (unaskedClerks.length === 0) return onEnd();
    host.report({ wantedWare: ware });
    const askClerk = (clerk: NodeId) =>
      host.callWithRetry([clerk], 'price', { ware }, (answers) => {
        const price = answers.get(clerk)?.price;
        quotes.push({ ware, clerk: clerk === clerks[0] ? 0 : 1, price: price ?? null });
        host.report({ quotes });
        ask(ware, price ? [] : unaskedClerks.filter((id) => id !== clerk), onEnd);
      });
    const anyClerk = () => pickRandom(unaskedClerks, () => host.random());
    // The customer's student picks whom to ask.
    host.choose('clerk', unaskedClerks, askClerk, { withinMs: CHOOSE_WITHIN_MS, otherwise: anyClerk });
  };

  return {
    open(_from, _body, answer) {
      if (isDone) return answer({});
      const finish = () => {
        isDone = true;
        host.report({ isDone });
        answerBaker!();
      };
      const isAsking = answerBaker !== null;
      answerBaker = () => answer({});
      if (!isAsking) ask('cake', clerks, () => ask('bread', clerks, finish));
    },
  };
}
