import type { CrdtFinding } from '#src/workshop/projects/build-crdt/finding.ts';
import { NODE_NAMES } from '#src/workshop/projects/build-crdt/specifications.ts';
import { LAWS } from '#src/workshop/projects/build-crdt/steps.ts';
import type { RaftFinding } from '#src/workshop/projects/build-raft/search.ts';
import type { StepResult } from '../result.ts';
import { safePlainText } from './plain-text.ts';

/** Writes a counterexample, the events with which a student's code broke a rule, as lines of text. */

/** Greys out a text that matters less, if the output has styles. */
type Dim = (text: string) => string;

/** How a step of the task broke a rule, if it did, in lines that are safe to print in a terminal and Gradescope. */
export function counterexampleLines(
  { finding, crdtCounterexample }: StepResult,
  dim: Dim = (text) => text,
): readonly string[] {
  if (crdtCounterexample) return linesOfCrdt(crdtCounterexample.finding, dim);
  return finding ? linesOfRun(finding, dim) : [];
}

/** For a Raft or a lab: each event with its time, its caption (`says`), and the source line that caused it. */
function linesOfRun({ counterexample, lines, rule }: RaftFinding, dim: Dim): readonly string[] {
  const moments = (counterexample?.moments ?? []).map(({ at, says }, i) => {
    const moment = `${at.toFixed(0).padStart(6)} ms  ${safePlainText(says)}`;
    const line = lines[i];
    return line ? `${moment}  ${dim(safePlainText(line))}` : moment;
  });
  return [...moments, '', dim(`The check that failed is ‘${safePlainText(rule)}’.`)];
}

/** Each event's caption (`says`), and the value (`shows`) and state of each node that it changed. */
function linesOfCrdt({ events, law, evidence }: CrdtFinding, dim: Dim): readonly string[] {
  const lines = events.flatMap(({ says, nodes }, i) => [
    `${i + 1}. ${safePlainText(says)}`,
    ...nodes.map(({ node, shows, state }) =>
      dim(`   ${safePlainText(`${NODE_NAMES[node]} shows ${shows}, and its state is ${state}`)}`),
    ),
  ]);
  if (law) lines.push('', `This broke the law ‘${law}’. ${LAWS[law]}`);
  if (evidence) lines.push(safePlainText(evidence));
  return lines;
}
