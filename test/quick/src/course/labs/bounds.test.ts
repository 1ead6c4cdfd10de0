import * as v from 'valibot';
import { expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { protocolDefinitionOf } from '#src/lesson/lab-kit/lab-node.ts';
import { nodeIdSchema } from '#src/node/wire/signaling-messages.ts';
import type { Schema } from '../../../../support/attacks/extremes.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';

/** The paths of all parts without a limit. A type of schema that isn't known here counts as one. */
function unboundedIn(schema: Schema, path: string): string[] {
  const unless = (limit: string) => (schema.pipe?.some(({ type }) => type === limit) ? [] : [path]);
  switch (schema.type) {
    case 'boolean':
    case 'literal':
    case 'number':
    case 'picklist':
      return [];
    case 'string':
      return unless('max_length');
    case 'array':
      return [...unless('max_length'), ...unboundedIn(schema.item, `${path}[]`)];
    case 'record':
      return [
        ...unless('max_entries'),
        ...unboundedIn(schema.key as Schema, `${path} (keys)`),
        ...unboundedIn(schema.value, `${path}.*`),
      ];
    case 'object':
      return Object.entries(schema.entries).flatMap(([key, part]) => unboundedIn(part, `${path}.${key}`));
    case 'union':
    case 'variant':
      return schema.options.flatMap((option) => unboundedIn(option, path));
    case 'nullable':
    case 'optional':
      return unboundedIn(schema.wrapped, path);
    default:
      return Object.is(schema, nodeIdSchema) ? [] : [path];
  }
}

const schemaOf = async (name: string) => protocolDefinitionOf(await courseLab(name)).schema;

test.each(TEAM_LABS)('$name: every text, list and record in a message has a limit (LAB-29)', async ({ name }) => {
  expect(unboundedIn((await schemaOf(name)) as unknown as Schema, 'message')).toEqual([]);
});

const writeTo = (line: string) => (text: string) => ({
  writes: [{ line, text, author: 'aaaaaaaaaa', timestamp: 0, seen: {} }],
  seen: {},
});
const itemFor = (price: string) => ({ things: [{ number: 1, price, picture: '' }] });

test.each([
  { name: 'the-vanished-write', type: 'lacks', bodyOf: writeTo('money'), good: '1', bad: 'Zoe' },
  { name: 'the-vanished-write', type: 'lacks', bodyOf: writeTo('captain'), good: 'Zoe', bad: 'Mallory' },
  { name: 'eight-fallacies', type: 'get-answer', bodyOf: itemFor, good: '6 euros', bad: 'free' },
])('$name accepts ‘$good’, but not ‘$bad’ in its place (LAB-29)', async ({ name, type, bodyOf, good, bad }) => {
  const schema = await schemaOf(name);
  const accepts = (text: string) => v.is(schema, { type, round: 1, id: null, body: bodyOf(text) });
  expect([good, bad].filter(accepts)).toEqual([good]);
});
