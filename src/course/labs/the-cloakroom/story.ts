import type { NodeId } from '../../../node/vocabulary.ts';
import type { Concept, PlayerView, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './hashing.ts';
import { remaindersDiagram, ringDiagram } from './diagram.ts';

export const coats = (count = 0) => (count === 0 ? 'no coats' : `${count} ${count === 1 ? 'coat' : 'coats'}`);

const mostOf = (all: readonly PlayerView<LabTypes>[], field: 'had' | 'moved') =>
  all.reduce((a, b) => ((b.reported[field] ?? 0) > (a.reported[field] ?? 0) ? b : a));

/** Shows who got the coats of the person who went home, and who else gave some away or has too many. */
export const story: StoryBuilder<LabTypes> = (all, { messages, nameOf }, { rule }): Story<LabTypes> | string => {
  const leaver = all.find(({ reported }) => reported.isHome);
  const others = all.filter((one) => one !== leaver);
  const began = messages.find(({ type }) => type === 'leave' || type === 'gone');
  if (!leaver || !began) return 'The person who went home has left the class. Play it again.';

  const moves = messages.filter(({ type }) => type === 'take');
  const takersFrom = (giver: PlayerView<LabTypes>) =>
    others.flatMap(({ id }) => (moves.some(({ from, to }) => from === giver.id && to === id) ? id : []));
  const end = Math.max(began.sentAt + 50, ...moves.map(({ arrivesAt }) => arrivesAt ?? 0));
  const name = nameOf(leaver.id);
  const size = leaver.group.length;
  const opening =
    rule === 'remainder'
      ? `You were numbered 0 to ${size - 1}. You divided each coat’s number by ${size}, and the remainder said who kept it.`
      : `${name} had ${coats(leaver.reported.had)}, and went home.`;
  const storyWith = (who: readonly NodeId[], ...laterMoments: Story<LabTypes>['moments']): Story<LabTypes> => ({
    who: [leaver.id, ...who],
    messages: moves,
    diagram: rule === 'remainder' ? remaindersDiagram(leaver, nameOf) : ringDiagram(all, leaver, nameOf),
    shows: (_id, { had, coats: has, moved }) => {
      if (had === undefined) return null;
      // Coats come and go so quickly that only those that stayed can be read.
      if (rule === 'remainder') return moved === undefined ? coats(had) : `${had - moved || 'none'} kept`;
      return coats(has);
    },
    moments: [[leaver.id, began.sentAt, opening], ...laterMoments],
  });

  if (rule === 'remainder') {
    const giver = mostOf(others, 'moved');

    const gaveAt = moves.find(({ from }) => from === giver.id)?.sentAt ?? end;
    const total = all.reduce((sum, { reported }) => sum + (reported.moved ?? 0), 0);
    const needless = total - (leaver.reported.had ?? 0);
    return storyWith(
      [giver.id, ...takersFrom(giver).slice(0, 3)],
      [
        giver.id,
        gaveAt,
        `${name} went home. The rest of you got new numbers, 0 to ${size - 2}, and divided by ${size - 1} instead.`,
      ],
      [
        giver.id,
        end,
        `${name} had ${coats(leaver.reported.had)} to hand over.${needless > 0 ? ` But ${needless} more moved needlessly, between people who stayed.` : ''}`,
      ],
    );
  }

  const takers = takersFrom(leaver);
  const [next] = takers;
  if (!next) return `${name} went home, and no coats changed hands. Play it again.`;
  const nextGotThem = `${nameOf(next)} was next on the clock, and got ${leaver.reported.had === 1 ? 'it' : 'them all'}.`;
  if (rule === 'clock') {
    const { id, reported } = mostOf(others, 'had');
    return storyWith(
      [...new Set([next, id])],
      [next, end, `${nextGotThem} Nobody else’s coats moved.`],
      [
        id,
        end + 50,
        `${nameOf(id)} had ${coats(reported.had)} from the beginning, because nobody stood close before ${nameOf(id)}.`,
      ],
    );
  }
  const shared = `${takers.length} of you shared ${name}’s coats, because after each of ${name}’s places, somebody else was next.`;
  return storyWith(takers.slice(0, 4), [next, end, takers.length === 1 ? nextGotThem : shared]);
};

const READ = {
  read: 'Consistent hashing',
  href: 'https://en.wikipedia.org/wiki/Consistent_hashing',
  source: 'Karger et al., Consistent Hashing and Random Trees, 1997',
};

export const concept = ({ rule }: LabTypes['settings']): Concept =>
  ({
    remainder: {
      name: 'rebalancing',
      more: 'when somebody leaves or joins, the data (here, the coats) is shared out again',
      ...READ,
    },
    clock: {
      name: 'consistent hashing',
      more: 'people and coats share one ring, so when somebody leaves, only that person’s coats move',
      ...READ,
    },
    'clock, 20 places each': { name: 'consistent hashing with virtual nodes', ...READ },
  })[rule];

export const labels: Labels<LabTypes> = { take: ({ ticket }) => `coat ${ticket}` };
