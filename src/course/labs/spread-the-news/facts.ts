import type { Facts, PlayerGroup, PlayerView, Seen } from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { LabTypes } from './push-pull.ts';

export const ANSWERS = { few: 'Half of you, or fewer', most: 'Most, but not all', all: 'All of you' };

export const hasNews = ({ reported }: Pick<PlayerView<LabTypes>, 'reported'>): boolean =>
  Boolean(reported.heard ?? reported.answeredBy);

/** A node that was told the news. Only nodes that are still here are named as its tellers. */
export interface Hearer {
  readonly id: NodeId;
  readonly hops: number;
  readonly toldBy: NodeId | undefined;
  readonly toldAgainBy: NodeId[];
}

export interface NewsFacts extends Facts {
  readonly players: PlayerGroup<LabTypes>;
  readonly hearers: readonly Hearer[];
  readonly missed: readonly PlayerView<LabTypes>[];
}

export function analyse({ groups: [players] }: Pick<Seen<LabTypes>, 'groups'>): NewsFacts {
  const toldByNode = new Map(players.map(({ id, reported }) => [id, reported.told ?? []]));
  const hearers = players.flatMap(({ id, reported: { heard, toldAgainBy = [] } }) => {
    if (!heard) return [];
    // A message only counts if both of its ends have reported it.
    const hasTold = (teller: NodeId) => teller !== id && toldByNode.get(teller)?.includes(id);
    const toldBy = heard.from && hasTold(heard.from) ? heard.from : undefined;
    const others = [...new Set(toldAgainBy)].filter((teller) => teller !== toldBy && hasTold(teller));
    return { id, hops: heard.hops, toldBy, toldAgainBy: others };
  });
  const missed = players.filter(({ reported }) => !reported.heard);
  const ifMissed = hearers.length > missed.length ? ANSWERS.most : ANSWERS.few;
  return {
    players,
    hearers,
    missed,
    outcome: missed.length === 0 ? ANSWERS.all : ifMissed,
    summary: `Telling reached ${hearers.length} of ${players.length} nodes. After asking, ${players.filter(hasNews).length} had the news.`,
  };
}
