import type { RoomCode } from '#src/node/vocabulary.ts';

/** Lets the user save a file that the page has made, such as a recording or a table in CSV. */

/** After this long, the browser has saved the file, however large it is. */
const REVOKE_URL_AFTER_MS = 60_000;

/** Such as `netsplit-<room>-2030-01-31T09-45.csv`. The time is in UTC. */
export function fileName(room: RoomCode, date: Date, extension: 'ndjson' | 'html' | 'csv'): string {
  return `netsplit-${room}-${date.toISOString().slice(0, 16).replace(':', '-')}.${extension}`;
}

export function saveFile(file: Blob, name: string): void {
  const url = URL.createObjectURL(file);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_URL_AFTER_MS);
}

export type CsvRows = readonly (readonly (string | number)[])[];

export function csvFile(rows: CsvRows): Blob {
  // Without a byte order mark, some spreadsheets garble names with accents.
  return new Blob(['\ufeff', csvText(rows)], { type: 'text/csv' });
}

export function csvText(rows: CsvRows): string {
  return rows.map((cells) => `${cells.map(csvCell).join(',')}\r\n`).join('');
}

/**
 * Guards against CSV injection. It matches each sign that could start a formula, not only at the start of the text: a
 * spreadsheet may split lines at semicolons, tabs or spaces. The group captures a letter or digit before the sign,
 * which makes it harmless. A lookbehind would be simpler, but needs iOS 16.4.
 */
const FORMULA_SIGN = /([\p{L}\p{N}]?)[=+\-@＝＋－＠]/gu;

/** Quotes commas and quotation marks, and puts an apostrophe before anything that could become a formula. */
function csvCell(content: string | number): string {
  if (typeof content === 'number') return String(content);
  const text = content.replace(FORMULA_SIGN, (sign, letterBefore) => (letterBefore ? sign : `'${sign}`));
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
