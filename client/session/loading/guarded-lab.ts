import { labNamed } from '#src/course/contents.ts';
import type { TeamLab, Lab } from '#src/lesson/lab-kit/kinds.ts';

export const UNREADABLE_RESULT = 'Somebody’s node reported what this lab can’t read.';

/**
 * Downloads a lab, and keeps its functions from throwing. Null if no lab has this name.
 */
export async function fetchLab(name: string): Promise<Lab | null> {
  const lab = await labNamed(name).catch(() => {
    throw new Error('The server doesn’t answer, and this page hasn’t loaded that lab yet. Try it when it’s back.');
  });
  return lab?.kind === 'teams' ? withFallbacks(lab) : lab;
}

/**
 * Makes a lab's functions return a fallback instead of throwing, because a hostile tab may send a well-typed report
 * that the lab can't handle, and a lecturer's lab may have a mistake. Then the page shows less, and the lesson goes on.
 * Each fallback is the value that claims least: no text, no number, no arrow, no broken property, and no progress in the lab's script of steps.
 */
function withFallbacks(lab: TeamLab): TeamLab {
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
  const { links, slides, look, chart, choices, measures } = lab;
  const { live, inPublic, secretsOf, ofClass, ofNode, wallBefore } = look;
  return {
    ...lab,
    // A player may be an instance of a class, so its handlers can't be listed.
    create: (host) =>
      new Proxy(orFallback(lab.create, {})(host), {
        get: (player, type: string) => player[type] && orFallback(player[type].bind(player), undefined),
      }),
    ...(links && { links: orFallback(links, []) }),
    slides: {
      ...slides,
      analyse: orFallback(slides.analyse, { outcome: '', summary: UNREADABLE_RESULT }),
      tellOne: orFallback(slides.tellOne, null),
    },
    look: {
      ...look,
      role: orFallback(look.role, { title: 'A node', text: '' }),
      actorOf: (player, settings) => orFallback(look.actorOf, { id: player.id })(player, settings),
      carriedBy: orFallback(look.carriedBy, null),
      ...(live && { live: orFallback(live, null) }),
      ...(inPublic && { inPublic: orFallback(inPublic, null) }),
      ...(secretsOf && { secretsOf: orFallback(secretsOf, {}) }),
      ...(ofClass && { ofClass: orFallback(ofClass, []) }),
      ...(ofNode && {
        ofNode: (self) => orFallback(ofNode, { kind: 'stage', rows: [[{ id: self.id }]], arrows: [] })(self),
      }),
      ...(wallBefore && { wallBefore: orFallback(wallBefore, undefined) }),
    },
    ...(chart?.kind === 'dots' && { chart: { ...chart, dotOf: orFallback(chart.dotOf, null) } }),
    properties: (settings) =>
      lab.properties(settings).map((property) => ({ ...property, brokenBy: orFallback(property.brokenBy, null) })),
    steps: (settings) =>
      lab.steps(settings).map((step) => ({
        ...step,
        until: orFallback(step.until, false),
        ...(step.onStart && { onStart: orFallback(step.onStart, undefined) }),
        ...(step.progress && { progress: orFallback(step.progress, 0) }),
      })),
    choices: Object.fromEntries(
      Object.entries(choices).map(([question, choice]) => [
        question,
        { ...choice, label: orFallback(choice.label, '?') },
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
