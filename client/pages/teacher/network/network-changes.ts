import type { LinkFaults } from '#src/node/network/link-rule.ts';
import type { RoomChange } from '#src/room/room-state.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { TeacherActions } from '../../../session/teacher/teacher-snapshot.ts';
import type { LinkDirection } from '../../../views/stage/stage-state.svelte.ts';

/** Builds and sends what the teacher's tools ask for: changes to the room state, and one-off orders to a node. */

/** Looks up the current rule (latency, loss, cut and so on) of one direction of a link. */
export type RuleLookup = (direction: LinkDirection) => LinkFaults;

/** `act` carries an order to one node, such as to crash. */
export type ChangeOrOrder = RoomChange | { readonly do: 'act'; readonly act: NodeOrder };

export type LinksChange = Extract<ChangeOrOrder, { do: 'links' }>;

/** Sends the changes one after another. Stops at the first that's rejected, and returns the reason, or else null. */
export async function sendInOrder(changes: readonly ChangeOrOrder[], actions: RoomActions): Promise<string | null> {
  for (const change of changes) {
    const problem = await (change.do === 'act' ? actions.act(change.act) : actions.change(change));
    if (problem !== null) return problem;
  }
  return null;
}

export const bothDirections = (a: NodeId, b: NodeId): readonly LinkDirection[] => [
  { from: a, to: b },
  { from: b, to: a },
];

/** Every direction from or to one of these nodes, once. */
export function directionsTouching(ids: readonly NodeId[], allIds: readonly NodeId[]): readonly LinkDirection[] {
  return allIds.flatMap((from) =>
    allIds.filter((to) => from !== to && (ids.includes(from) || ids.includes(to))).map((to) => ({ from, to })),
  );
}

/** The change that adds the faults in `rule` to those that each direction already has. */
export function changeToAddRule(
  directions: readonly LinkDirection[],
  ruleOf: RuleLookup,
  rule: LinkFaults,
): LinksChange {
  return { do: 'links', rules: directions.map((direction) => ({ ...ruleOf(direction), ...rule, ...direction })) };
}

/** The change that cuts these directions. If `cut` is false, it removes their cuts and black holes instead. */
export function changeToSetCut(directions: readonly LinkDirection[], ruleOf: RuleLookup, cut: boolean): LinksChange {
  const rules = directions.map((direction) => {
    const { cut: _cut, blackhole: _blackhole, ...otherFaults } = ruleOf(direction);
    return cut ? { ...ruleOf(direction), cut, ...direction } : { ...otherFaults, ...direction };
  });
  return { do: 'links', rules };
}

export type RoomActions = Pick<TeacherActions, 'change' | 'act' | 'undo'>;
