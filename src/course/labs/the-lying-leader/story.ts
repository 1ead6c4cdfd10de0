import { bodyOf, type Concept, type Story, type StoryBuilder, type Labels } from '../../../lesson/lab-kit/lab.ts';
import type { Lie, LabTypes } from './messages.ts';
import { dishOf, liePanel, costPanel, phasesOf } from './diagram.ts';
import { holdings, marked, plain, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { isSplit } from './lists.ts';

/** For each lie: what the leader does, and how the others notice, each as a sentence and as a cell of the diagram. */
const LIES: { readonly [lie in Lie]: { does: string; heard?: string; notice: string; noticed: string } } = {
  nothing: {
    does: 'doesn’t pass new orders on',
    notice: 'Everybody knows that an order is waiting, so the others tell each other that the leader is stuck.',
    noticed: 'an order is overdue',
  },
  'two stories': {
    does: 'tells the others different orders',
    notice: 'The other 3 tell everyone what they heard. So they all see that the orders don’t match.',
    noticed: 'sees both orders',
  },
  'old news': {
    does: 'repeats old messages among the new ones',
    heard: 'old messages, again',
    notice: 'Each order has a number, so the others recognise the repeats, and only compare what is new.',
    noticed: 'ignores the repeats',
  },
  'all too late': {
    does: 'says everything 4 seconds too late',
    heard: 'nothing in time',
    notice: 'The others only wait for 3 seconds. Then they tell each other that the leader is stuck.',
    noticed: 'an order is overdue',
  },
  nonsense: {
    does: 'sends fake orders that nobody placed',
    heard: 'a fake order',
    notice: 'A real order is signed by the one who placed it. These aren’t, so nobody passes them on.',
    noticed: 'ignores the fake',
  },
};

/** How a leader lied, and what came of it; or how many messages it takes while everybody is honest. */
export const story: StoryBuilder<LabTypes> = (all, { messages, reports, nameOf }): Story<LabTypes> | string => {
  const [{ id: leader }, ...others] = all;
  const name = nameOf(leader);
  const served = all.flatMap(({ id }) => reports.find((one) => one.id === id && one.reported.list?.length) ?? []);
  const [last] = served.sort((a, b) => b.at - a.at);
  const proposal = messages.find(({ type }) => type === 'propose');
  if (!last || !proposal) return 'Nobody ordered anything this time. Play it again.';
  const shows: Story<LabTypes>['shows'] = (_id, { list }) => {
    const count = list?.length ?? 0;
    return count === 0 ? null : `${count} on the list`;
  };

  const phases = phasesOf(messages);
  const [proposed, prepared, committed] = phases;
  const lied = reports.find(({ reported }) => reported.lie);
  if (lied?.reported.lie) {
    const lies = messages.filter(
      ({ type, from, sentAt }) => type === 'propose' && from === leader && sentAt >= lied.at,
    );
    // Until its student has chosen a lie, the leader says nothing. The others may have replaced it by then.
    const lie = lies.length > 0 ? lied.reported.lie : 'nothing';
    const next = messages.find(({ type, from }) => type === 'lead' && from !== leader)?.from;
    const end = reports.findLast(({ id, reported }) => id === (next ?? others[0]!.id) && reported.list?.length);
    const differ = isSplit(all);
    if (!end || (!next && !differ && lie !== 'old news'))
      return 'The round ended before the others could react to the lie. Play it again.';

    const { does, heard, notice, noticed } = LIES[lie];
    const told = others.map(({ id }) => {
      const order = bodyOf(
        lies.find(({ to }) => to === id),
        'propose',
      )?.order;
      return { name: nameOf(id), dish: order === undefined ? 'nothing' : `‘${dishOf(order)}’` };
    });
    const stories = [...new Set(told.map(({ dish }) => dish))].map(
      (dish) => `${told.flatMap((one) => (one.dish === dish ? one.name : [])).join(' and ')} ${dish}`,
    );
    const cheats = lie === 'two stories' && stories.length === 2 ? `tells ${stories.join(', but ')}` : does;
    const reaction =
      lie === 'two stories'
        ? `Neither gets more than 2, so they replace ${name}`
        : next
          ? 'They get those with a new leader'
          : 'Repeats don’t count';
    const liedAt = Math.min(lies[0]?.sentAt ?? last.at, end.at);
    const check = messages.find(
      ({ type, from, sentAt }) => (type === 'prepare' || type === 'change') && from !== leader && sentAt > liedAt,
    );
    const list = differ ? wrong('the lists differ') : marked('ends with the same list');
    return {
      who: [[leader, 'the liar'], ...others.map(({ id }) => id)],
      messages: messages.filter((message) => message.type === 'lead' || lies.includes(message)),
      wrongMessages: lies,
      diagram: holdings(
        liePanel(
          name,
          phases,
          told.map((one) => [one.name, wrong(`hears ${heard ?? one.dish}`), plain(noticed), list]),
        ),
      ),
      shows,
      moments: [
        [leader, liedAt, `${name}, the leader, cheats: it ${cheats}.`],
        [check?.from ?? end.id, Math.min(check?.sentAt ?? end.at, end.at), notice],
        [
          end.id,
          end.at,
          differ
            ? 'But they listed orders that too few had confirmed, so their lists differ.'
            : `An order needs 3 confirmations to be listed. ${reaction}. Their lists match.`,
        ],
      ],
    };
  }

  const [echo] = prepared;
  if (!echo) return 'The messages of the first order weren’t recorded. Play it again.';
  return {
    who: [[leader, 'the leader'], ...others.map(({ id }) => id)],
    messages: phases.flat(),
    diagram: holdings(costPanel(phases)),
    shows,
    moments: [
      [leader, proposal.sentAt, `${name} tells the others about an order: ${proposed.length} messages.`],
      [echo.from, echo.sentAt, `Each of them tells everyone what ${name} said: ${prepared.length} messages.`],
      [last.id, last.at, `Everyone confirms that it’s the same: ${committed.length} messages.`],
    ],
  };
};

export const concept = (): Concept => ({
  name: 'Byzantine fault tolerance',
  more: 'the honest members still agree, even if one member lies',
  read: 'Castro and Liskov, Practical Byzantine Fault Tolerance, 1999',
  href: 'https://pmg.csail.mit.edu/papers/osdi99.pdf',
});

export const labels: Labels<LabTypes> = {
  request: ({ order }) => `I want ${dishOf(order)}`,
  propose: ({ order }) => `next: ${dishOf(order)}`,
  prepare: ({ order }) => `I heard ${dishOf(order)}`,
  commit: ({ order }) => `confirmed: ${dishOf(order)}`,
  change: 'new leader!',
  lead: 'I lead',
};
