import { dirname, relative, resolve } from 'node:path';
import { DIRECTIONS } from './directions.js';

const ROOT = resolve(import.meta.dirname, '..', '..');

/**
 * ESLint's rule for `directions.js`. It sees every way to name another module, also for types alone.
 *
 * @type {import('eslint').Rule.RuleModule}
 */
export const directionsRule = {
  meta: { type: 'problem', schema: [], messages: { wrongWay: '{{from}} may not import {{to}}: {{comment}}.' } },
  create(context) {
    const from = fromRoot(context.filename);
    /** @param {import('eslint').Rule.Node & { value?: unknown }} node */
    const check = (node) => {
      const to = targetOf(String(node.value), context.filename);
      const broken = DIRECTIONS.find((direction) => forbids(direction, from, to));
      if (broken) context.report({ node, messageId: 'wrongWay', data: { from, to, comment: broken.comment } });
    };
    const imports = 'ImportDeclaration, ImportExpression, ExportAllDeclaration, ExportNamedDeclaration, TSImportType';
    return { [`:matches(${imports}) > Literal.source`]: check };
  },
};

/**
 * @param {string} specifier
 * @param {string} importer
 * @returns {string} a path from the repository's root, or the name of a package
 */
function targetOf(specifier, importer) {
  if (specifier.startsWith('#')) return fromRoot(resolve(ROOT, specifier.slice(1)));
  return specifier.startsWith('.') ? fromRoot(resolve(dirname(importer), specifier)) : specifier;
}

/** @param {string} path */
function fromRoot(path) {
  return relative(ROOT, path).replaceAll('\\', '/');
}

/**
 * @param {import('./directions.js').Direction} direction
 * @param {string} from
 * @param {string} to
 */
function forbids(direction, from, to) {
  /** @type {(pattern: string | undefined, path: string) => boolean} */
  const matches = (pattern, path) => pattern !== undefined && new RegExp(pattern).test(path);
  const isSpared = matches(direction.fromNot, from) || matches(direction.toNot, to);
  return matches(direction.from, from) && matches(direction.to, to) && !isSpared;
}
