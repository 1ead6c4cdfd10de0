import type { NodeId } from '../../node/vocabulary.ts';
import type { Actor, Arrow, StagePicture, Panel } from '../../room/slides/slide.ts';
import type { AnyLabTypes } from './protocol.ts';
import type { Pictures } from './look.ts';
import type { PlayerGroup, PlayerView } from './players.ts';
import type { SeenMessage } from './history.ts';
import { atMost } from './telling.ts';

/** The pictures of a round while it runs: a team as the projector shows it, and all that one node can see. */

/** More don't fit beside each other. */
const MAX_TEAM_PLACES = 8;
const MAX_TEAM_ARROWS = 3;
const MAX_PEERS = 3;

/** @param messages the recent ones, the earliest first */
export function teamPicture(
  pictures: Pictures<AnyLabTypes>,
  group: PlayerGroup<AnyLabTypes>,
  settings: object,
  messages: readonly (SeenMessage<AnyLabTypes> & Pick<Arrow, 'fate'>)[],
): StagePicture {
  const { topRowCount, inPublic } = pictures;
  const actors = group.map((player) => pictures.actorOf(player, settings));
  const rows = [actors.slice(0, topRowCount), atMost(MAX_TEAM_PLACES, actors.slice(topRowCount))];
  const isDrawn = (id: NodeId) => rows.flat().some((actor) => actor.id === id);
  const newestByPair = new Map<string, Arrow>();
  for (const message of messages.toReversed()) {
    const { from, to, fate } = message;
    const pair = [from, to].sort().join();
    if (newestByPair.size === MAX_TEAM_ARROWS) break;
    if (newestByPair.has(pair) || from === to || !isDrawn(from) || !isDrawn(to)) continue;
    const carries = inPublic ? inPublic(message, group) : pictures.carriedBy(message, settings);
    if (carries) newestByPair.set(pair, { from, to, carries, fate: inPublic ? 'flying' : fate });
  }
  const arrows = [...newestByPair.keys()].sort().map((pair) => newestByPair.get(pair)!);
  return {
    kind: 'stage',
    rows: rows.filter((row) => row.length > 0),
    arrows,
    wallBefore: pictures.wallBefore?.(group, settings),
  };
}

/**
 * A node below its peers, of which it only knows the roles. It can't know what became of a message that it has sent.
 * @param messages the last one that it has sent to each peer and got from each
 */
export function ownPicture(
  pictures: Pictures<AnyLabTypes>,
  self: PlayerView<AnyLabTypes>,
  settings: object,
  messages: readonly SeenMessage<AnyLabTypes>[],
): Panel['picture'] {
  if (pictures.ofNode) return pictures.ofNode(self);
  const known = messages.flatMap((message): Arrow[] => {
    const { from, to } = message;
    const carries = pictures.carriedBy(message, settings);
    return carries ? [{ from, to, carries, fate: from === self.id ? 'flying' : undefined }] : [];
  });
  const arrowsWith = (id: string) => known.filter(({ from, to }) => from === id || to === id);
  const others = self.group.filter((id) => id !== self.id);
  const isInTopRow = (id: NodeId) => self.group.indexOf(id) < pictures.topRowCount;
  const talkedTo = others.filter(
    (id) => others.length === 1 || isInTopRow(id) !== isInTopRow(self.id) || arrowsWith(id).length > 0,
  );
  const asSeen = (id: NodeId): Actor => {
    const unknown = { ...self, id, indexInGroup: self.group.indexOf(id), reported: {}, isUp: true };
    const { sign, role, leads } = pictures.actorOf(unknown, settings);
    return { id, sign, role, leads };
  };
  const peers = atMost(MAX_PEERS, talkedTo.map(asSeen));
  // Beside several peers, there's room for one arrow each, and what a node has heard matters most.
  const arrows = peers.flatMap(({ id }) =>
    peers.length === 1 ? arrowsWith(id) : (known.find(({ from }) => from === id) ?? arrowsWith(id)),
  );
  const own = { ...pictures.actorOf(self, settings), ...pictures.secretsOf?.(self) };
  return { kind: 'stage', rows: peers.length > 0 ? [peers, [own]] : [[own]], arrows };
}

/** No report says that a student has pulled their own plug. Only the teacher's page knows, so it adds that to a picture. */
export function withUnplugged<Picture extends Panel['picture']>(
  picture: Picture,
  isUnplugged: (id: string) => boolean,
): Picture {
  const marked = (actor: Actor): Actor => (isUnplugged(actor.id) ? { ...actor, state: 'unplugged' } : actor);
  if (picture.kind === 'stage') return { ...picture, rows: picture.rows.map((row) => row.map(marked)) };
  if (picture.kind !== 'spread') return picture;
  const { reached, missed } = picture;
  return {
    ...picture,
    reached: reached.map((node) => ({ ...node, actor: marked(node.actor) })),
    missed: missed && { ...missed, actors: missed.actors.map(marked) },
  };
}
