import type { Concept, Report, PlayerView, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import { sideOf } from '../../../lesson/lab-kit/board-lab.ts';
import { AHEAD_MS, type LabTypes } from './notebook.ts';
import type { Diagram } from '../../../room/lesson/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';

const side = ({ place, group }: PlayerView<LabTypes>) => sideOf(place, group.length);
const namesIn = (captains: readonly string[] = []) => captains.length;
const captainIn = ({ reported }: Report<LabTypes>) => reported.captain?.join(' or ');
const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} seconds`;

/** Two nodes that wrote on different sides, and what became of their writes when the copies merged. */
export const story: StoryBuilder<LabTypes> = (all, { reports, nameOf }, { merge }): Story<LabTypes> | string => {
  const one = merge === 'the last write wins' ? all.find(({ secret }) => secret.isAhead) : all[0];
  const others = all.filter((each) => one && side(each) !== side(one)).map(({ id }) => id);
  const writes = all
    .flatMap(({ id }) => reports.find((each) => each.id === id && each.reported.captain) ?? [])
    .sort((a, b) => a.at - b.at);
  const mine = writes.find(({ id }) => id === one?.id);
  const lastOpposite = writes.findLast(({ id }) => others.includes(id));
  // Nobody had seen another's write, so a later one on the same side shows the point as well.
  const isTooEarly = merge === 'the last write wins' && mine && lastOpposite && lastOpposite.at < mine.at;
  const yours = isTooEarly && writes.at(-1) !== mine ? writes.at(-1) : lastOpposite;
  const [myReports, yourReports] = [mine, yours].map((write) => reports.filter(({ id }) => id === write?.id));
  const first = {
    'the last write wins': mine,
    'keep both': mine,
    'a CRDT': myReports!.find(({ reported }) => reported.money === all.length - others.length),
  }[merge];
  const second = merge === 'a CRDT' ? yourReports!.find(({ reported }) => reported.money === others.length) : yours;
  const merged = {
    'the last write wins': yourReports!.find(({ reported }) => (reported.knows?.[one?.place ?? 0] ?? 0) > 0),
    'keep both': myReports![myReports!.findLastIndex(({ reported }) => namesIn(reported.captain) > 1) + 1],
    'a CRDT': yourReports!.find(({ reported }) => reported.money === all.length),
  }[merge];
  if (!first || !second || !merged) return 'One of you left before the copies merged. Play it again.';

  const [me, you] = [nameOf(first.id), nameOf(second.id)];
  const says = {
    'the last write wins': [
      `${me} names ${captainIn(first)} as captain. ${me}’s clock is ${AHEAD_MS / 1_000} seconds fast.`,
      `${first.at < second.at ? `${seconds(second.at - first.at)} later, ${you} names` : `${you} names`} ${captainIn(second)}. Neither has heard from the other.`,
      `The copies merge. ${me}’s write looks ${seconds(AHEAD_MS + first.at - second.at)} newer, so ${you}’s vanishes.`,
    ],
    'keep both': [
      `${me} names ${captainIn(first)}.`,
      `On the other side, ${you} names ${captainIn(second)}.`,
      `The copies merge and keep every name, until ${me} chooses ${captainIn(merged)}.`,
    ],
    'a CRDT': [
      `${me}’s side counts €${first.reported.money}.`,
      `${you}’s side counts €${second.reported.money}.`,
      `The copies merge and add up both sides: €${merged.reported.money}.`,
    ],
  }[merge];
  return {
    who: [first.id, second.id],
    messages: merged.cause?.type === 'lacks' ? [merged.cause] : [],
    diagram: merge === 'the last write wins' ? stampsDiagram(first, second, nameOf) : undefined,
    shows: (_id, { captain, money }) => {
      if (merge === 'a CRDT') return money ? `€${money}` : null;
      return namesIn(captain) > 1 ? `${namesIn(captain)} names` : (captain?.[0] ?? null);
    },
    moments: [first, second, merged].map(({ id, at }, i) => [id, at, says[i]!]),
  };
};

export const concept = ({ merge }: LabTypes['settings']): Concept =>
  ({
    'the last write wins': {
      name: 'last write wins',
      read: 'Eventual consistency',
      href: 'https://en.wikipedia.org/wiki/Eventual_consistency',
      source: ddiaChapter(5),
    },
    'keep both': {
      name: 'keeping siblings',
      read: 'DeCandia et al., Dynamo: Amazon’s Highly Available Key-value Store, 2007',
      href: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf',
    },
    'a CRDT': {
      name: 'a CRDT',
      more: 'a data type whose copies merge by themselves',
      read: 'About CRDTs',
      href: 'https://crdt.tech',
      source: 'Shapiro et al., Conflict-free Replicated Data Types, 2011',
    },
  })[merge];

export const labels: Labels<LabTypes> = { lacks: 'my copy', compare: 'any news?' };

/** The write that was kept and one that vanished, by their true times and by their timestamps. */
function stampsDiagram(
  kept: Report<LabTypes>,
  lost: Report<LabTypes>,
  nameOf: (id: NodeId) => string,
): Diagram | undefined {
  const [keptStamp, lostStamp] = [kept.reported.stampedAt, lost.reported.stampedAt];
  if (keptStamp === undefined || lostStamp === undefined || keptStamp <= lostStamp) return undefined;
  const eventOf = (write: Report<LabTypes>) => `${nameOf(write.id)} writes ‘${shortened(captainIn(write) ?? '')}’`;
  return {
    kind: 'clocks',
    belief: 'What the timestamps say',
    // The upper axis is set by the clock that is right.
    readings: [
      {
        event: eventOf(kept),
        at: lostStamp + kept.at - lost.at,
        reads: keptStamp,
        note: `clock ${AHEAD_MS / 1_000} s fast`,
        isWrong: true,
        moment: Number(kept.at > lost.at),
      },
      {
        event: eventOf(lost),
        at: lostStamp,
        reads: lostStamp,
        note: 'clock right',
        isWrong: false,
        moment: Number(kept.at <= lost.at),
      },
    ],
    verdict:
      kept.at < lost.at
        ? `${nameOf(lost.id)} really wrote last. But only the highest timestamp is kept, and ${nameOf(kept.id)}’s clock was fast.`
        : `Only the highest timestamp is kept. With its fast clock, ${nameOf(kept.id)} would have won even if it had written first.`,
  };
}
