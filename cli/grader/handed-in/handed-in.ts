import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { basename, sep } from 'node:path';
import * as v from 'valibot';
import { EXERCISE_LABS } from '#src/course/contents.ts';
import { LAB_CODE_FORMAT } from '#client/sandbox/own-code.ts';
import type { ProtocolCode } from '#client/sandbox/requests.ts';
import { safePlainText } from '../report/plain-text.ts';
import { projectOf } from './project-of.ts';

/**
 * Reads the folder of submissions for the grader. A student hands in a project (a Raft or CRDTs, as .ts or .js), or an
 * exercise (a lab's protocol, saved from its web page as .json). Nothing here is trusted: students choose all names,
 * kinds and sizes of files.
 */

/** More than thirty times the size of Netsplit's own Raft. */
const MAX_FILE_KB = 256;

/** How many files of one student's folder are looked at, in search of a saved exercise. */
const MAX_EXERCISE_FILES = 20;

/** These files come with any project, and are nobody's work. */
const TOOL_FILES = ['package.json', 'package-lock.json', 'tsconfig.json'];

/** The code for one task. */
export interface Solution {
  /** The name of a project or of a lab. Null for code that could be meant for either project. */
  readonly task: string | null;
  readonly code: ProtocolCode;
}

export interface Submission {
  readonly name: string;
  /** A folder can hold work for several tasks. */
  readonly solutions: readonly Solution[];
  /** Why a file couldn't be used. */
  readonly problem: SubmissionProblem | null;
}

export interface SubmissionProblem {
  readonly message: string;
  /** False if this computer may be at fault. In that case the student gets no mark at all. */
  readonly isStudentsFault: boolean;
}

class UnusableFileError extends Error {}

/** Another version of Netsplit saved the file, which isn't the student's fault. */
class OtherVersionError extends Error {}

/** The file that the page `/write/LAB` saves. */
const savedExerciseSchema = v.strictObject({
  format: v.literal(LAB_CODE_FORMAT),
  lab: v.picklist(EXERCISE_LABS.map(({ name }) => name)),
  code: v.record(v.pipe(v.string(), v.regex(/^[\w-]{1,50}\.ts$/)), v.string()),
});

/** Recognises a saved exercise from any version of Netsplit. */
const anyFormatSchema = v.object({ format: v.optional(v.number()), lab: v.string(), code: v.looseObject({}) });

interface FolderEntry {
  readonly name: string;
  /** As bytes, because a name from an archive is often not valid UTF-8. */
  readonly path: Buffer;
}

const entriesOf = (folder: Buffer): FolderEntry[] =>
  readdirSync(folder, 'buffer')
    .sort(Buffer.compare)
    .map((name) => ({ name: name.toString(), path: Buffer.concat([folder, Buffer.from(sep), name]) }));

const isCode = ({ name }: FolderEntry) => /\.[jt]s$/.test(name) && !name.endsWith('.d.ts');
const isExercise = ({ name }: FolderEntry) => name.endsWith('.json') && !TOOL_FILES.includes(name);

/**
 * Reads a submission for each student, who has either a file or a folder. Names are unique, and safe to print.
 *
 * @param isGraderOutput recognises the grader's own files, which may be in the same folder
 */
export function submissionsIn(folder: string, isGraderOutput: (name: string) => boolean): readonly Submission[] {
  const uniqueName = makeUniqueNamer();
  return entriesOf(Buffer.from(folder)).flatMap((entry) => {
    const submission = isGraderOutput(entry.name) ? null : readSubmission(entry);
    return submission ? { ...submission, name: uniqueName(safePlainText(submission.name).trim() || 'unnamed') } : [];
  });
}

/** One student's file or folder. */
export function submissionFrom(path: string): Submission {
  const name = basename(path);
  const submission = readSubmission({ name, path: Buffer.from(path) }) ?? { solutions: [], problem: null };
  return { ...submission, name: safePlainText(name) };
}

/** Returns a function that numbers repeated names. Like many file systems, it ignores case and accents' encoding. */
export function makeUniqueNamer(): (name: string) => string {
  const takenKeys = new Set<string>();
  const keyOf = (name: string) => name.normalize().toLowerCase();
  return (wanted) => {
    let name = wanted;
    for (let number = 2; takenKeys.has(keyOf(name)); number++) name = `${wanted} (${number})`;
    takenKeys.add(keyOf(name));
    return name;
  };
}

/** Null for a file of another kind, such as a list of the class. */
function readSubmission(entry: FolderEntry): Submission | null {
  const solutions: Solution[] = [];
  const problems: SubmissionProblem[] = [];
  const catchProblem = <Result>(action: () => Result): Result | null => {
    try {
      return action();
    } catch (error) {
      const isStudentsFault = error instanceof UnusableFileError;
      const { message, code } = error as NodeJS.ErrnoException;
      const isExplained = isStudentsFault || error instanceof OtherVersionError;
      problems.push({ message: isExplained ? message : `It can’t be read: ${code ?? message}.`, isStudentsFault });
      return null;
    }
  };
  const stats = catchProblem(() => lstatSync(entry.path));
  if (stats?.isFile() && !isCode(entry) && !isExercise(entry)) return null;
  const isFolder = stats?.isDirectory() === true;
  const files = isFolder ? catchProblem(() => candidateFilesIn(entry)) : [entry];
  for (const file of files ?? []) catchProblem(() => solutions.push(readSolution(file)));
  const name = isFolder ? entry.name : entry.name.replace(/\.(ts|js|json)$/, '');
  return { name, solutions, problem: problems[0] ?? null };
}

function candidateFilesIn(folder: FolderEntry): readonly FolderEntry[] {
  const files = entriesOf(folder.path);
  const fileNamed = (name: string) => files.find((file) => file.name === name);
  const standardFiles = ['raft', 'crdt'].flatMap((name) => fileNamed(`${name}.ts`) ?? fileNamed(`${name}.js`) ?? []);
  const projectFiles = standardFiles.length > 0 ? standardFiles : files.filter(isCode).slice(0, 1);
  return [...projectFiles, ...files.filter(isExercise).slice(0, MAX_EXERCISE_FILES)];
}

function readSolution(file: FolderEntry): Solution {
  const text = readTextSafely(file);
  if (isCode(file)) return { task: projectOf(file.name, text), code: { [file.name]: text } };
  const saved = v.safeParse(v.pipe(v.string(), v.parseJson()), text).output;
  if (v.is(anyFormatSchema, saved) && saved.format !== LAB_CODE_FORMAT)
    throw new OtherVersionError(
      `${file.name} was saved by another version of Netsplit. Ask the student to save it again.`,
    );
  if (!v.is(savedExerciseSchema, saved))
    throw new UnusableFileError(`${file.name} isn’t a file that ‘Save it to hand in’ has made.`);
  return { task: saved.lab, code: saved.code };
}

function readTextSafely({ name, path }: FolderEntry): string {
  const stats = lstatSync(path);
  // A link could lead to a classmate's solution or to the teacher's own files, and a pipe never ends.
  if (stats.isSymbolicLink()) throw new UnusableFileError(`${name} is a link. Only real files are graded.`);
  if (!stats.isFile()) throw new UnusableFileError(`${name} isn’t a file.`);
  if (stats.size > MAX_FILE_KB * 1024) throw new UnusableFileError(`${name} is larger than ${MAX_FILE_KB} KB.`);
  return readFileSync(path, 'utf8');
}
