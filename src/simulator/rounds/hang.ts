import { scriptOf } from '../../lesson/lab-kit/director.ts';
import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { SimulatedRoundResult } from './lab-round.ts';

/** Says what has happened in a simulated round, and where it has hung, for the lab's author. */

/** A round that retries for ever has thousands. */
const MAX_EVENT_LINES = 100;

export interface Hang {
  /** The label of the step that never finished. Null if the round ended without a group. */
  readonly step: string | null;
  /** A sentence about the student who was away, if any was. */
  readonly absence: string | null;
  /** For each node of a group that is stuck, what it had last reported. */
  readonly nodes: readonly string[];
}

/** One that is stuck, or else one in which a property doesn't do what the lab says, or else the last. */
function suspectGroupOf(lab: TeamLab, settings: object, { stuckStep, groups }: SimulatedRoundResult) {
  const step = scriptOf(lab, settings).find(({ label }) => label === stuckStep);
  const hasSurprise = (isBroken: boolean) => (group: (typeof groups)[number]) =>
    lab
      .properties(settings)
      .some(
        ({ brokenBy, breaksOnPurpose = false }) =>
          breaksOnPurpose === !isBroken && Boolean(brokenBy(group)) === isBroken,
      );
  return (
    groups.find((group) => step && !step.until(group)) ??
    groups.find(hasSurprise(true)) ??
    groups.find(hasSurprise(false)) ??
    groups.at(-1)
  );
}

const withNames = (value: object, { players, nameOf }: SimulatedRoundResult): string =>
  JSON.stringify(value, (_key, each) => (players.includes(each) ? nameOf(each) : each));

/** That group's choices, reports and messages, in their order. A message stands where it arrived. */
export function eventLinesOf(lab: TeamLab, settings: object, played: SimulatedRoundResult): string[] {
  const { nameOf, seenOf } = played;
  const group = suspectGroupOf(lab, settings, played);
  if (group === undefined) return [];
  const { choices, messages, reports } = seenOf([group]).historyOf(group);
  const events = [
    ...choices.map(({ id, at, question, choice }) => ({ at, text: `${nameOf(id)} chose ${choice} for ‘${question}’` })),
    ...messages.map(({ from, to, type, body, sentAt, arrivesAt, isHeld }) => {
      const what = `‘${type}’${body ? ` ${withNames(body, played)}` : ''} from ${nameOf(from)}`;
      const text =
        arrivesAt === null ? `${what} to ${nameOf(to)} was ${isHeld ? 'held' : 'lost'}` : `${nameOf(to)} got ${what}`;
      return { at: arrivesAt ?? sentAt, text };
    }),
    ...reports.map(({ id, at, fields, reported }) => {
      const values = Object.fromEntries(fields.map((field) => [field, reported[field]]));
      return { at, text: `${nameOf(id)} reported ${withNames(values, played)}` };
    }),
  ].sort((a, b) => a.at - b.at);
  const lines = events
    .slice(0, MAX_EVENT_LINES)
    .map(({ at, text }) => `${(at / 1_000).toFixed(2).padStart(6)} s  ${text}`);
  return [`The group was ${group[0].group.map(nameOf).join(', ')}.`, ...lines];
}

export function hangOf(lab: TeamLab, settings: object, played: SimulatedRoundResult): Hang {
  const { stuckStep, nameOf, absences } = played;
  const stuck = suspectGroupOf(lab, settings, played) ?? [];
  const nodes = stuck.map(({ id, indexInGroup, isUp, reported }) => {
    const fields = withNames(reported, played);
    return `${nameOf(id)} (group[${indexInGroup}]${isUp ? '' : ', down'}) had reported ${fields === '{}' ? 'nothing' : fields}`;
  });
  return { step: stuckStep, absence: absences[0] ?? null, nodes };
}

export function describeHang({ step, absence, nodes }: Hang): string {
  const what =
    step === null
      ? 'No group was left at the end of a simulated round. A node is left out if it reports what ‘reports’ doesn’t allow.'
      : `In a simulated round, the step ‘${step}’ never finished.`;
  return [`${what} ${absence ?? 'Nobody was away.'}`, ...nodes].join('\n  ');
}
