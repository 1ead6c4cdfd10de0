import type { CrdtFinding } from '#src/workshop/projects/build-crdt/finding.ts';
import { NODE_NAMES } from '#src/workshop/projects/build-crdt/specifications.ts';
import { LAWS } from '#src/workshop/projects/build-crdt/steps.ts';
import type { RaftFinding } from '#src/workshop/projects/build-raft/search.ts';
import type { StepResult } from '../result.ts';
import { plainText } from './plain-text.ts';

/** Writes a counterexample, the events with which a student's code broke a rule, as lines of text. */

/** Greys out a text that matters less, if the output has styles. */
type Dim = (text: string) => string;

/**
 * How a step of the task went wrong, in lines that are safe to print in a terminal and in Gradescope. Empty if no rule
 * was broken.
 */
export function counterexampleLines(
  { finding, crdtCounterexample }: StepResult,
  dim: Dim = (text) => text,
): readonly string[] {
  if (crdtCounterexample) return linesOfCrdt(crdtCounterexample.finding, dim);
  return finding ? linesOfRun(finding, dim) : [];
}

function linesOfRun({ counterexample, lines, rule }: RaftFinding, dim: Dim): readonly string[] {
  const moments = (counterexample?.moments ?? []).map(({ at, says }, i) => {
    const moment = `${at.toFixed(0).padStart(6)} ms  ${plainText(says)}`;
    const line = lines[i];
    return line ? `${moment}  ${dim(plainText(line))}` : moment;
  });
  return [...moments, '', dim(`The check that failed is ‘${plainText(rule)}’.`)];
}

function linesOfCrdt({ events, law, evidence }: CrdtFinding, dim: Dim): readonly string[] {
  const lines = events.flatMap(({ says, nodes }, i) => [
    `${i + 1}. ${plainText(says)}`,
    ...nodes.map(({ node, shows, state }) =>
      dim(`   ${plainText(`${NODE_NAMES[node]} shows ${shows}, and its state is ${state}`)}`),
    ),
  ]);
  if (law) lines.push('', `This broke the law ‘${law}’. ${LAWS[law]}`);
  if (evidence) lines.push(plainText(evidence));
  return lines;
}
