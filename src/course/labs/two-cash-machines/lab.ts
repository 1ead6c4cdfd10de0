import { isComplete, anyOf, between, oneOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { account, ACCOUNT, VISITS, WANTED, type LabTypes } from './account.ts';
import { concept, story, labels } from './story.ts';

const LIMITS = [0, 50, 80] as const;

const customersOf = ([, , ...customers]: Group<LabTypes>) => customers;
const paidBy = ([first, second]: Group<LabTypes>) => (first.reported.paid ?? 0) + (second.reported.paid ?? 0);
const areServed = (all: Group<LabTypes>) => customersOf(all).every(({ reported }) => reported.isDone);

/** The most that both machines pay out together. There are enough customers, but only €20 notes. */
const paidAtMost = (limit: number) => 2 * WANTED * Math.floor(limit / WANTED);
const overdrawn = (paid: number) => Math.max(0, paid - ACCOUNT);

const requestsOf = (size: number) => Math.max(VISITS, size - 2);
const refusedOf = (limit: number, size: number) => requestsOf(size) - paidAtMost(limit) / WANTED;
const refusedBy = (all: Group<LabTypes>) =>
  customersOf(all).reduce((sum, { reported }) => sum + (reported.refused ?? 0), 0);

export default {
  name: 'two-cash-machines',
  title: 'Two cash machines',
  protocol: account,
  settings: { limit: oneOf('What each machine may pay out on its own, in €', LIMITS, 80) },
  variants: {
    'A limit of €50 for each machine': { limit: 50 },
    'No money until the machines can talk': { limit: 0 },
  },
  question: ({ limit }, size) => {
    const count = requestsOf(size);
    const setup = `Two cash machines share an account of €${ACCOUNT} but can’t reach each other. ${limit === 0 ? 'Until they can, neither pays out anything' : `Each may pay out €${limit} in total`}. You make ${count} requests, for €${WANTED} each.`;
    const paid = paidAtMost(limit);
    return paid > ACCOUNT
      ? {
          setup,
          question: 'How far is the account overdrawn?',
          answers: [0, 20, overdrawn(paid), paid].map((euros) =>
            euros === overdrawn(paid) ? right(`€${euros}`) : `€${euros}`,
          ),
        }
      : {
          setup,
          question: 'How many of your requests are turned down?',
          answers: [...new Set([0, ...LIMITS.map((each) => refusedOf(each, size))])]
            .sort((a, b) => a - b)
            .map((some) => (some === refusedOf(limit, size) ? right(`${some}`) : `${some}`)),
        };
  },
  reservedRoles: 2,
  links: (all) => (areServed(all) ? [] : between(all[0].id, all[1].id, { blackhole: true })),
  choices: {
    machine: {
      label: (id, nameOf) => `Ask ${nameOf(id)}`,
      classmate: (from, random) => anyOf(from, random),
    },
  },
  script: () => [
    { label: 'You all want money', until: areServed },
    {
      label: 'The machines are connected again, and compare',
      until: ([first, second]) => first.reported.balance !== undefined && second.reported.balance !== undefined,
    },
  ],
  live: (all) => [`€${totalReported(all.slice(0, 2), 'paid')}`, 'paid out'],
  role: ({ place, reported }, { limit }) => {
    if (place < 2)
      return {
        title: 'A cash machine',
        text: `You’ve paid out €${reported.paid ?? 0} of the €${limit} you may pay out on your own.`,
      };
    const text = reported.got
      ? `You have €${reported.got}.`
      : reported.refused
        ? 'Both machines turned you down.'
        : `You want €${WANTED}. Which machine do you ask?`;
    return { title: 'A customer', text };
  },
  badge: ({ got }) => (got === undefined ? null : got > 0 ? 'green' : 'red'),
  hasResult: (all) => paidBy(all) + refusedBy(all) > 0,
  result: ([all]) => {
    const [paid, refused] = [paidBy(all), refusedBy(all)];
    const end =
      paid > ACCOUNT
        ? `, so the account is €${overdrawn(paid)} overdrawn`
        : ` and turned down ${refused} ${refused === 1 ? 'request' : 'requests'}`;
    return `The machines paid out €${paid} of €${ACCOUNT}${end}.`;
  },
  outcome: ([all], { limit }) => (paidAtMost(limit) > ACCOUNT ? `€${overdrawn(paidBy(all))}` : `${refusedBy(all)}`),
  story,
  labels,
  concept,
  personalResult: ({ place, reported }, all) => {
    const { paid = 0, got = 0, refused = 0 } = reported;
    if (place < 2) return `You paid out €${paid}, and the other machine €${paidBy(all) - paid}.`;
    const times = refused === 1 ? 'once' : `${refused} times`;
    return `You got ${got > 0 ? `€${got}` : 'nothing'}${refused > 0 ? `: both machines turned you down ${times}` : ''}.`;
  },
  properties: ({ limit }) => [
    always('The account is never overdrawn', (all) => paidBy(all) <= ACCOUNT, {
      isRequired: paidAtMost(limit) <= ACCOUNT,
    }),
    ...(paidAtMost(limit) > ACCOUNT
      ? [always<LabTypes>('The machines keep to their limits', (all) => paidBy(all) <= paidAtMost(limit))]
      : []),
  ],
  measures: {
    overdrawn: {
      label: 'Overdraft in €',
      theory: ({ limit }) => overdrawn(paidAtMost(limit)),
      limits: () => ({ mayBeLower: true }),
      covers: isComplete,
      mean: (all) => overdrawn(paidBy(all)),
    },
    refused: {
      label: 'Requests turned down',
      theory: ({ limit }, size) => refusedOf(limit, size),
      covers: isComplete,
      mean: refusedBy,
    },
  },
  explanation:
    'A cut-off machine can pay and risk an overdraft, or refuse and lose the customer. A limit per machine, called escrow, caps the risk.',
} satisfies Lab<LabTypes>;
