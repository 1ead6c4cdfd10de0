import { scriptOf } from '../../lesson/lab-kit/director.ts';
import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { SimulatedRoundResult } from './lab-round.ts';

/** Says where a simulated round has hung, for the lab's author. */

export interface Hang {
  readonly seed: number;
  /** The label of the step that never finished. Null if the round ended without a group. */
  readonly step: string | null;
  /** A sentence about the student who was away, if any was. */
  readonly absence: string | null;
  /** For each node of a group that is stuck, what it had last reported. */
  readonly nodes: readonly string[];
}

export function hangOf(
  lab: TeamLab,
  settings: object,
  seed: number,
  { stuckStep, groups, nameOf, absences }: SimulatedRoundResult,
): Hang {
  const step = scriptOf(lab, settings).find(({ label }) => label === stuckStep);
  const stuck = groups.find((group) => !step?.until(group)) ?? groups.at(-1) ?? [];
  const nodes = stuck.map(({ id, indexInGroup, isUp, reported }) => {
    const fields = JSON.stringify(reported, (_key, value) => (stuck[0]!.group.includes(value) ? nameOf(value) : value));
    return `${nameOf(id)} (group[${indexInGroup}]${isUp ? '' : ', down'}) had reported ${fields === '{}' ? 'nothing' : fields}`;
  });
  return { seed, step: stuckStep, absence: absences[0] ?? null, nodes };
}

export function describeHang({ seed, step, absence, nodes }: Hang): string {
  const what =
    step === null
      ? 'no group was left at the end. A node is left out if it reports what ‘reports’ doesn’t allow.'
      : `the step ‘${step}’ never finished.`;
  return [`In the simulated round with seed ${seed}, ${what} ${absence ?? 'Nobody was away.'}`, ...nodes].join('\n  ');
}
