import type { NodeId } from '../../../node/vocabulary.ts';
import { anyOf, type LabHost, type LabProtocol, type Player } from '../../../lesson/lab-kit/lab.ts';
import { CHOOSE_WITHIN_MS, clerk, EVERY_MS, messages, PRICE, reports, type LabTypes, type Ware } from './clerk.ts';

/** Two clerks share a price list. A baker tells one of them what cake costs, and customers ask either. */
export const bakery: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,
  recovers: true,
  create: (host) => [clerk, clerk, baker][host.group.indexOf(host.self)]?.(host) ?? customer(host),
};

/** Raises the price of cake until both clerks have noticed that they're cut off, and then once more. */
function baker(host: LabHost<LabTypes>): Player<LabTypes> {
  const { persisted } = host;
  const [first, second, , ...customers] = host.group as [NodeId, NodeId, ...NodeId[]];
  let haveClerksDecided = false;

  const open = () => void host.callWithRetry(customers, 'open', {}, () => {});

  const raise = (cake: number): void => {
    host.persist({ cake });
    const [isLast, askedAt] = [haveClerksDecided, host.monotonic()];
    host.callWithRetry([first], 'raise', { cake }, (answers) => {
      const waitedMs = host.monotonic() - askedAt;
      if (answers.get(first)?.counts) host.report({ cake, waitedMs });
      if (!isLast) return void host.after(EVERY_MS, () => raise(cake + 1));
      host.persist({ isOpen: true });
      open();
    });
  };

  return {
    start() {
      if (persisted.isOpen) return open();
      host.callWithRetry([first, second], 'decided', {}, () => (haveClerksDecided = true));
      raise(persisted.cake ?? PRICE + 1);
    },
  };
}

/** Asks for both prices. If one clerk refuses, the customer asks the other. */
function customer(host: LabHost<LabTypes>): Player<LabTypes> {
  const clerks = host.group.slice(0, 2);
  const heard: LabTypes['reported']['heard'] = [];
  let isDone = false;
  /** Answers the baker, who opens the shop again after a reload. */
  let answerBaker: (() => void) | null = null;

  const ask = (ware: Ware, remaining: readonly NodeId[], onEnd: () => void): void => {
    if (remaining.length === 0) return onEnd();
    host.report({ wants: ware });
    const go = (clerk: NodeId) =>
      host.callWithRetry([clerk], 'price', { ware }, (answers) => {
        const price = answers.get(clerk)?.price;
        heard.push({ ware, clerk: clerk === clerks[0] ? 0 : 1, price: price ?? null });
        host.report({ heard });
        ask(ware, price ? [] : remaining.filter((id) => id !== clerk), onEnd);
      });
    const otherwise = () => anyOf(remaining, () => host.random());
    host.choose('clerk', remaining, go, { withinMs: CHOOSE_WITHIN_MS, otherwise });
  };

  return {
    open(_from, _body, answer) {
      if (isDone) return answer({});
      const end = () => {
        isDone = true;
        host.report({ isDone });
        answerBaker!();
      };
      const isAsking = answerBaker !== null;
      answerBaker = () => answer({});
      if (!isAsking) ask('cake', clerks, () => ask('bread', clerks, end));
    },
  };
}
