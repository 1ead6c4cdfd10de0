import type { Knower, Spread } from '#src/protocols/epidemic/spread.ts';
import type { NoteEvent } from '#src/node/trace/trace-index.ts';
import { parseNodeId, type Milliseconds, type NodeId } from '#src/node/vocabulary.ts';
import { counted } from '#src/lesson/lab-kit/wording.ts';
import type { Scene, SceneNode } from '#src/lesson/observer/class-moment.ts';
import { listOf } from '../../../../ui/list.ts';
import type { DrawnMesh } from '../../../../views/mesh/drawn-mesh.ts';

/** The words and the picture for a rumour, in free play or in the lab 'Rumours'. */

/** For this long, the sentence is about the node that has just caught up. */
const CATCH_UP_SHOWN_MS: Milliseconds = 8_000;

/** With more nodes than this, the sentence gives their number instead of their names. */
const MAX_NAMED = 3;

export const messagesOf = ({ tellings }: Spread): number => tellings.reduce((sum, { count }) => sum + count, 0);

export function rumourSentence(spread: Spread, { nodes, at }: Pick<Scene, 'nodes' | 'at'>): string {
  const { knowers } = spread;
  const nameOf = (id: NodeId | null) => nodes.find((node) => node.id === id)?.name ?? 'somebody who has left';
  const unaware = nodes.filter(({ id }) => !knowers.some((knower) => knower.id === id));
  const howMany = unaware.length === 0 ? `All ${nodes.length}` : `${knowers.length} of ${nodes.length}`;
  const last = knowers.at(-1);
  if (last === undefined) return 'Everybody who knew the rumour has left, or has forgotten it.';
  if (last.hasAsked && at - last.at < CATCH_UP_SHOWN_MS)
    return `${nameOf(last.id)} has caught up by asking ${nameOf(last.from)} for news. ${howMany} know the rumour.`;
  if (unaware.length === 0)
    return `${howMany} know the rumour. Telling it took ${counted(messagesOf(spread), 'message')}.`;
  const isRunning = (id: NodeId) => nodes.some((node) => node.id === id && node.state === 'joined');
  if (knowers.some(({ id, isTelling }) => isTelling && isRunning(id)))
    return knowers.length === 1 && last.from === null
      ? `${nameOf(last.id)} has started a rumour. Nobody else knows it yet.`
      : `The rumour is spreading: ${howMany} know it.`;
  return `Nobody is passing the rumour on any more, and ${unawareWords(unaware)}.`;
}

function unawareWords(unaware: readonly SceneNode[]): string {
  if (unaware.length > MAX_NAMED) return `${unaware.length} haven’t heard it`;
  const names = listOf(
    unaware.map(({ name, state }) => (state === 'unplugged' || state === 'asleep' ? `${name} (${state})` : name)),
  );
  return `${names} ${unaware.length === 1 ? 'hasn’t' : 'haven’t'} heard it`;
}

/** Nodes that know the rumour take its colour and show their hop count, and an arrow says from whom they have it. */
export function withRumour(mesh: DrawnMesh, spread: Spread | null, color: string): DrawnMesh {
  const knowers = new Map<string, Knower>(spread?.knowers.map((knower) => [knower.id, knower]));
  const nameOf = (id: NodeId) => mesh.nodes.find((node) => node.id === id)?.name ?? 'somebody';
  return {
    ...mesh,
    nodes: mesh.nodes.map((node) => {
      const knower = knowers.get(node.id);
      const undecorated = { ...node, role: null, badge: null };
      if (!knower) return { ...undecorated, color: 'var(--mark)', words: `${node.words}, hasn’t heard the rumour` };
      const { from, hops, hasAsked } = knower;
      const sourceText = from === null ? 'started the rumour' : `${hasAsked ? 'asked' : 'was told by'} ${nameOf(from)}`;
      const words = `${node.words}, ${sourceText}${hops > 1 ? `, after ${hops} hops` : ''}`;
      // A plug or a cross in the disc leaves no room for a number.
      const isPlain = node.look === 'joined';
      return { ...undecorated, color, isFilled: isPlain, badge: isPlain ? `${hops}` : null, words };
    }),
    arrows: [...knowers.values()].flatMap(({ id, from, hasAsked }) =>
      from === null ? [] : [{ from, to: id, color, isDashed: hasAsked }],
    ),
  };
}

/**
 * A rumour's spread, from the reports of a round of the lab 'Rumours'. Its `hops` are the gossip rounds in which nodes heard it. In a lecture,
 * it adds up the teams.
 */
export function spreadInLab(notes: readonly NoteEvent[], round: number, until: Milliseconds): Spread | null {
  const knowers = new Map<NodeId, Knower>();
  const calls = new Map<NodeId, number>();
  const tellings: Spread['tellings'][number][] = [];
  const texts = new Set<string>();
  for (const { node: id, kind, detail, at } of notes) {
    if (kind !== 'told' || detail['round'] !== round || at > until) continue;
    const { rumour, heardIn, from, calls: callsSoFar } = detail;
    if (typeof rumour === 'string' && Number.isInteger(heardIn) && !knowers.has(id)) {
      const source = parseNodeId(String(from)) ?? null;
      // A node may report any number, and a badge has room for two digits.
      knowers.set(id, { id, at, from: source, hops: Number(heardIn) % 100, hasAsked: false, isTelling: true });
      texts.add(rumour);
    }
    // A node calls once a round at most, and reports after each.
    const hasCalled = Number(callsSoFar) > (calls.get(id) ?? 0);
    if (hasCalled) tellings.push({ at, count: 1 });
    if (hasCalled) calls.set(id, Number(callsSoFar));
  }
  const [first] = knowers.values();
  if (first === undefined) return null;
  const text = texts.size === 1 ? [...texts].join().slice(0, 80) : 'Each team has its own';
  return { starter: first.id, text, startedAt: first.at, knowers: [...knowers.values()], tellings, questions: 0 };
}
