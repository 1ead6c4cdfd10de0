import { DESCRIPTION_FILES, sourcesOf } from '../../sandbox/sources.ts';

export interface CodeLine {
  readonly text: string;
  /** The fields that the line reports. Null if it reports nothing. */
  readonly reports: readonly string[] | null;
}

/** All code of a lab's protocol. @param lab the name of its folder */
export async function codeOf(lab: string): Promise<readonly CodeLine[]> {
  const files = [...(await sourcesOf(lab))].filter(([file]) => !DESCRIPTION_FILES.includes(file));
  const lines = files.flatMap(([file, text]) => [
    ...(files.length > 1 ? [`// ${file}`] : []),
    ...text.trimEnd().split('\n'),
  ]);
  return lines.map((text) => ({ text, reports: reportedIn(text) }));
}

/**
 * The lines that report exactly these fields. If there are none, it's all lines that report any of them: a
 * restarted node repeats several reports as one.
 */
export function linesOf(code: readonly CodeLine[], fields: readonly string[]): ReadonlySet<number> {
  const wanted = [...fields].sort().join();
  const reporting = code.flatMap(({ reports }, line) =>
    reports?.some((field) => fields.includes(field)) ? [{ line, reported: [...reports].sort().join() }] : [],
  );
  const exact = reporting.filter(({ reported }) => reported === wanted);
  return new Set((exact.length > 0 ? exact : reporting).map(({ line }) => line));
}

const CALL = 'report({';

/** The fields of a `report({…})` call, which must fit on one line. Commas within brackets don't separate fields. */
function reportedIn(text: string): readonly string[] | null {
  const begins = text.indexOf(CALL);
  if (begins < 0) return null;
  const fields = [''];
  let depth = 0;
  for (const character of text.slice(begins + CALL.length)) {
    if ('([{'.includes(character)) depth += 1;
    if (')]}'.includes(character) && depth-- === 0) break;
    if (character === ',' && depth === 0) fields.push('');
    else fields.push(fields.pop()! + character);
  }
  return fields.map((field) => field.split(':')[0]!.trim());
}
