import type { CrdtFinding } from '#src/workshop/projects/build-crdt/finding.ts';
import { NODE_NAMES } from '#src/workshop/projects/build-crdt/meanings.ts';
import { LAWS } from '#src/workshop/projects/build-crdt/steps.ts';
import type { Finding } from '#src/workshop/projects/build-raft/search.ts';
import type { StepResult } from '../result.ts';
import { plainText } from './plain-text.ts';

/** Marks what matters less, where the output has styles. */
type Dim = (text: string) => string;

/** How a step went wrong, in lines that are safe to print: for a terminal, and for Gradescope. Empty without a finding. */
export function storyLines({ finding, crdtStory }: StepResult, dim: Dim = (text) => text): readonly string[] {
  if (crdtStory) return linesOfCrdt(crdtStory.finding, dim);
  return finding ? linesOfRun(finding, dim) : [];
}

function linesOfRun({ story, lines, rule }: Finding, dim: Dim): readonly string[] {
  const moments = (story?.moments ?? []).map(({ at, says }, i) => {
    const moment = `${at.toFixed(0).padStart(6)} ms  ${plainText(says)}`;
    const line = lines[i];
    return line ? `${moment}  ${dim(plainText(line))}` : moment;
  });
  return [...moments, '', dim(`The check that failed is ‘${plainText(rule)}’.`)];
}

function linesOfCrdt({ events, law, evidence }: CrdtFinding, dim: Dim): readonly string[] {
  const story = events.flatMap(({ says, nodes }, i) => [
    `${i + 1}. ${plainText(says)}`,
    ...nodes.map(({ node, shows, state }) =>
      dim(`   ${plainText(`${NODE_NAMES[node]} shows ${shows}, and its state is ${state}`)}`),
    ),
  ]);
  if (law) story.push('', `This broke the law ‘${law}’. ${LAWS[law]}`);
  if (evidence) story.push(plainText(evidence));
  return story;
}
