import { labNamed } from '#src/course/contents.ts';
import { propertiesOf } from '#src/lesson/lab-kit/property.ts';
import type { AnyLab } from '#src/lesson/lab-kit/lab.ts';
import { ownQuestion } from '#src/lesson/plan/own-question.ts';

export const UNREADABLE_RESULT = 'Somebody’s node reported what this lab can’t read.';

export async function fetchLab(name: string): Promise<AnyLab | null> {
  if (name === ownQuestion.name) return ownQuestion;
  const lab = await labNamed(name).catch(() => {
    throw new Error('The server doesn’t answer, and this page hasn’t loaded that lab yet. Try it when it’s back.');
  });
  return lab && withFallbacks(lab);
}

/**
 * Wraps a lab's functions so that they return a fallback instead of throwing. The types of reports are checked, but a
 * hostile tab may still report what a lab can't handle. Then the page shows less, and the lesson goes on.
 */
function withFallbacks(lab: AnyLab): AnyLab {
  // reason: functions of any lab are wrapped alike.
  const orFallback =
    <Given extends unknown[], Value>(act: (...given: Given) => Value, otherwise: Value) =>
    (...given: Given): Value => {
      try {
        return act(...given);
      } catch (error) {
        reportError(error);
        return otherwise;
      }
    };
  const { badge, live, links, personalResult: own, chart, choices = {}, measures } = lab;
  return {
    ...lab,
    role: orFallback(lab.role, { title: 'A node', text: '' }),
    result: orFallback(lab.result, UNREADABLE_RESULT),
    outcome: orFallback(lab.outcome, ''),
    ...(badge && { badge: orFallback(badge, null) }),
    ...(live && { live: orFallback(live, null) }),
    ...(links && { links: orFallback(links, []) }),
    ...(own && { personalResult: orFallback(own, null) }),
    ...(chart?.kind === 'dots' && { chart: { ...chart, of: orFallback(chart.of, null) } }),
    properties: (settings) =>
      propertiesOf(lab, settings).map((property) => ({ ...property, holds: orFallback(property.holds, true) })),
    script: (settings) =>
      lab.script(settings).map((step) => ({
        ...step,
        until: orFallback(step.until, false),
        ...(step.howFar && { howFar: orFallback(step.howFar, 0) }),
      })),
    choices: Object.fromEntries(
      Object.entries(choices).map(([question, choice]) => [
        question,
        { ...choice!, label: orFallback(choice!.label, '?') },
      ]),
    ),
    measures: Object.fromEntries(
      Object.entries(measures).map(([name, measure]) => [
        name,
        'share' in measure
          ? { ...measure, share: orFallback(measure.share, undefined) }
          : { ...measure, mean: orFallback(measure.mean, undefined) },
      ]),
    ),
  };
}
