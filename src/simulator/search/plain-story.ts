import type { AnyLabTypes, Group, Past, Report, Story } from '../../lesson/lab-kit/lab.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/** More rows don't fit into a picture, and more messages aren't readable. */
const MAX_ROWS = 5;
const MAX_MESSAGES = 40;

/** The most fields that a sentence names, and the most characters of each value. */
const MAX_FIELDS = 2;
const MAX_LETTERS = 24;

/** A report, with the `fields` that differ from the node's earlier report. */
interface Change {
  readonly id: NodeId;
  readonly at: Milliseconds;
  readonly fields: readonly string[];
  readonly reported: Report<AnyLabTypes>['reported'];
}

/**
 * A generic story, for a protocol that its lab can't explain: what was lost or down, and what nodes reported when it
 * went wrong.
 *
 * @param isWrong whether what the group's nodes have reported so far shows the problem
 * @param says what went wrong, in a sentence
 */
export function plainStory(
  group: Group<AnyLabTypes>,
  { messages, reports, nameOf }: Past<AnyLabTypes>,
  isWrong: (group: Group<AnyLabTypes>) => boolean,
  says: string,
): Story<AnyLabTypes> {
  const known = new Map<NodeId, Report<AnyLabTypes>['reported']>();
  const changes: Change[] = [];
  let end: Change | undefined;
  for (const { id, at, reported } of reports) {
    const before = known.get(id);
    const fields = Object.keys(reported).filter(
      (field) => JSON.stringify(reported[field]) !== JSON.stringify(before?.[field]),
    );
    changes.push({ id, at, fields, reported });
    known.set(id, reported);
    const soFar = group.map((seen) => ({ ...seen, reported: known.get(seen.id) ?? {} }));
    if (!isWrong(soFar as never)) continue;
    end = changes.at(-1);
    break;
  }
  // If no report shows it, the class got stuck.
  const then = end ? 'Here it went wrong.' : 'After that, nothing new was reported.';
  end ??= changes.at(-1) ?? { id: group[0].id, at: messages.at(-1)?.sentAt ?? 0, fields: [], reported: {} };
  const { id, at, fields } = end;
  const other = changes.findLast((one) => one.id !== id && one.fields.some((field) => fields.includes(field)));
  const lost = messages.findLast(({ arrivesAt, sentAt }) => arrivesAt === null && sentAt <= at);
  const down = group.find(({ downAt }) => downAt !== null && downAt <= at);
  // What both have reported matters most.
  const shared = (change: Change) => fields.filter((field) => change.fields.includes(field));
  const textOf = (change: Change) => {
    const some = other ? [...shared(other), ...change.fields] : change.fields;
    return [...new Set(some)]
      .slice(0, MAX_FIELDS)
      .map((field) => `${field}: ${valueText(change.reported[field], nameOf)}`)
      .join(', ');
  };

  const moments: Story<AnyLabTypes>['moments'][number][] = [];
  if (down) moments.push([down.id, down.downAt!, `${nameOf(down.id)} crashed.`]);
  else if (lost)
    moments.push([
      lost.from,
      lost.sentAt,
      `${nameOf(lost.from)}’s message ‘${lost.type}’ to ${nameOf(lost.to)} was lost.`,
    ]);
  if (other) moments.push([other.id, other.at, `${nameOf(other.id)} reported ${textOf(other)}.`]);
  const last = fields.length === 0 ? says : `${nameOf(id)} reported ${textOf(end)}. ${then}`;
  moments.push([id, at, last]);

  const named = [id, other?.id, down?.id, lost?.from, lost?.to].flatMap((one) => one ?? []);
  const who = [...new Set([...named, ...group.map((seen) => seen.id)])].slice(0, MAX_ROWS);
  const shown = messages.filter((one) => who.includes(one.from) && who.includes(one.to) && one.sentAt <= at);
  return {
    who: group.flatMap((seen) => (who.includes(seen.id) ? seen.id : [])),
    messages: shown.slice(-MAX_MESSAGES),
    shows: (_id, reported) => {
      const field = (other ? shared(other)[0] : undefined) ?? fields[0] ?? '';
      return reported[field] === undefined ? null : `${field}: ${valueText(reported[field], nameOf)}`;
    },
    moments,
  };
}

function valueText(value: unknown, nameOf: (id: NodeId) => string): string {
  if (typeof value === 'number') return String(Number(value.toFixed(2)));
  if (typeof value === 'object' && value !== null) {
    const text = `[${Object.values(value)
      .map((item) => valueText(item, nameOf))
      .join(', ')}]`;
    return text.length > MAX_LETTERS ? `${text.slice(0, MAX_LETTERS)}…` : text;
  }
  if (typeof value !== 'string') return String(value);
  const isLong = value.length > MAX_LETTERS;
  return nameOf(value as NodeId) || `‘${isLong ? `${value.slice(0, MAX_LETTERS)}…` : value}’`;
}
