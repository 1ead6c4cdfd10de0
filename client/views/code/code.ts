import { NON_PROTOCOL_FILES, sourcesOf } from '../../sandbox/sources.ts';

/**
 * Loads the source code of a lab's protocol for display, and finds the lines in it that call `report({…})`, by which a
 * node tells the teacher's page what it has seen or decided.
 */

export interface CodeLine {
  readonly text: string;
  /** The fields that the line reports. Null if it reports nothing. */
  readonly reportedFields: readonly string[] | null;
}

/** The lines of all files of a lab's protocol, one file after the other. */
export async function loadProtocolCode(labFolder: string): Promise<readonly CodeLine[]> {
  const files = [...(await sourcesOf(labFolder))].filter(([file]) => !NON_PROTOCOL_FILES.includes(file));
  const lines = files.flatMap(([file, text]) => [
    ...(files.length > 1 ? [`// ${file}`] : []),
    ...text.trimEnd().split('\n'),
  ]);
  return lines.map((text) => ({ text, reportedFields: fieldsReportedIn(text) }));
}

/**
 * The indexes of the lines that report exactly these fields. If there are none, it returns all lines that report any of
 * the fields, because a restarted node sends the fields of its earlier reports again, merged into one.
 */
export function linesReporting(code: readonly CodeLine[], fields: readonly string[]): ReadonlySet<number> {
  const wantedList = [...fields].sort().join();
  const candidates = code.flatMap(({ reportedFields }, line) =>
    reportedFields?.some((field) => fields.includes(field))
      ? [{ line, fieldList: [...reportedFields].sort().join() }]
      : [],
  );
  const exact = candidates.filter(({ fieldList }) => fieldList === wantedList);
  return new Set((exact.length > 0 ? exact : candidates).map(({ line }) => line));
}

const REPORT_CALL = 'report({';

/**
 * The names of the fields in this line's `report({…})` call, or null if it has none. The call must fit on one line.
 * Commas within brackets don't separate fields.
 */
function fieldsReportedIn(text: string): readonly string[] | null {
  const callIndex = text.indexOf(REPORT_CALL);
  if (callIndex < 0) return null;
  const fields = [''];
  let depth = 0;
  for (const character of text.slice(callIndex + REPORT_CALL.length)) {
    if ('([{'.includes(character)) depth += 1;
    if (')]}'.includes(character) && depth-- === 0) break;
    if (character === ',' && depth === 0) fields.push('');
    else fields.push(fields.pop()! + character);
  }
  return fields.map((field) => field.split(':')[0]!.trim());
}
