import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { RefusalCode } from '../wire/refusals.ts';
import { canonicalRules, type LinkRule, MAX_RULES, partition, sayingSomething } from '../network/link-rule.ts';
import { MAX_DOCUMENT_CHARACTERS, type NetworkChange, type NetworkDocument } from './document.ts';
import type { NodeCondition } from '../network/node-condition.ts';
import { chosen, type RoomChoices } from './choices.ts';
import { mayPull, type Pull } from './pulls.ts';
import { titleOfChange } from './titles.ts';

/** The same object if nothing changed. */
export type Changed =
  | { readonly ok: true; readonly document: NetworkDocument }
  | {
      readonly ok: false;
      readonly code: Extract<RefusalCode, 'unknown-node' | 'changed-meanwhile' | 'too-many-rules'>;
      readonly message: string;
    };

type Laid = Pick<NetworkDocument, 'rules' | 'conditions' | 'choices'>;

/**
 * @param nodes the nodes with a seat in the room, and their names
 * @param at true milliseconds since 1970
 */
export function applyChange(
  before: NetworkDocument,
  change: NetworkChange,
  nodes: ReadonlyMap<NodeId, string>,
  at: Milliseconds,
): Changed {
  const stranger = idsNamedBy(change).find((id) => !nodes.has(id));
  if (stranger !== undefined)
    return no('unknown-node', `No node ${stranger} is in this room now. Nothing was changed.`);
  if (change.do === 'restore' && change.editedIn !== before.editedIn)
    return no('changed-meanwhile', 'The network has changed since. Nothing was undone.');

  if (change.do === 'choose' && change.choices.lesson) {
    const { turn } = change.choices.lesson;
    const next = (before.choices.lesson?.turn ?? 0) + 1;
    if (change.since === undefined ? turn !== next : turn < next)
      return no('changed-meanwhile', 'The lesson has moved on since. Nothing was changed.');
  }

  const laid = tidy(resultOf(before, change), nodes);
  if (laid.rules.length > MAX_RULES)
    return no(
      'too-many-rules',
      `A room takes ${MAX_RULES} rules, and this would make ${laid.rules.length}. Nothing was changed.`,
    );
  const written = JSON.stringify([laid.rules, laid.conditions, laid.choices]);
  if (written.length > MAX_DOCUMENT_CHARACTERS)
    return no('too-many-rules', 'These rules have more fields than a room can hold. Nothing was changed.');
  const isSame = written === JSON.stringify([before.rules, before.conditions, before.choices]);
  // Only tabs know which links their students have cut, so healing always makes a new version.
  const isHealing = change.do === 'heal';
  if (isSame && !isHealing) return { ok: true, document: before };

  const title = titleOfChange(change, before, (id) => nodes.get(id) ?? id);
  const isOfLesson = change.do === 'choose' && Object.keys(change.choices).join() === 'lesson';
  const since = change.do === 'choose' ? (change.since ?? 0) : 0;
  const version = Math.max(before.version, since) + 1;
  const editedIn = isOfLesson || isSame ? before.editedIn : version;
  const pulls = isHealing || !mayPull(laid.choices) ? [] : before.pulls;
  const heals = before.heals + (isHealing ? 1 : 0);
  return { ok: true, document: { version, ...laid, pulls, heals, editedIn, title, at } };
}

/** The next version, with other plugs out. It isn't the teacher's change, so they can still undo their last one. */
export function withPulls(before: NetworkDocument, pulls: Pull[], title: string, at: Milliseconds): NetworkDocument {
  return { ...before, version: before.version + 1, pulls, title, at };
}

function no(code: Extract<Changed, { ok: false }>['code'], message: string): Changed {
  return { ok: false, code, message };
}

/** Older rules may name nodes that have left: that's not the teacher's mistake. */
function idsNamedBy(change: NetworkChange): readonly NodeId[] {
  switch (change.do) {
    case 'links':
      return change.rules.flatMap(({ from, to }) => [from, to]);
    case 'partition':
      return change.groups.flat();
    case 'node':
      return [change.condition.id];
    case 'choose':
      return change.choices.election ? [change.choices.election.by.id] : [];
    case 'refound':
      return [change.by.id];
    case 'heal':
    case 'restore':
      return [];
  }
}

function resultOf(before: NetworkDocument, change: NetworkChange): Laid {
  const { rules, conditions, choices } = before;
  switch (change.do) {
    case 'links': {
      const said = new Set(change.rules.map(directionOf));
      const others = rules.filter((rule) => !said.has(directionOf(rule)));
      return { rules: [...others, ...change.rules], conditions, choices };
    }
    case 'partition': {
      const named = new Set(change.groups.flat());
      const opened = rules.map((rule) =>
        named.has(rule.from) && named.has(rule.to) ? { ...rule, cut: false, blackhole: false } : rule,
      );
      const parted = [...opened, ...partition(change.groups, change.style)];
      return { rules: parted, conditions, choices };
    }
    case 'heal':
      return { rules: [], conditions, choices };
    case 'node':
      return { rules, conditions: [...conditions, change.condition], choices };
    case 'choose':
      return { rules, conditions, choices: chosen(choices, change.choices) };
    case 'refound': {
      const { turn, by } = change;
      const election = { algorithm: 'raft', turn, by } as const;
      return { rules, conditions, choices: chosen(choices, { election }) };
    }
    case 'restore':
      return {
        rules: change.rules,
        conditions: change.conditions,
        choices: choicesAgain(choices, change.choices),
      };
  }
}

/** Nodes follow the newest election they know, and neither the lesson nor a wiped board goes back. */
const choicesAgain = ({ election, lesson, boardEdition }: RoomChoices, before: RoomChoices) => ({
  ...before,
  election,
  lesson,
  boardEdition,
});

const directionOf = ({ from, to }: LinkRule) => `${from}${to}`;

/** In canonical form, without nodes that have left. */
function tidy({ rules, conditions, choices }: Laid, nodes: ReadonlyMap<NodeId, string>): Laid {
  return {
    rules: [...canonicalRules(rules.filter(({ from, to }) => nodes.has(from) && nodes.has(to)))],
    conditions: canonicalConditions(conditions.filter(({ id }) => nodes.has(id))),
    choices,
  };
}

/** One condition per node, sorted by id. Later fields replace earlier ones. */
function canonicalConditions(conditions: readonly NodeCondition[]): NodeCondition[] {
  const byId = new Map<NodeId, NodeCondition>();
  for (const condition of conditions) byId.set(condition.id, { ...byId.get(condition.id), ...condition });
  return [...byId.values()]
    .map((condition) => sayingSomething(condition))
    .filter((condition) => Object.keys(condition).length > 1)
    .sort((a, b) => (a.id < b.id ? -1 : 1));
}
