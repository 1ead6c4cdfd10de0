import type { ObservedLink, ObservedNode } from '#src/lesson/observer/observed.ts';
import { LOOK_WORDS } from '../../../views/marks/node-look.ts';

/** How many links each node reports as open. */
export function countLinks(links: readonly ObservedLink[]): ReadonlyMap<string, number> {
  const open = new Map<string, number>();
  const add = (id: string): void => void open.set(id, (open.get(id) ?? 0) + 1);
  for (const link of links) {
    if (link.fromA === 'open') add(link.a);
    if (link.fromB === 'open') add(link.b);
  }
  return open;
}

/** A line has little room, so a simulated student's habit takes the place of the usual state. */
export function nodeWords(node: ObservedNode): string {
  const state = stateWords(node);
  if (!node.isClassmate) return state;
  return `simulated, ${state === LOOK_WORDS.joined ? (node.habit ?? state) : state}`;
}

function stateWords(node: ObservedNode): string {
  if (node.state === 'asleep') return LOOK_WORDS.asleep;
  if (!node.plugged) return 'unplugged';
  if (node.state === null && !node.present) return 'gone, perhaps to return';
  if (node.state === null) return node.watched ? 'has not reported yet' : 'being connected';
  if (!node.watched) return `was ${LOOK_WORDS[node.state]}, out of sight`;
  if (!node.present) return `${LOOK_WORDS[node.state]}, not at the server`;
  return LOOK_WORDS[node.state];
}
