import type { InformedNode, RumourSpread } from '#src/protocols/epidemic/spread.ts';
import type { Annotation } from '#src/node/trace/trace-index.ts';
import { parseNodeId, type Milliseconds, type NodeId } from '#src/node/vocabulary.ts';
import { REPORT_KIND } from '#src/lesson/lab-kit/report.ts';
import { counted } from '#src/lesson/lab-kit/wording.ts';
import type { ClassMoment, MomentNode } from '#src/lesson/observer/class-moment.ts';
import { listOf } from '../../../../ui/list.ts';
import type { DrawnMesh } from '../../../../views/mesh/drawn-mesh.ts';
import type { Actor, Panel } from '#src/room/slides/slide.ts';
import { say } from '#src/room/slides/words.ts';

/**
 * The headline and the picture of the mesh for a rumour that gossip spreads, inside or outside the lab ‘Rumours’. A
 * node is informed once it has the rumour, which it gets by a push, or by a pull (anti-entropy).
 */

/** After a node has got the rumour by a pull, the headline says so for this long. */
const CATCH_UP_HEADLINE_MS: Milliseconds = 8_000;

/** If more nodes than this haven't heard the rumour, the headline gives their number instead of their names. */
const MAX_NAMED_NODES = 3;

/** A node in the lab may report a text of any length, so it's cut. */
const MAX_LAB_RUMOUR_LENGTH = 80;

export const messageCountOf = ({ pushes }: RumourSpread): number => pushes.reduce((sum, { count }) => sum + count, 0);

export function rumourSentence(spread: RumourSpread, { nodes, at }: Pick<ClassMoment, 'nodes' | 'at'>): string {
  const { informed } = spread;
  const nameOf = (id: NodeId | null) => nodes.find((node) => node.id === id)?.name ?? 'somebody who has left';
  const unaware = nodes.filter(({ id }) => !informed.some((informedNode) => informedNode.id === id));
  const countText = unaware.length === 0 ? `All ${nodes.length}` : `${informed.length} of ${nodes.length}`;
  const lastInformed = informed.at(-1);
  if (lastInformed === undefined) return 'Everybody who knew the rumour has left, or has forgotten it.';
  if (lastInformed.wasPulled && at - lastInformed.at < CATCH_UP_HEADLINE_MS)
    return `${nameOf(lastInformed.id)} has caught up by asking ${nameOf(lastInformed.from)} for news. ${countText} know the rumour.`;
  if (unaware.length === 0)
    return `${countText} know the rumour. Telling it took ${counted(messageCountOf(spread), 'message')}.`;
  const isRunning = (id: NodeId) => nodes.some((node) => node.id === id && node.state === 'joined');
  if (informed.some(({ id, isAboutToPush }) => isAboutToPush && isRunning(id)))
    return informed.length === 1 && lastInformed.from === null
      ? `${nameOf(lastInformed.id)} has started a rumour. Nobody else knows it yet.`
      : `The rumour is spreading: ${countText} know it.`;
  return `Nobody is passing the rumour on any more, and ${unawareClause(unaware)}.`;
}

function unawareClause(unaware: readonly MomentNode[]): string {
  if (unaware.length > MAX_NAMED_NODES) return `${unaware.length} haven’t heard it`;
  const names = listOf(
    unaware.map(({ name, state }) => (state === 'unplugged' || state === 'asleep' ? `${name} (${state})` : name)),
  );
  return `${names} ${unaware.length === 1 ? 'hasn’t' : 'haven’t'} heard it`;
}

/** Who had the rumour from whom, hop by hop, and who lacks it. */
export function rumourPanel({ informed }: RumourSpread, nodes: readonly MomentNode[]): Panel {
  const actors = nodes.flatMap(({ id, state }): Actor[] =>
    informed.some((each) => each.id === id)
      ? []
      : [{ id, state: state === 'asleep' || state === 'crashed' || state === 'unplugged' ? state : undefined }],
  );
  const reached = informed.map(({ id, hops, from, wasPulled }) => ({
    actor: { id, tone: 'blue' } as const,
    hops,
    toldBy: from ?? undefined,
    hasAsked: wasPulled,
  }));
  return {
    title: informed.some(({ wasPulled }) => wasPulled) ? say`A dashed arrow: it had to ask` : undefined,
    picture: {
      kind: 'spread',
      reached,
      missed: actors.length > 0 ? { label: say`Not yet: ${actors.length}`, actors } : undefined,
    },
  };
}

/** Nodes that know the rumour are filled. Arrows would hide their faces, so `rumourPanel` has those. */
export function withRumour(mesh: DrawnMesh, spread: RumourSpread | null, color: string): DrawnMesh {
  const informedById = new Map<string, InformedNode>(
    spread?.informed.map((informedNode) => [informedNode.id, informedNode]),
  );
  const nameOf = (id: NodeId) => mesh.nodes.find((node) => node.id === id)?.name ?? 'somebody';
  return {
    ...mesh,
    nodes: mesh.nodes.map((node) => {
      const informedNode = informedById.get(node.id);
      const undecorated = { ...node, role: null, badge: null };
      if (!informedNode)
        return {
          ...undecorated,
          color: 'var(--border-strong)',
          description: `${node.description}, hasn’t heard the rumour`,
        };
      const { from, hops, wasPulled } = informedNode;
      const sourceText =
        from === null ? 'started the rumour' : `${wasPulled ? 'asked' : 'was told by'} ${nameOf(from)}`;
      const description = `${node.description}, ${sourceText}${hops > 1 ? `, after ${hops} hops` : ''}`;
      return { ...undecorated, color, isFilled: node.look === 'joined', description };
    }),
  };
}

/**
 * A rumour's spread, from the trace events of one play (`labRound`) of the lab ‘Rumours’. `hops` is the gossip round in
 * which a node heard the rumour. If the class plays in teams, their spreads are added up.
 */
export function spreadInLab(
  annotations: readonly Annotation[],
  labRound: number,
  until: Milliseconds,
): RumourSpread | null {
  const informedById = new Map<NodeId, InformedNode>();
  const callCounts = new Map<NodeId, number>();
  const pushes: RumourSpread['pushes'][number][] = [];
  const texts = new Set<string>();
  for (const { node: id, kind, detail, at } of annotations) {
    if (kind !== REPORT_KIND || detail['round'] !== labRound || at > until) continue;
    const { rumour, heardInRound, heardFrom, callCount: callsSoFar } = detail;
    if (typeof rumour === 'string' && Number.isInteger(heardInRound) && !informedById.has(id)) {
      const source = parseNodeId(String(heardFrom)) ?? null;
      informedById.set(id, {
        id,
        at,
        from: source,
        hops: Number(heardInRound),
        wasPulled: false,
        isAboutToPush: true,
      });
      texts.add(rumour);
    }
    // A node calls a peer at most once in a gossip round, and reports its total after each call.
    const hasCalled = Number(callsSoFar) > (callCounts.get(id) ?? 0);
    if (hasCalled) pushes.push({ at, count: 1 });
    if (hasCalled) callCounts.set(id, Number(callsSoFar));
  }
  const [firstInformed] = informedById.values();
  if (firstInformed === undefined) return null;
  const text = texts.size === 1 ? [...texts].join().slice(0, MAX_LAB_RUMOUR_LENGTH) : 'Each team has its own';
  const { id: starter, at: startedAt } = firstInformed;
  return { starter, text, startedAt, informed: [...informedById.values()], pushes, pullCount: 0 };
}
