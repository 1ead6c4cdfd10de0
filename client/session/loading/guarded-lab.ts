import { labNamed } from '#src/course/contents.ts';
import { propertiesOf } from '#src/lesson/lab-kit/property.ts';
import type { AnyLab } from '#src/lesson/lab-kit/lab.ts';
import { ownQuestion } from '#src/lesson/plan/own-question.ts';

export const UNREADABLE_RESULT = 'Somebody’s node reported what this lab can’t read.';

/**
 * Downloads a lab (an experiment that the class plays), and guards its functions. Null if no lab has this name. A
 * teacher's own question is a built-in lab that needs no download.
 */
export async function fetchLab(name: string): Promise<AnyLab | null> {
  if (name === ownQuestion.name) return ownQuestion;
  const lab = await labNamed(name).catch(() => {
    throw new Error('The server doesn’t answer, and this page hasn’t loaded that lab yet. Try it when it’s back.');
  });
  return lab && withFallbacks(lab);
}

/**
 * Wraps a lab's functions so that they return a fallback instead of throwing. They read what nodes report, and
 * although its types are checked, a hostile tab may report what a lab can't handle. Then the page shows less, and the
 * lesson goes on.
 */
function withFallbacks(lab: AnyLab): AnyLab {
  const orFallback =
    <Args extends unknown[], Value>(call: (...args: Args) => Value, fallback: Value) =>
    (...args: Args): Value => {
      try {
        return call(...args);
      } catch (error) {
        reportError(error);
        return fallback;
      }
    };
  const { badge, live, links, personalResult, chart, choices = {}, measures } = lab;
  return {
    ...lab,
    role: orFallback(lab.role, { title: 'A node', text: '' }),
    result: orFallback(lab.result, UNREADABLE_RESULT),
    outcome: orFallback(lab.outcome, ''),
    ...(badge && { badge: orFallback(badge, null) }),
    ...(live && { live: orFallback(live, null) }),
    ...(links && { links: orFallback(links, []) }),
    ...(personalResult && { personalResult: orFallback(personalResult, null) }),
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
