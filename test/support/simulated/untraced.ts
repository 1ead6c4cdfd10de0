import { isDeepStrictEqual } from 'node:util';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import type { Seen } from '#src/lesson/lab-kit/history.ts';
import type { Arrow, Panel, Slide, Thing } from '#src/room/slides/slide.ts';
import { arrowsIn } from '#src/room/slides/view.ts';
import { isQuote, textOf, type Words } from '#src/room/slides/words.ts';
import { type Round, roundOf, type Rule, type Traced } from './traced/rules.ts';
import { factsOf } from '#src/lesson/lab-kit/telling.ts';
import { brokenProperties } from '#src/lesson/lab-kit/property.ts';
import { lookOfReport } from '#src/lesson/lab-kit/default-look.ts';
import { wordsOf } from '#src/lesson/lab-kit/look.ts';

/** Checks a slide's solid panels against the trace of their round, without the lab's own `analyse`. */

/** A text, and the nodes that it names, stands beside or encloses. */
interface Claim {
  readonly words: Words;
  readonly about: readonly string[];
}

const TRACED = import.meta.glob<Traced>(['./traced/*.ts', '!./traced/rules.ts'], { eager: true, import: 'default' });

const WORD_FIELDS = ['text', 'says', 'label', 'note', 'title', 'role', 'thinks'];

/** Arrows have a check of their own. */
function claimsIn(value: unknown, field = '', about: readonly string[] = []): Claim[] {
  if (typeof value !== 'object' || value === null || field === 'arrows') return [];
  if (WORD_FIELDS.includes(field) && Array.isArray(value)) {
    const words = value as Words;
    return [
      {
        words,
        about: [...about, ...words.flatMap((part) => (typeof part === 'string' || isQuote(part) ? [] : part.node))],
      },
    ];
  }
  const { id, around, groups } = value as { id?: string; around?: string[]; groups?: string[][] };
  return Object.entries(value).flatMap(([name, each]) =>
    claimsIn(each, name, id ? [id] : (around ?? groups?.flat() ?? about)),
  );
}

/** A number that no rule explains is a fault, too. */
function untracedNumbers(rules: readonly Rule[], claims: readonly Claim[]): string[] {
  return claims.flatMap(({ words, about }) => {
    const text = textOf(words, () => 'X').replace(/(?<=^groups? of )(three|four)/, (size) =>
      size === 'three' ? '3' : '4',
    );
    const number = /\d+(?:\.\d+)?/g;
    const [first, ...others] = text.match(number)?.map(Number) ?? [];
    const isRight = rules.find(([pattern]) => pattern.test(text.replace(number, 'N')))?.[1];
    return first === undefined || isRight?.([first, ...others], about, text) ? [] : `‘${text}’`;
  });
}

/** Every arrow must be a message of the trace, with what it carried and what became of it. */
function untracedArrows(
  lab: TeamLab,
  panel: Panel,
  round: Round,
  asSent: Traced['asSent'] = (arrow) => [arrow],
): string[] {
  const isTraced = ({ from, to, carries, fate }: Arrow) =>
    round.messages.some(
      (message) =>
        message.from === from &&
        message.to === to &&
        JSON.stringify(lab.look.carriedBy(message, round.settings)) === JSON.stringify(carries) &&
        (fate === 'flying' || (fate === 'lost') === (message.arrivesAt === null)),
    );
  return arrowsIn(panel).flatMap((arrow) =>
    asSent(arrow, round)?.some(isTraced) === false ? JSON.stringify(arrow) : [],
  );
}

const uncheckedParts = ({ picture: { kind } }: Panel) =>
  kind === 'chart' || kind === 'tally' ? [`a ${kind} that nothing checks`] : [];

/** For the kit's own slides: each span is a report of its node, each number was reported or sent, and a tally follows the properties. */
const tracedByDefault = (lab: TeamLab): Traced => ({
  numbers: ({ groups, reports, messages }) => {
    const known = (about: readonly string[]) => {
      const named = groups.find((group) => group.some(({ id }) => about.includes(id)));
      const ids = (named ?? groups.flat()).map(({ id }) => id);
      const bodies = messages.flatMap(({ from, body }) => (ids.includes(from) ? [body] : []));
      const text = JSON.stringify([bodies, reports.flatMap(({ id, reported }) => (ids.includes(id) ? reported : []))]);
      return (
        ids
          .reduce((rest, id) => rest.replaceAll(id, ''), text)
          .match(/\d+/g)
          ?.map(Number) ?? []
      );
    };
    return [[/N/, (numbers, about) => numbers.every((number) => known(about).includes(number))]];
  },
  wrongParts({ picture }, { groups, settings, reports, playerOf }) {
    const isReported = (id: string, { text }: Thing) =>
      reports.some(
        (report) =>
          report.id === id &&
          report.fields.some((field) => {
            const shown = lookOfReport(lab.look.reports, { ...report, group: playerOf(id)!.group }, field);
            return shown && isDeepStrictEqual(wordsOf(shown.text), text);
          }),
      );
    if (picture.kind === 'time')
      return picture.lanes.flatMap(({ actor, spans }) =>
        spans.flatMap(({ thing }) => (isReported(actor.id, thing) ? [] : JSON.stringify(thing))),
      );
    if (picture.kind !== 'tally') return [];
    const drawn = picture.rows.flatMap((row) => row.groups.map(([id]) => `${id} ${row.of.tone === 'bad'}`));
    const played = groups.map((group) => `${group[0].id} ${brokenProperties(lab, settings, [group]).length > 0}`);
    return drawn.sort().join() === played.sort().join() ? [] : ['the tally'];
  },
});

/** The parts that don't follow from the trace. The sentence counts, too, unless it states the idea or imagines. */
export function untracedParts(lab: TeamLab, { says, panels, idea }: Slide, seen: Seen<AnyLabTypes>): string[] {
  const round = roundOf(seen);
  const { numbers, asSent, wrongParts = uncheckedParts } = TRACED[`./traced/${lab.name}.ts`] ?? tracedByDefault(lab);
  const solid = panels.filter(({ isImagined }) => !isImagined);
  // `headlines.test.ts` checks the summary.
  const isChecked =
    !idea && solid.length === panels.length && says[0] !== factsOf(lab, seen.groups, seen.settings).summary;
  return solid.flatMap((panel) => [
    ...untracedNumbers(numbers(round, panel), claimsIn([panel, isChecked && { says }])),
    ...untracedArrows(lab, panel, round, asSent),
    ...wrongParts(panel, round),
  ]);
}
