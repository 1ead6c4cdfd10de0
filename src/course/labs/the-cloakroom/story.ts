import type { NodeId } from '../../../node/vocabulary.ts';
import type { Concept, PlayerView, Story, StoryBuilder, ArrowLabels } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './hashing.ts';
import { remaindersDiagram, ringDiagram } from './diagram.ts';

/**
 * Explains a finished round of ‘The cloakroom’ on the projector. Coats are keys, the ‘clock’ is a hash ring, and a node
 * that goes home leaves the cluster. A moment is `[node, time, caption]`.
 */

export const coatsText = (count = 0) => (count === 0 ? 'no coats' : `${count} ${count === 1 ? 'coat' : 'coats'}`);

const playerWithMost = (players: readonly PlayerView<LabTypes>[], field: 'initialCount' | 'movedCount') =>
  players.reduce((a, b) => ((b.reported[field] ?? 0) > (a.reported[field] ?? 0) ? b : a));

/** Moments are at least this far apart, so that the timeline can draw them one after the other. */
const MOMENT_GAP_MS = 50;

/** Shows who got the coats of the person who went home, and who else gave some away or has too many. */
export const story: StoryBuilder<LabTypes> = (players, { messages, nameOf }, { rule }): Story<LabTypes> | string => {
  const leaver = players.find(({ reported }) => reported.hasLeft);
  const others = players.filter((player) => player !== leaver);
  // A node asks to 'leave', and the first node announces who is 'gone'. Each 'take' hands over one coat.
  const leaveMessage = messages.find(({ type }) => type === 'leave' || type === 'gone');
  if (!leaver || !leaveMessage) return 'The person who went home has left the class. Play it again.';

  const handovers = messages.filter(({ type }) => type === 'take');
  const takersFrom = (giver: PlayerView<LabTypes>) =>
    others.flatMap(({ id }) => (handovers.some(({ from, to }) => from === giver.id && to === id) ? id : []));
  const endedAt = Math.max(leaveMessage.sentAt + MOMENT_GAP_MS, ...handovers.map(({ arrivesAt }) => arrivesAt ?? 0));
  const name = nameOf(leaver.id);
  const size = leaver.group.length;
  const firstCaption =
    rule === 'remainder'
      ? `You were numbered 0 to ${size - 1}. You divided each coat’s number by ${size}, and the remainder said who kept it.`
      : `${name} had ${coatsText(leaver.reported.initialCount)}, and went home.`;
  const storyWith = (otherNodes: readonly NodeId[], ...laterMoments: Story<LabTypes>['moments']): Story<LabTypes> => ({
    shownNodes: [leaver.id, ...otherNodes],
    messages: handovers,
    diagram: rule === 'remainder' ? remaindersDiagram(leaver, nameOf) : ringDiagram(players, leaver, nameOf),
    stateLabel: (_id, { initialCount, coatCount, movedCount }) => {
      if (initialCount === undefined) return null;
      // With a remainder, the count changes too quickly to be read, so this shows how many coats stayed.
      if (rule === 'remainder')
        return movedCount === undefined ? coatsText(initialCount) : `${initialCount - movedCount || 'none'} kept`;
      return coatsText(coatCount);
    },
    moments: [[leaver.id, leaveMessage.sentAt, firstCaption], ...laterMoments],
  });

  if (rule === 'remainder') {
    const giver = playerWithMost(others, 'movedCount');

    const gaveAt = handovers.find(({ from }) => from === giver.id)?.sentAt ?? endedAt;
    const totalMoved = players.reduce((sum, { reported }) => sum + (reported.movedCount ?? 0), 0);
    const needlessCount = totalMoved - (leaver.reported.initialCount ?? 0);
    return storyWith(
      [giver.id, ...takersFrom(giver).slice(0, 3)],
      [
        giver.id,
        gaveAt,
        `${name} went home. The rest of you got new numbers, 0 to ${size - 2}, and divided by ${size - 1} instead.`,
      ],
      [
        giver.id,
        endedAt,
        `${name} had ${coatsText(leaver.reported.initialCount)} to hand over.${needlessCount > 0 ? ` But ${needlessCount} more moved needlessly, between people who stayed.` : ''}`,
      ],
    );
  }

  const takers = takersFrom(leaver);
  const [successor] = takers;
  if (!successor) return `${name} went home, and no coats changed hands. Play it again.`;
  const successorText = `${nameOf(successor)} was next on the clock, and got ${leaver.reported.initialCount === 1 ? 'it' : 'them all'}.`;
  if (rule === 'clock') {
    const { id, reported } = playerWithMost(others, 'initialCount');
    return storyWith(
      [...new Set([successor, id])],
      [successor, endedAt, `${successorText} Nobody else’s coats moved.`],
      [
        id,
        endedAt + MOMENT_GAP_MS,
        `${nameOf(id)} had ${coatsText(reported.initialCount)} from the beginning, because nobody stood close before ${nameOf(id)}.`,
      ],
    );
  }
  const sharedText = `${takers.length} of you shared ${name}’s coats, because after each of ${name}’s places, somebody else was next.`;
  return storyWith(takers.slice(0, 4), [successor, endedAt, takers.length === 1 ? successorText : sharedText]);
};

const FURTHER_READING = {
  linkTitle: 'Consistent hashing',
  href: 'https://en.wikipedia.org/wiki/Consistent_hashing',
  citation: 'Karger et al., Consistent Hashing and Random Trees, 1997',
};

export const concept = ({ rule }: LabTypes['settings']): Concept =>
  ({
    remainder: {
      name: 'rebalancing',
      definition: 'when somebody leaves or joins, the data (here, the coats) is shared out again',
      ...FURTHER_READING,
    },
    clock: {
      name: 'consistent hashing',
      definition: 'people and coats share one ring, so when somebody leaves, only that person’s coats move',
      ...FURTHER_READING,
    },
    'clock, 20 places each': { name: 'consistent hashing with virtual nodes', ...FURTHER_READING },
  })[rule];

export const labels: ArrowLabels<LabTypes> = { take: ({ ticket }) => `coat ${ticket}` };
