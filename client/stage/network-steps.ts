import type { Rule } from '#src/network/link-rule.ts';
import type { NetworkChange } from '#src/room/document.ts';
import type { NodeOrder } from '#src/network/node-condition.ts';
import type { NodeId } from '#src/vocabulary.ts';
import type { TeacherActions } from '../session/snapshots.ts';

export interface LinkDirection {
  readonly from: NodeId;
  readonly to: NodeId;
}

export type RuleOf = (way: LinkDirection) => Rule;

export type Step = NetworkChange | { readonly do: 'act'; readonly act: NodeOrder };

export type LinksStep = Extract<Step, { do: 'links' }>;

/** Stops at the first step that's rejected, and returns the reason. */
export async function carryOut(steps: readonly Step[], actions: NetworkActions): Promise<string | null> {
  for (const step of steps) {
    const problem = await (step.do === 'act' ? actions.act(step.act) : actions.change(step));
    if (problem !== null) return problem;
  }
  return null;
}

export const bothWays = (a: NodeId, b: NodeId): readonly LinkDirection[] => [
  { from: a, to: b },
  { from: b, to: a },
];

/** Every direction from or to one of these nodes, once. */
export function directionsOf(some: readonly NodeId[], all: readonly NodeId[]): readonly LinkDirection[] {
  return all.flatMap((from) =>
    all.filter((to) => from !== to && (some.includes(from) || some.includes(to))).map((to) => ({ from, to })),
  );
}

export function applyRule(ways: readonly LinkDirection[], ruleOf: RuleOf, what: Rule): LinksStep {
  return { do: 'links', rules: ways.map((way) => ({ ...ruleOf(way), ...what, ...way })) };
}

/** If `cut` is false, removes cuts and black holes instead. */
export function cutLinks(ways: readonly LinkDirection[], ruleOf: RuleOf, cut: boolean): LinksStep {
  const changed = ways.map((way) => {
    const { cut: _cut, blackhole: _blackhole, ...rest } = ruleOf(way);
    return cut ? { ...ruleOf(way), cut, ...way } : { ...rest, ...way };
  });
  return { do: 'links', rules: changed };
}

export type NetworkActions = Pick<TeacherActions, 'change' | 'act' | 'undo'>;
