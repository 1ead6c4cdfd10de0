import type { Rule } from '#src/node/network/link-rule.ts';
import type { NetworkChange } from '#src/room/room-state.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { TeacherActions } from '../../../session/teacher/teacher-snapshot.ts';
import type { LinkDirection } from '../../../views/stage/stage-state.svelte.ts';

export type RuleOf = (direction: LinkDirection) => Rule;

export type NetworkStep = NetworkChange | { readonly do: 'act'; readonly act: NodeOrder };

export type LinksStep = Extract<NetworkStep, { do: 'links' }>;

/** Stops at the first step that's rejected, and returns the reason. */
export async function carryOut(steps: readonly NetworkStep[], actions: NetworkActions): Promise<string | null> {
  for (const step of steps) {
    const problem = await (step.do === 'act' ? actions.act(step.act) : actions.change(step));
    if (problem !== null) return problem;
  }
  return null;
}

export const bothDirections = (a: NodeId, b: NodeId): readonly LinkDirection[] => [
  { from: a, to: b },
  { from: b, to: a },
];

/** Every direction from or to one of these nodes, once. */
export function directionsOf(ids: readonly NodeId[], all: readonly NodeId[]): readonly LinkDirection[] {
  return all.flatMap((from) =>
    all.filter((to) => from !== to && (ids.includes(from) || ids.includes(to))).map((to) => ({ from, to })),
  );
}

export function applyRule(directions: readonly LinkDirection[], ruleOf: RuleOf, rule: Rule): LinksStep {
  return { do: 'links', rules: directions.map((direction) => ({ ...ruleOf(direction), ...rule, ...direction })) };
}

/** If `cut` is false, removes cuts and black holes instead. */
export function cutLinks(directions: readonly LinkDirection[], ruleOf: RuleOf, cut: boolean): LinksStep {
  const changed = directions.map((direction) => {
    const { cut: _cut, blackhole: _blackhole, ...rest } = ruleOf(direction);
    return cut ? { ...ruleOf(direction), cut, ...direction } : { ...rest, ...direction };
  });
  return { do: 'links', rules: changed };
}

export type NetworkActions = Pick<TeacherActions, 'change' | 'act' | 'undo'>;
