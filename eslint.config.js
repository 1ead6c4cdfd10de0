import compat from 'eslint-plugin-compat';
import svelte from 'eslint-plugin-svelte';
import { defineConfig, globalIgnores } from 'eslint/config';
import ts from 'typescript-eslint';
import { directionsRule } from './test/tools/directions-rule.js';

/**
 * Finds what the compiler misses and a reader would notice. Prettier does the formatting, knip finds unused
 * code, and dependency-cruiser finds cycles. The rules that need types are oxlint's: see `.oxlintrc.json`.
 */

/** Globals that would tie the core to this machine and this moment, and what to use instead. */
const IMPURE = [
  ['Date', 'host.wallClock()'],
  ['performance', 'host.monotonic()'],
  ['setTimeout', 'host.after()'],
  ['setInterval', 'host.after()'],
  ['setImmediate', 'host.after()'],
  ['queueMicrotask', 'host.after()'],
  ['crypto', 'bytes that are passed in'],
  ['fetch', 'host.send()'],
  ['process', 'an option'],
].map(([name, instead]) => ({ name, message: `src/ is pure: use ${instead}.` }));

/** IEEE 754 leaves these to the engine, so a seed would give another run in another browser. */
const INEXACT = ['acos', 'acosh', 'asin', 'asinh', 'atan', 'atan2', 'atanh', 'cbrt', 'cos', 'cosh']
  .concat(['exp', 'expm1', 'hypot', 'log', 'log10', 'log1p', 'log2', 'pow', 'sin', 'sinh', 'tan'])
  .concat(['tanh'])
  .map((property) => ({
    object: 'Math',
    property,
    message: 'engines differ in its last bit: see src/node/network/distribution.ts.',
  }));

const SPREAD_LITERAL = {
  selector: 'ObjectExpression > SpreadElement > :matches(ObjectExpression, TSAsExpression:has(> ObjectExpression))',
  message: 'Write these properties out.',
};

/** JavaScript has no private constructors, so those keep TypeScript's keyword. */
const PRIVATE_KEYWORD = {
  selector: ':matches(PropertyDefinition, MethodDefinition)[accessibility="private"]:not([kind="constructor"])',
  message: 'Make it private with #, which also holds at run time.',
};

/** A later `no-restricted-syntax` replaces an earlier one, so each begins with these. */
const EVERYWHERE = [SPREAD_LITERAL, PRIVATE_KEYWORD];

/** Svelte builds a `then` branch in a promise's callback, so no boundary around the block sees it throw. */
const UNGUARDED_THEN = {
  selector: 'SvelteAwaitThenBlock:not(:has(> SvelteElement[name.name="Boundary"]))',
  message: 'Put a <Boundary> inside this branch, or load the component with <Fetched>.',
};

/** The build rewrites most new CSS for the `browserslist` in package.json. It can't rewrite these. */
const TOO_NEW_CSS = [
  ['[value=/\\dr?lh\\b/]', 'The unit lh needs iOS 16.4: use em.'],
  ['[value=/: subgrid/]', 'subgrid needs Chrome 117: use display: contents.'],
  ['[value=/(float|clear): inline-/]', 'This value needs Chrome 118: use left or right.'],
  [
    '[value=/(?<!background): [^;{]*color-mix\\(/]:not([value=/@supports/])',
    'color-mix() needs iOS 16.2: put it in @supports, unless it only tints a background.',
  ],
].map(([pattern, message]) => ({ selector: `SvelteStyleElement > SvelteText${pattern}`, message }));

/** eslint-plugin-compat overlooks the static methods of the web's classes. */
const TOO_NEW_STATICS = [
  ['AbortSignal', 'any', '17.4'],
  ['Response', 'json', '17'],
  ['URL', 'canParse', '17'],
  ['URL', 'parse', '18'],
].map(([object, property, version]) => ({ object, property, message: `It needs iOS ${version}.` }));

const LOOKBEHIND = { selector: 'Literal[regex.pattern=/\\(\\?<[=!]/]', message: 'A lookbehind needs iOS 16.4.' };

const QUOTED = ':matches(Literal[raw=/^[^\\d]/], TemplateLiteral)';

/** With these, rewording a page would break tests. */
const QUOTED_PAGES = [
  [`CallExpression[callee.property.name="getByText"]`, 'Look for a part, or for the test’s own words: see parts.ts.'],
  ...[
    `CallExpression[callee.property.name="getByRole"] Property[key.name="name"] > ${QUOTED}`,
    `CallExpression[callee.property.name=/^getBy(Label|Title|Placeholder)$/] > ${QUOTED}`,
    `CallExpression[callee.name="press"] > ${QUOTED}`,
  ].map((selector) => [selector, 'A control’s name belongs in test/support/tabs/controls.ts.']),
].map(([selector, message]) => ({ selector, message }));

