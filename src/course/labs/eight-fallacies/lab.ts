import { shuffled } from '../../../node/runtime/shuffled.ts';
import { anyOf, between, outOf, right, type Group, type Lab, type PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { FALLACIES, SUM, THINGS, type Fallacy, type LabTypes } from './fallacies.ts';
import { shopping } from './shopping.ts';
import { concept, meanOf, story, labels } from './story.ts';

const FALLACY_LABELS: { readonly [fallacy in Fallacy]: string } = {
  reliable: 'Messages get lost',
  latency: 'Each message takes time',
  bandwidth: 'Large messages take longer',
  secure: 'Somebody changes messages',
  topology: 'The shop has moved',
  administrator: 'Two administrators disagree',
  cost: 'Sending data costs too much',
  homogeneous: 'Some data has an old format',
};

/** Saltzer, Reed and Clark, End-to-end arguments in system design, 1984. */
const END_TO_END =
  'Every device on the way found the message whole. Only you could see that the price was wrong. This is called the end-to-end argument.';

const customers = ([, , ...others]: Group<LabTypes>) => others;
const haveGuessed = (all: Group<LabTypes>, rounds: number) =>
  customers(all).every(({ reported }) => (reported.guessed ?? 0) >= rounds);

const faults = (count: number) => `${count} ${count === 1 ? 'fault' : 'faults'}`;

const joinSentences = (all: readonly (string | false)[]) => all.filter((one) => one !== false).join(' ');

/** Everything that a customer can see. */
const symptomsOf = ({ reported, group }: PlayerView<LabTypes>, nameOf: (id: PlayerView<LabTypes>['id']) => string) =>
  joinSentences([
    `You got ${reported.things} different items in ${reported.seconds!.toFixed(1)} s.`,
    (reported.twice ?? 0) > 0 && `${reported.twice} came twice.`,
    `The slowest reply took ${Math.round(reported.slowest ?? 0)} ms.`,
    `You pay for ${reported.kB} kB.`,
    `The prices add up to €${reported.sum}; it should be €${SUM}.`,
    (reported.oldPrices ?? 0) > 0 && `${reported.oldPrices} prices were text.`,
    reported.other === true && `${nameOf(group[0]!)} didn’t reply, so you asked ${nameOf(group[1]!)}.`,
  ]);

const ANSWERS = ['No longer', 'Twice as long', 'Many times as long'] as const;

export default {
  name: 'eight-fallacies',
  title: 'Eight fallacies',
  protocol: shopping,
  settings: {},
  variants: {},
  question: () => ({
    setup: `You fetch a list of ${THINGS} items from a shop, one after the other. Each reply takes a fraction of a second.`,
    question: `How much longer do ${THINGS} requests take than a single one for all items?`,
    answers: [ANSWERS[0], ANSWERS[1], right(ANSWERS[2])],
  }),
  reservedRoles: 2,
  secrets: (group, random) => {
    const order = shuffled(FALLACIES, random);
    return group.map((_id, place) => ({ order: place < 2 ? order : [] }));
  },
  links: (all) => {
    const [shop, second] = all;
    const broken = shop.secret.order[second.reported.played ?? 0];
    const rules = {
      reliable: { loss: 0.2 },
      latency: { latencyMs: 25 },
      bandwidth: { bytesPerSecond: 15_000, burstBytes: 500 },
      topology: { blackhole: true },
    } as const;
    const rule = rules[broken as keyof typeof rules];
    return rule ? customers(all).flatMap(({ id }) => between(shop.id, id, rule)) : [];
  },
  choices: {
    begin: { label: (round) => `Begin round ${round + 1}` },
    guess: {
      label: (fallacy) => FALLACY_LABELS[fallacy],
      classmate: (from, random) => anyOf(from, random),
    },
  },
  script: () =>
    FALLACIES.map((_fallacy, round) => ({
      label: `Fault ${round + 1} of ${FALLACIES.length}: what is wrong?`,
      // The links already have the fault of this round.
      does: (room, [, second]) => room.choose(second.id, 'begin', round),
      until: (all) => haveGuessed(all, round + 1) && (all[1].reported.played ?? 0) > round,
    })),
  live: (all) => [totalReported(all, 'named'), 'fallacies named'],
  role: (self, _settings, nameOf) => {
    const { place, reported } = self;
    if (place < 2) return { title: 'A shop', text: `You have a list of ${THINGS} items.` };
    const before = reported.was !== undefined && `Last time: ${FALLACY_LABELS[reported.was].toLowerCase()}.`;
    const lesson = reported.was === 'secure' && END_TO_END;
    const fetches = (reported.guessed ?? 0) < FALLACIES.length && 'You are fetching the list.';
    if (reported.says)
      return {
        title: 'A customer',
        text: `You said: ${FALLACY_LABELS[reported.says]}. Wait for the others.`,
      };
    return {
      title: 'A customer',
      text: reported.things ? `What’s wrong? ${symptomsOf(self, nameOf)}` : joinSentences([before, lesson, fetches]),
    };
  },
  hasResult: (all) => customers(all).some(({ reported }) => reported.guessed),
  result: ([all]) => {
    const [each, single] = [meanOf(all, 'latency'), meanOf(all, 'oneCall')];
    if (single > 0)
      return `${THINGS} small requests took ${each.toFixed(1)} seconds. One request for all ${THINGS} items took only ${single.toFixed(1)} seconds.`;
    const best = Math.max(...customers(all).map(({ reported }) => reported.named ?? 0));
    const shown = Math.max(...customers(all).map(({ reported }) => reported.guessed ?? 0));
    return `The best of you spotted ${best} of ${faults(shown)}.`;
  },
  outcome: ([all]) => {
    const times = meanOf(all, 'latency') / meanOf(all, 'oneCall');
    return ANSWERS[times < 1.5 ? 0 : times < 3 ? 1 : 2];
  },
  story,
  leavesOut: () => 'The times are averages of all customers.',
  labels,
  concept,
  personalResult: ({ reported: { named = 0, guessed } }) =>
    guessed ? `You spotted ${named} of ${faults(guessed)}.` : null,
  measures: {
    named: {
      label: 'Faults spotted',
      theory: () => 1 / FALLACIES.length,
      share: (all) => customers(all).flatMap(({ reported }) => outOf(reported.named ?? 0, reported.guessed ?? 0)),
    },
    latency: {
      label: `Seconds for ${THINGS} requests, if each takes time`,
      mean: (all) => customers(all).flatMap(({ reported }) => reported.latency ?? []),
    },
    oneCall: {
      label: 'Seconds for a single request instead',
      mean: (all) => customers(all).flatMap(({ reported }) => reported.oneCall ?? []),
    },
    bandwidth: {
      label: `Seconds for ${THINGS} requests, if large messages take longer`,
      mean: (all) => customers(all).flatMap(({ reported }) => reported.bandwidth ?? []),
    },
  },
  explanation:
    'Each request waits for a round trip, however little it asks for. That messages take no time is one of eight false beliefs about networks, and you met the other seven, too.',
} satisfies Lab<LabTypes>;
