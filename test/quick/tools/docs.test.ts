import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { REPOSITORY, repositoryFiles } from '../../support/repository.ts';

const FILES = repositoryFiles();
const DOCUMENTS = FILES.filter((file) => file.endsWith('.md'));

const textOf = (file: string) => readFileSync(join(REPOSITORY, file), 'utf8');

/** As GitHub makes them from the headings. */
function anchorsOf(file: string): string[] {
  const headings = [...textOf(file).matchAll(/^#+ (.*)/gm)].map(([, heading]) => heading!.toLowerCase());
  return headings.map((heading) => heading.replace(/[^\p{L}\p{N} _-]/gu, '').replaceAll(' ', '-'));
}

function leadsSomewhere(document: string, link: string): boolean {
  const [path = '', anchor] = link.split('#');
  const target = path === '' ? document : posix.join(posix.dirname(document), path);
  return existsSync(join(REPOSITORY, target)) && (anchor === undefined || anchorsOf(target).includes(anchor));
}

test('every link in the docs leads to a file, and to a heading if it names one', () => {
  const broken = DOCUMENTS.flatMap((document) =>
    [...textOf(document).matchAll(/\]\((?!https?:)([^)\s]+)\)/g)]
      .filter(([, link]) => !leadsSomewhere(document, link!))
      .map(([, link]) => `${document}: ${link}`),
  );
  expect(broken).toEqual([]);
});

/** A path of a source file or of a folder, such as `stage/class-groups.ts` or `views/stage/`. */
const PATH = /(?<=^|[\s`(])(?:[a-z][\w-]*\/)+(?:[\w.-]+\.(?:ts|js|svelte|md)\b|(?=[\s`]))/gm;

/** Those of a build, of a test run, of a server's data, or of an example that the reader makes. */
const NOT_IN_THE_REPOSITORY = /(^|\/)(dist|data|test-results|toss-for-it)\//;

test('every path that a README names is in the repository', () => {
  const forDevelopers = DOCUMENTS.filter((file) => /\/README\.md$|^CONTRIBUTING|architecture/.test(file));
  const isThere = (path: string) => FILES.some((file) => `/${file}`.includes(`/${path}`));
  const stale = forDevelopers.flatMap((document) =>
    [...textOf(document).matchAll(PATH)]
      .filter(([path]) => !isThere(path) && !NOT_IN_THE_REPOSITORY.test(path))
      .map(([path]) => `${document}: ${path}`),
  );
  expect(stale).toEqual([]);
});

/** A line of a walk through the code: a name such as `Outbox.send`, and its file. */
const STOP = /^ {4}([\w.]+) +((?:client|signaling|src)\/\S+\.\w+) /gm;

test('each name on the architecture’s walks through the code is declared in its file', () => {
  const stops = [...textOf('docs/architecture.md').matchAll(STOP)];
  const isDeclared = (name: string, file: string) =>
    file.endsWith(`/${name}.svelte`) ||
    new RegExp(`(\\b(class|interface|type|function|const) |^  (async |readonly )*#?)${name}\\b`, 'm').test(
      textOf(file),
    );
  const stale = stops.filter(([, names, file]) => !names!.split('.').every((name) => isDeclared(name, file!)));
  expect(stops.length).toBeGreaterThan(0);
  expect(stale.map(([stop]) => stop.trim())).toEqual([]);
});

/** An invariant's number, such as RAFT-2. Encodings and hashes only look like one. */
const NUMBER = /\b(?!UTF|CRC|SHA)[A-Z]{3,}(?:-PROJECT)?-\d+\b/g;

test('every number that is cited belongs to an invariant in a list', () => {
  const text = FILES.filter((file) => /\.(md|ts|svelte|txt)$/.test(file))
    .map(textOf)
    .join('\n');
  const listed = new Set(text.match(new RegExp(`(?<=^( \\* )?- (\\*\\*)?)${NUMBER.source}`, 'gm')));
  expect([...new Set(text.match(NUMBER))].filter((number) => !listed.has(number))).toEqual([]);
});
