import { anyOf, oneOf, right, type Group, type Lab, type PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { honest, isSplit, listOf } from './lists.ts';
import type { Lie, LabTypes } from './messages.ts';
import { pbft } from './pbft.ts';
import { concept, story, labels } from './story.ts';

const SIZE = 4;

/** Everyone but the first leader places an order. */
const ORDERS_WANTED = SIZE - 1;

/** The leader tells the others, each of those tells everyone, and then everyone tells everyone. */
const messagesFor = (size: number) => size - 1 + (size - 1) ** 2 + size * (size - 1);

const LIE_LABELS: { readonly [lie in Lie]: string } = {
  nothing: 'Say nothing',
  'two stories': 'Tell two stories',
  'old news': 'Repeat old messages',
  'all too late': 'Say everything too late',
  nonsense: 'Talk nonsense',
};

const dishes = (self: PlayerView<LabTypes>) => listOf(self).map(({ dish }) => dish);
/** How many orders were served, except the first leader's own. */
const served = (all: Group<LabTypes>, self: PlayerView<LabTypes>) =>
  listOf(self).filter(({ by }) => by !== all[0].id).length;

const isReplaced = (all: Group<LabTypes>) => honest(all).some(({ reported }) => (reported.view ?? 0) > 0);

/** How many messages the first order took, while everyone was honest. */
const messagesBy = (all: Group<LabTypes>) => all.reduce((sum, { reported }) => sum + (reported.sent ?? 0), 0);

export default {
  name: 'the-lying-leader',
  title: 'The lying leader',
  protocol: pbft,
  settings: { leader: oneOf('The first leader', ['tells two stories', 'lies', 'is honest'], 'tells two stories') },
  variants: { 'An honest leader': { leader: 'is honest' }, 'The leader chooses how to lie': { leader: 'lies' } },
  question: () => ({
    setup: `Four of you keep one list of food orders. If you could trust each other, an order would take ${2 * (SIZE - 1)} messages: the leader tells the others, and they reply.`,
    question: 'How many messages does an order take if one of you may lie?',
    answers: ['6', '12', right(`${messagesFor(SIZE)}`), '48'],
  }),
  groups: () => [SIZE],
  choices: {
    order: { label: (dish) => `Order ${dish}`, classmate: (from, random) => anyOf(from, random) },
    lie: { label: (lie) => LIE_LABELS[lie], classmate: (from, random) => anyOf(from, random) },
  },
  script: ({ leader }) => [
    {
      label: 'One of you places an order',
      until: (all) => all.every((self) => served(all, self) > 0),
    },
    {
      label: leader !== 'is honest' ? 'The others order, and the leader lies' : 'The others order',
      until: (all) => honest(all).every((self) => served(all, self) >= ORDERS_WANTED),
    },
  ],
  live: (all) => [totalReported(all, 'sent'), 'messages for the first order'],
  role: (self, { leader }, nameOf) => {
    const { place, group, reported } = self;
    const list = `Your list: ${dishes(self).join(', ') || 'nothing yet'}.`;
    if (place === 0 && leader !== 'is honest' && listOf(self).length > 0)
      return {
        title: 'The lying leader',
        text: `${leader === 'lies' ? 'Can you make the others’ lists differ?' : 'You tell one of the others the true order, and two of them ‘cake’.'} ${list}`,
      };
    const leads = nameOf(group[(reported.view ?? 0) % SIZE]!);
    return place === 0
      ? { title: 'The first leader', text: list }
      : { title: 'One of the group', text: `${leads} leads. ${list}` };
  },
  badge: ({ view }) => (view ? 'green' : null),
  result: (groups, { leader }) => {
    const differ = groups.filter(isSplit).length;
    const cost = `Checking an order took ${Math.max(...groups.map(messagesBy))} messages`;
    if (differ > 0) return `${cost}, but lists differ in ${differ} of ${groups.length} groups.`;
    return `${cost}. In return, all honest lists are the same${leader !== 'is honest' ? ', although the leader cheated' : ''}.`;
  },
  outcome: (groups) => `${messagesBy(groups[0])}`,
  story,
  leavesOut: (groups) => (groups.length > 1 ? `The picture shows 1 of the ${groups.length} groups.` : null),
  labels,
  concept,
  personalResult: (self, all) => {
    const { place, id, reported } = self;
    const end = isSplit(all) ? 'the others’ lists differ' : 'the others’ lists are the same';
    if (place === 0) return reported.lie ? `Your lie was ‘${LIE_LABELS[reported.lie]}’, and ${end}.` : null;
    const dish = listOf(self).find(({ by }) => by === id)?.dish;
    return dish ? `You ordered ${dish}, and it’s on your list.` : null;
  },
  properties: () => [always('The honest lists never differ', (all) => !isSplit(all))],
  measures: {
    messages: {
      label: 'Messages for one order',
      theory: (_settings, size) => messagesFor(size),
      mean: messagesBy,
    },
    split: {
      label: 'Groups whose lists differed',
      theory: () => 0,

      share: isSplit,
    },
    replaced: {
      label: 'Groups that replaced their leader',
      share: isReplaced,
    },
  },
  explanation: `You all compare what the leader said, so one liar in four can’t make your lists differ. But 24 of you would need ${messagesFor(24).toLocaleString('en')} messages.`,
} satisfies Lab<LabTypes>;
