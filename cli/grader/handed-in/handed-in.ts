import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { basename, sep } from 'node:path';
import * as v from 'valibot';
import { LABS } from '#src/course/contents.ts';
import { LAB_CODE_FORMAT } from '#client/sandbox/own-code.ts';
import type { ProtocolCode } from '#client/sandbox/protocol-code.ts';
import { plainText } from '../report/plain-text.ts';
import { projectOf } from './project-of.ts';

/** Reads the folder with everybody's work. Students choose the names, kinds and sizes of everything in it. */

/** More than thirty times the model solution. */
const MAX_FILE_KB = 256;

/** How many files of one student's folder are looked at, in search of a saved exercise. */
const MAX_CANDIDATES = 20;

/** These files come with any project, and are nobody's work. */
const TOOL_FILES = ['package.json', 'package-lock.json', 'tsconfig.json'];

/** The code for one task. */
export interface Work {
  /** A project, or the name of a lab. Null for code that could be meant for either project. */
  readonly task: string | null;
  readonly code: ProtocolCode;
}

export interface Submission {
  readonly name: string;
  /** A folder can hold work for several tasks. */
  readonly works: readonly Work[];
  /** Why a file couldn't be used. */
  readonly problem: SubmissionProblem | null;
}

export interface SubmissionProblem {
  readonly message: string;
  /** False if this computer may be at fault. In that case the student gets no mark at all. */
  readonly isStudentsFault: boolean;
}

class UnusableFile extends Error {}

/** The student's page and this grader differ, which the student can't help. */
class OtherFormat extends Error {}

/** The page `/write/LAB` saves this. */
const savedSchema = v.strictObject({
  format: v.literal(LAB_CODE_FORMAT),
  lab: v.picklist(LABS.map(({ name }) => name)),
  code: v.record(v.pipe(v.string(), v.regex(/^[\w-]{1,50}\.ts$/)), v.string()),
});

/** Recognises such a file in any format. */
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
 * One for each student, who has either a file or a folder. Names are unique, and safe to print.
 *
 * @param isGraderOutput recognises the grader's own files, which may be in the same folder
 */
export function submissionsIn(folder: string, isGraderOutput: (name: string) => boolean): readonly Submission[] {
  const unique = uniqueNames();
  return entriesOf(Buffer.from(folder)).flatMap((entry) => {
    const submission = isGraderOutput(entry.name) ? null : submissionAt(entry);
    return submission ? { ...submission, name: unique(plainText(submission.name).trim() || 'unnamed') } : [];
  });
}

/** One student's file or folder. */
export function submissionFrom(path: string): Submission {
  const name = basename(path);
  const submission = submissionAt({ name, path: Buffer.from(path) }) ?? { works: [], problem: null };
  return { ...submission, name: plainText(name) };
}

/** Returns a function that numbers repeated names. Many file systems ignore case and how accents are encoded. */
export function uniqueNames(): (name: string) => string {
  const taken = new Set<string>();
  const keyOf = (name: string) => name.normalize().toLowerCase();
  return (wanted) => {
    let name = wanted;
    for (let number = 2; taken.has(keyOf(name)); number++) name = `${wanted} (${number})`;
    taken.add(keyOf(name));
    return name;
  };
}

/** Null for a file of another kind, such as a list of the class. */
function submissionAt(entry: FolderEntry): Submission | null {
  const works: Work[] = [];
  const problems: SubmissionProblem[] = [];
  const attempt = <Result>(act: () => Result): Result | null => {
    try {
      return act();
    } catch (error) {
      const isStudentsFault = error instanceof UnusableFile;
      const { message, code } = error as NodeJS.ErrnoException;
      const isExplained = isStudentsFault || error instanceof OtherFormat;
      problems.push({ message: isExplained ? message : `It can’t be read: ${code ?? message}.`, isStudentsFault });
      return null;
    }
  };
  const stats = attempt(() => lstatSync(entry.path));
  if (stats?.isFile() && !isCode(entry) && !isExercise(entry)) return null;
  const isFolder = stats?.isDirectory() === true;
  const files = isFolder ? attempt(() => candidatesIn(entry)) : [entry];
  for (const file of files ?? []) attempt(() => works.push(workIn(file)));
  const name = isFolder ? entry.name : entry.name.replace(/\.(ts|js|json)$/, '');
  return { name, works, problem: problems[0] ?? null };
}

function candidatesIn(folder: FolderEntry): readonly FolderEntry[] {
  const files = entriesOf(folder.path);
  const named = (name: string) => files.find((file) => file.name === name);
  const usual = ['raft', 'crdt'].flatMap((name) => named(`${name}.ts`) ?? named(`${name}.js`) ?? []);
  const projects = usual.length > 0 ? usual : files.filter(isCode).slice(0, 1);
  return [...projects, ...files.filter(isExercise).slice(0, MAX_CANDIDATES)];
}

function workIn(file: FolderEntry): Work {
  const text = textOf(file);
  if (isCode(file)) return { task: projectOf(file.name, text), code: { [file.name]: text } };
  const saved = v.safeParse(v.pipe(v.string(), v.parseJson()), text).output;
  if (v.is(anyFormatSchema, saved) && saved.format !== LAB_CODE_FORMAT)
    throw new OtherFormat(`${file.name} was saved by another version of Netsplit. Ask the student to save it again.`);
  if (!v.is(savedSchema, saved))
    throw new UnusableFile(`${file.name} isn’t a file that ‘Save it to hand in’ has made.`);
  return { task: saved.lab, code: saved.code };
}

function textOf({ name, path }: FolderEntry): string {
  const stats = lstatSync(path);
  // A link could lead to a classmate's solution or to the teacher's own files, and a pipe never ends.
  if (stats.isSymbolicLink()) throw new UnusableFile(`${name} is a link. Only real files are graded.`);
  if (!stats.isFile()) throw new UnusableFile(`${name} isn’t a file.`);
  if (stats.size > MAX_FILE_KB * 1024) throw new UnusableFile(`${name} is larger than ${MAX_FILE_KB} KB.`);
  return readFileSync(path, 'utf8');
}