export default defineConfig(
  // The last one is what students begin with.
  globalIgnores(['**/dist/', '**/dist.*/', '**/.svelte-check/', 'data/', 'client/pages/write/*/download/']),
  {
    files: ['**/*.{ts,js,svelte}'],
    extends: [ts.configs.base, svelte.configs['flat/recommended']],
    plugins: { netsplit: { rules: { 'import-directions': directionsRule } } },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      'netsplit/import-directions': 'error',
      eqeqeq: 'error',
      'no-console': 'error',
      'no-constant-condition': ['error', { checkLoops: 'allExceptWhileTrue' }],
      'no-debugger': 'error',
      'no-else-return': 'error',
      'no-fallthrough': 'error',
      'no-restricted-syntax': ['error', ...EVERYWHERE],
      'no-self-compare': 'error',
      'no-unmodified-loop-condition': 'error',
      'no-useless-return': 'error',
      'no-var': 'error',
      'object-shorthand': 'error',
      // Otherwise half of a sum may be from before an await, and half from after it.
      'require-atomic-updates': 'error',
      'prefer-const': ['error', { destructuring: 'all' }],
      '@typescript-eslint/no-explicit-any': 'error',
      '@typescript-eslint/no-unused-vars': [
        'error',
        { argsIgnorePattern: '^_', varsIgnorePattern: '^_', ignoreRestSiblings: true },
      ],
      '@typescript-eslint/ban-ts-comment': [
        'error',
        {
          'ts-expect-error': { descriptionFormat: '^: reason: ' },
          'ts-ignore': true,
          'ts-nocheck': true,
        },
      ],
      '@typescript-eslint/consistent-type-imports': [
        'error',
        { fixStyle: 'inline-type-imports', disallowTypeAnnotations: false },
      ],
    },
  },
  {
    files: ['**/*.{svelte,svelte.ts}'],
    languageOptions: { parserOptions: { parser: ts.parser } },
    // A runes class keeps plain collections inside and publishes whole snapshots of them.
    rules: { 'svelte/prefer-svelte-reactivity': 'off' },
  },
  {
    files: ['**/*.svelte'],
    rules: { 'svelte/no-at-html-tags': 'error' },
  },
  {
    files: ['client/**/*.svelte'],
    rules: { 'no-restricted-syntax': ['error', ...EVERYWHERE, UNGUARDED_THEN, ...TOO_NEW_CSS] },
  },
  {
    // What runs in a browser uses nothing that one in the `browserslist` lacks. This plugin can't see methods, such as a
    // Set's `union`: `lib` in tsconfig.json keeps those out. It also keeps the web's classes out of src/.
    files: ['{client,signaling/in-page}/**/*.{ts,js,svelte}'],
    extends: [compat.configs['flat/recommended']],
    // The plugin would take our own type `Report` for the browsers' class.
    settings: { lintAllEsApis: true, polyfills: ['Report'] },
    rules: { 'no-restricted-properties': ['error', ...TOO_NEW_STATICS] },
  },
  {
    files: ['src/**/*.ts'],
    rules: { 'no-restricted-syntax': ['error', ...EVERYWHERE, LOOKBEHIND] },
  },
  {
    // A seed must give the same run everywhere, so the core knows neither the time nor the machine.
    files: ['src/**/*.ts', 'test/quick/src/simulator/checkers/histories.ts'],
    rules: {
      'no-restricted-globals': ['error', ...IMPURE],
      'no-restricted-properties': [
        'error',
        { object: 'Math', property: 'random', message: 'src/ is pure: use host.random().' },
        ...INEXACT,
        ...IMPURE.map(({ name, message }) => ({ object: 'globalThis', property: name, message })),
      ],
    },
  },
  {
    files: ['src/course/labs/*/story.ts'],
    rules: {
      'no-restricted-syntax': [
        'error',
        ...EVERYWHERE,
        LOOKBEHIND,
        {
          selector: 'VariableDeclarator[id.name="story"] > ArrowFunctionExpression:not([returnType])',
          message: 'Write its return type: without it, the compiler accepts fields that nobody reads.',
        },
      ],
    },
  },
  {
    files: ['test/**/*.ts'],
    ignores: ['test/support/tabs/parts.ts', 'test/quick/{src,client,signaling,cli,class}/**'],
    rules: { 'no-restricted-syntax': ['error', ...EVERYWHERE, ...QUOTED_PAGES] },
  },
  {
    // They talk to the person who started them.
    files: ['cli/**/*.{ts,js}', 'vite.demo.config.ts', 'test/**/*.{ts,js}'],
    rules: { 'no-console': 'off' },
  },
);
