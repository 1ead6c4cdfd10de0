import type { Concept, Story, StoryBuilder, Labels } from '../../lab-kit/lab.ts';
import type { Lie, LabTypes } from './messages.ts';
import { dishOf, liePanel, costPanel, phasesOf } from './diagram.ts';
import { holdings } from '../../lab-kit/holdings.ts';

const LIES: { readonly [lie in Lie]: string } = {
  nothing: 'keeps new orders to itself',
  'two stories': 'tells some of you one order, and the others another one',
  'old news': 'repeats old messages as if they were new',
  'all too late': 'says everything 4 seconds too late',
  nonsense: 'sends fake orders that nobody placed',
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

  const sent = all.reduce((sum, { reported }) => sum + (reported.sent ?? 0), 0);
  const phases = phasesOf(messages);
  const [proposed, prepared, committed] = phases;
  const lied = reports.find(({ reported }) => reported.lie);
  if (lied?.reported.lie) {
    // Until its student has chosen a lie, the leader says nothing. The others may have replaced it by then.
    const hasProposed = messages.some(
      ({ type, from, sentAt }) => type === 'propose' && from === leader && sentAt >= lied.at,
    );
    const next = messages.find(({ type, from }) => type === 'lead' && from !== leader)?.from;
    const end = reports.findLast(({ id, reported }) => id === (next ?? others[0]!.id) && reported.list?.length);
    if (!end) return 'The round ended before the others could react to the lie. Play it again.';
    return {
      who: [[leader, 'the liar'], ...others.map(({ id }) => id)],
      messages: messages.filter(
        ({ type, from, sentAt }) => type === 'lead' || (type === 'propose' && from === leader && sentAt > lied.at),
      ),
      wrongMessages: messages.filter(({ from, sentAt }) => from === leader && sentAt > lied.at),
      diagram: holdings(
        costPanel(phases, () => 0),
        liePanel(all, messages, lied, nameOf),
      ),
      shows,
      moments: [
        // The leader may begin to cheat before the last node has the first order.
        [
          last.id,
          Math.min(last.at, lied.at),
          `Any of you might lie, so you check every order with each other. That takes ${sent} messages.`,
        ],
        [
          leader,
          lied.at,
          `${name}, the leader, starts to cheat: it ${LIES[hasProposed ? lied.reported.lie : 'nothing']}.`,
        ],
        [
          end.id,
          end.at,
          `${hasProposed && lied.reported.lie !== 'nothing' ? 'The others only list orders that pass the check' : 'The others notice that orders are missing'}${next ? `, and go on without ${name}` : ''}. Their lists match.`,
        ],
      ],
    };
  }

  const [echo] = prepared;
  if (!echo) return 'The messages of the first order weren’t recorded. Play it again.';
  return {
    who: [[leader, 'the leader'], ...others.map(({ id }) => id)],
    messages: phases.flat(),
    diagram: holdings(costPanel(phases, (phase) => phase)),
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
