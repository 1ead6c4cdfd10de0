import type { Concept, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { ideaSlide, timesText } from '../../../lesson/lab-kit/telling.ts';
import type { Panel, Slide, Thing } from '../../../room/slides/slide.ts';
import { say, type Words } from '../../../room/slides/words.ts';
import { type ShopFacts, tillsText } from './facts.ts';
import { ANY_CASH_PAYER, CARDS_ONLY, CASH, CASH_ONLY, shopFloor, withBulkhead, WORKS } from './pictures.ts';
import { BANK_TIMEOUT_MS, type LabTypes, TILL_COUNT } from './tills.ts';

const TIMEOUT_SECONDS = BANK_TIMEOUT_MS / 1_000;
const STUCK: Thing = { sign: 'wait', text: say`stuck`, tone: 'bad' };
const WAITS: Thing = { text: say`waits ${TIMEOUT_SECONDS} s`, tone: 'bad' };

function shop({ bank, cashPayer }: ShopFacts, working: Thing[], waiting: Thing[]) {
  const customer = cashPayer ? { id: cashPayer, holds: [CASH] } : ANY_CASH_PAYER;
  return {
    picture: shopFloor(bank, customer, working, waiting),
    verdict:
      working.length > 0
        ? { says: say`Cash still works`, tone: 'good' }
        : { says: say`No till is free, not even for cash`, tone: 'bad' },
  } satisfies Panel;
}

function cascade(facts: ShopFacts): Slide[] {
  const stopped = shop(facts, [], [STUCK, STUCK, STUCK]);
  return [
    {
      says: say`In this team, ${TILL_COUNT} card payments stopped the whole shop, even for those with cash.`,
      panels: [stopped],
    },
    {
      says: say`It began with one card: its till asked the silent bank, and served nobody else while it waited.`,
      panels: [shop(facts, [WORKS, WORKS], [STUCK])],
    },
    {
      says: say`The next card blocked the second till. Now all customers depended on the last one.`,
      panels: [shop(facts, [WORKS], [STUCK, STUCK])],
    },
    {
      says: say`Why not open another till? The next card blocks that one, too. That’s a cascading failure.`,
      panels: [{ ...shop(facts, [], [STUCK, STUCK, STUCK, STUCK]), isImagined: true, title: say`one more till` }],
    },
    ideaSlide(concept(facts.settings), stopped),
  ];
}

function bulkhead(facts: ShopFacts): Slide[] {
  const parted = shop(facts, [CASH_ONLY, CASH_ONLY], [CARDS_ONLY]);
  const walled = { ...parted, picture: withBulkhead(parted.picture) };
  return [
    {
      says: say`In this team, only 1 till got stuck waiting for the bank, and the others went on.`,
      panels: [shop(facts, [WORKS, WORKS], [STUCK])],
    },
    {
      says: say`No card could reach the other tills. Such a wall is a bulkhead, as in a ship with a leak.`,
      panels: [walled],
    },
    {
      says: say`Why not let an idle till help out with the cards? It would ask the same bank, and get stuck, too.`,
      panels: [{ ...shop(facts, [], [STUCK, STUCK, STUCK]), isImagined: true, title: say`every till takes cards` }],
    },
    ideaSlide(concept(facts.settings), walled),
  ];
}

function circuitBreaker(facts: ShopFacts): Slide[] {
  const withSign = shop(facts, [CASH_ONLY, CASH_ONLY, CASH_ONLY], []);
  return [
    {
      says: say`In this team, no till got stuck for good: a till waited ${TIMEOUT_SECONDS} seconds for the bank, and gave up.`,
      panels: [shop(facts, [WORKS, WORKS], [WAITS])],
    },
    {
      says: say`Then the sign went up, and for a while the tills refused cards without asking: a circuit breaker.`,
      panels: [withSign],
    },
    {
      says: say`Isn’t giving up enough? Each card would still block a till for ${TIMEOUT_SECONDS} seconds, and a few would block all.`,
      panels: [{ ...shop(facts, [], [WAITS, WAITS, WAITS]), isImagined: true, title: say`a timeout, but no sign` }],
    },
    ideaSlide(concept(facts.settings), withSign),
  ];
}

export function tell(facts: ShopFacts): Slide[] {
  const { settings, stuckTillCount, hadSign } = facts;
  if (settings.guard === 'none') return stuckTillCount === TILL_COUNT ? cascade(facts) : [];
  if (settings.guard === 'a sign') return hadSign ? circuitBreaker(facts) : [];
  return stuckTillCount === 1 ? bulkhead(facts) : [];
}

export function tellOne({ stuckTillCount }: ShopFacts, { indexInGroup, reported }: PlayerView<LabTypes>): Words {
  const { purchaseCount = 0, refusedCount, isServed, payment } = reported;
  if (indexInGroup === 0)
    return refusedCount
      ? say`Your shop said no ${[timesText(refusedCount)]}, instead of letting a customer wait in vain.`
      : say`Your shop let every customer wait for a till.`;
  if (indexInGroup === 1) return say`${[tillsText(stuckTillCount)]} got stuck while you were gone.`;
  const served = say`You were served ${[timesText(purchaseCount)]}.`;
  if (isServed !== false) return served;
  return payment === 'cash'
    ? say`${served} Then nobody served you, although you had cash.`
    : say`${served} Then your card didn’t work.`;
}

const NYGARD = 'Nygard, Release It!, chapter 5, 2018';

const CONCEPTS: { readonly [guard in LabTypes['settings']['guard']]: Concept } = {
  none: {
    name: 'a cascading failure',
    definition:
      'a failure cascades if each part that fails makes others likelier to fail, such as by using up workers that they share',
    usedIn: 'In Amazon’s cloud in 2011, calls to manage one stuck group of disks blocked those for others.',
    linkTitle: 'Site Reliability Engineering, chapter 22, 2016',
    href: 'https://sre.google/sre-book/addressing-cascading-failures/',
  },
  'a till for cards': {
    name: 'a bulkhead',
    definition:
      'each kind of work gets its own limited pool of workers, so if one kind hangs, it can only use up its own pool',
    usedIn: 'Netflix’s Hystrix gives each service that it calls a thread pool of its own.',
    linkTitle: 'Netflix, Hystrix: How it Works',
    href: 'https://github.com/Netflix/Hystrix/wiki/How-it-Works#isolation',
    citation: NYGARD,
  },
  'a sign': {
    name: 'a circuit breaker',
    definition:
      'once enough calls to a service have failed, further calls fail at once, without being sent. After a while, the caller tries again',
    usedIn: 'Netflix’s Hystrix puts one around calls to other services.',
    linkTitle: 'Fowler, Circuit Breaker, 2014',
    href: 'https://martinfowler.com/bliki/CircuitBreaker.html',
    citation: NYGARD,
  },
};

export const concept = ({ guard }: LabTypes['settings']): Concept => CONCEPTS[guard];
