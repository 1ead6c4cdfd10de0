import type { ObservedLink, ObservedNode } from '#src/lesson/observer/observed.ts';
import { LOOK_WORDS } from '../../../views/marks/node-look.ts';

/** What the teacher's list of students says about each node. */

/** How many links each node reports as open, by the node's id. `fromA` is a link's state according to its end `a`. */
export function countOpenLinks(links: readonly ObservedLink[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  const add = (id: string): void => void counts.set(id, (counts.get(id) ?? 0) + 1);
  for (const link of links) {
    if (link.fromA === 'open') add(link.a);
    if (link.fromB === 'open') add(link.b);
  }
  return counts;
}

/** A line has little room, so a simulated student's habit, such as ‘falls asleep’, replaces the state `joined`. */
export function statusText(node: ObservedNode): string {
  const state = stateText(node);
  if (!node.isSimulated) return state;
  return `simulated, ${state === LOOK_WORDS.joined ? (node.habit ?? state) : state}`;
}

/** `present` says that the node is connected to the server, and `watched` that this page has a link to it. */
function stateText(node: ObservedNode): string {
  if (node.state === 'asleep') return LOOK_WORDS.asleep;
  if (!node.plugged) return 'unplugged';
  if (node.state === null && !node.present) return 'gone, perhaps to return';
  if (node.state === null) return node.watched ? 'has not reported yet' : 'being connected';
  if (!node.watched) return `was ${LOOK_WORDS[node.state]}, out of sight`;
  if (!node.present) return `${LOOK_WORDS[node.state]}, not at the server`;
  return LOOK_WORDS[node.state];
}
