import type { RoomCode } from '#src/node/vocabulary.ts';

/** By then, the browser has saved the file, however large it is. */
const REVOKE_URL_AFTER_MS = 60_000;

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
  return rows.map((cells) => `${cells.map(cell).join(',')}\r\n`).join('');
}

/**
 * A sign that starts a formula, wherever a cell could begin. That's not only at the start of the text: a spreadsheet
 * may split lines at semicolons, tabs, spaces or whatever else it's told to. After a letter or a digit, it's harmless.
 * A lookbehind would say that directly, but needs iOS 16.4.
 */
const FORMULA = /([\p{L}\p{N}]?)[=+\-@＝＋－＠]/gu;

/** Quotes commas and quotation marks, and puts an apostrophe before anything that could become a formula. */
function cell(content: string | number): string {
  if (typeof content === 'number') return String(content);
  const text = content.replace(FORMULA, (sign, before) => (before ? sign : `'${sign}`));
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
