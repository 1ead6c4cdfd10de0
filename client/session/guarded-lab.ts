import { labNamed } from '#src/course/contents.ts';
import { propertiesOf } from '#src/lab-kit/property.ts';
import type { AnyLab } from '#src/lab-kit/lab.ts';
import { ownQuestion } from '#src/plans/own-question.ts';

export async function fetchLab(name: string): Promise<AnyLab | null> {
  if (name === ownQuestion.name) return ownQuestion;
  const lab = await labNamed(name).catch(() => {
    throw new Error('The server doesn’t answer, and this page hasn’t loaded that lab yet. Try it when it’s back.');
  });
  return lab && tolerant(lab);
}

/**
 * The types of reports are checked, but a hostile tab may still report what a lab can't handle. Then the page shows
 * less, and the lesson goes on.
 */
function tolerant(lab: AnyLab): AnyLab {
  // reason: functions of any lab are wrapped alike.
  const careful =
    <Given extends unknown[], Value>(act: (...given: Given) => Value, otherwise: Value) =>
    (...given: Given): Value => {
      try {
        return act(...given);
      } catch (error) {
        reportError(error);
        return otherwise;
      }
    };
  const { badge, links, personalResult: own, chart, choices = {}, measures } = lab;
  return {
    ...lab,
    role: careful(lab.role, { title: 'A node', text: '' }),
    result: careful(lab.result, 'Somebody’s node reported what this lab can’t read.'),
    outcome: careful(lab.outcome, ''),
    ...(badge && { badge: careful(badge, null) }),
    ...(links && { links: careful(links, []) }),
    ...(own && { personalResult: careful(own, null) }),
    ...(chart?.kind === 'dots' && { chart: { ...chart, of: careful(chart.of, null) } }),
    properties: (settings) =>
      propertiesOf(lab, settings).map((property) => ({ ...property, holds: careful(property.holds, true) })),
    script: (settings) =>
      lab.script(settings).map((step) => ({
        ...step,
        until: careful(step.until, false),
        ...(step.howFar && { howFar: careful(step.howFar, 0) }),
      })),
    choices: Object.fromEntries(
      Object.entries(choices).map(([question, choice]) => [
        question,
        { ...choice!, label: careful(choice!.label, '?') },
      ]),
    ),
    measures: Object.fromEntries(
      Object.entries(measures).map(([name, measure]) => [
        name,
        'share' in measure
          ? { ...measure, share: careful(measure.share, undefined) }
          : { ...measure, mean: careful(measure.mean, undefined) },
      ]),
    ),
  };
}
