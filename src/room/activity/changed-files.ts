/** A student's version of a lab's protocol: the text of each file that differs from the lab's, by the file's name. */
export type ChangedFiles = { readonly [file: string]: string };

/** The longest protocol of a lab has eight files of up to 12,000 characters. */
const MAX_FILES = 20;
const MAX_FILE_LENGTH = 40_000;
const FILE_NAME = /^[\w.-]{1,60}\.ts$/;

/** The teacher's page and the server both check with this, so the server takes all code that the page offers. */
export function isChangedFiles(value: unknown): value is ChangedFiles {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  const files = Object.entries(value);
  return (
    files.length <= MAX_FILES &&
    files.every(([name, text]) => FILE_NAME.test(name) && typeof text === 'string' && text.length <= MAX_FILE_LENGTH)
  );
}

/** Reads the JSON in which a node reports its student's code. Null if it's anything else. */
export function parseChangedFiles(json: unknown): ChangedFiles | null {
  try {
    const files: unknown = JSON.parse(String(json));
    return isChangedFiles(files) ? files : null;
  } catch {
    return null;
  }
}
