import * as v from 'valibot';
import { knows, type Edit } from '../../../protocols/merge/edit.ts';
import {
  boardMessages as messages,
  boardReports,
  playOnBoard,
  RoundFields,
  WRITE_WITHIN_MS,
} from '../../../lesson/lab-kit/board-round.ts';
import type { LabHost, LabProtocol, Messages, Player, Reported } from '../../../lesson/lab-kit/lab.ts';
import type { WithBoard } from '../../../lesson/lab-kit/services.ts';

const reports = {
  ...boardReports,
  /** How many edits it has made itself, and how many its board knows. */
  made: v.number(),
  edits: v.number(),
  /** The text in our CRDT, which keeps every edit, and the text where the last write wins. */
  kept: v.string(),
  latest: v.string(),
  /** The top of the list, in our CRDT. */
  top: v.array(v.string()),
  /** How many pairs of words the list has, and how many of them are torn apart: in Automerge, and in our CRDT. */
  pairs: v.number(),
  torn: v.number(),
  tornInFugue: v.number(),
};

export type LabTypes = {
  settings: { task: 'mend a typo' | 'add to a list' };
  /** Null if the student lets it pass. */
  choices: { mend: true | null; word: string | null };
  persisted: { opening: string; isDone: boolean };
  services: WithBoard;
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

export const TYPO = 'Helo';

/** Everybody in a full class has words of their own. */
const PAIRS =
  `red apples, fresh bread, hot tea, blue cheese, dark beer, green beans, sour cream, brown rice, ripe pears,
  black pepper, sweet corn, olive oil, sea salt, wild garlic, dry wine, soft butter, cold soup, oat cakes, plum jam,
  pine nuts, baby leeks, iced buns, goat yoghurt, runny honey`
    .split(/,\s+/)
    .map((pair) => pair.split(' ') as [string, string]);

export const pairOf = (place: number) => PAIRS[place % PAIRS.length]!;

/** Longer than a class can make the word. */
const MAX_REPORTED_LETTERS = 200;

export const mending: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, recovers: true, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, group, persisted } = host;
  const fields = new RoundFields(host);
  const isTypo = host.settings.task === 'mend a typo';
  const textIn = (engine: 'crdt' | 'lww') =>
    (fields.read(engine, 'text', 'greeting') ?? '').slice(0, MAX_REPORTED_LETTERS);

  /** Somebody who can see that the word is right leaves it alone. */
  const mend = (): void => {
    if (textIn('crdt') === TYPO) fields.edit({ do: 'type', key: 'greeting', position: 3, text: 'l' });
  };

  const countPairs = (): void => {
    const list = fields.read('crdt', 'list', 'shopping') ?? [];
    const pairs = PAIRS.filter((pair) => pair.every((word) => list.includes(word)));
    const tornIn = (items: readonly string[]) =>
      pairs.filter(([first, second]) => !items.some((item, at) => item === first && items[at + 1] === second)).length;
    const inAutomerge = fields.read('automerge', 'list', 'shopping') ?? newestFirst(fields.allEdits);
    host.report({ pairs: pairs.length, torn: tornIn(inAutomerge), tornInFugue: tornIn(list), top: list.slice(0, 3) });
  };

  /** Reports what the board has now. */
  const count = (): void => {
    if (isTypo) host.report({ kept: textIn('crdt'), latest: textIn('lww') });
    else countPairs();
    host.report({ made: fields.ownEdits.length, edits: fields.edits.length });
    host.report({ isDone: persisted.isDone ?? false, has: fields.mark });
  };

  const finish = (): void => {
    host.persist({ isDone: true });
    count();
  };

  const until = { withinMs: WRITE_WITHIN_MS, otherwise: () => null };

  /** The last word comes first, so that the pair reads from the top down. */
  const addWords = (): void => {
    const word = pairOf(group.indexOf(self)).toReversed()[fields.ownEdits.length];
    if (word === undefined) return finish();
    const chosen = (item: string | null): void => {
      if (item === null) return finish();
      fields.edit({ do: 'insert', key: 'shopping', position: 0, item });
      count();
      addWords();
    };
    host.choose('word', [word], chosen, until);
  };

  const write = (): void => {
    if (persisted.isDone) return;
    if (!isTypo) return addWords();
    const chosen = (wantsTo: true | null): void => {
      if (wantsTo) mend();
      finish();
    };
    host.choose('mend', [true], chosen, until);
  };

  return playOnBoard(host, {
    open: () =>
      fields.open(
        isTypo
          ? { do: 'type', key: 'greeting', position: 0, text: TYPO }
          : { do: 'insert', key: 'shopping', position: 0, item: 'milk' },
      ),
    begun: () => host.report({ hasBegun: true }),
    write,
    count: fields.ifChanged(count),
  });
}

/**
 * For a node without Automerge, as in the simulator: the order that its algorithm, RGA, gives items that were all added to
 * the top. The highest Lamport time comes first, then the highest author.
 *
 * @param edits in causal order
 */
export function newestFirst(edits: readonly Edit[]): string[] {
  const timed: { readonly edit: Edit; readonly time: number }[] = [];
  for (const edit of edits) {
    const before = timed.filter((earlier) => knows(edit.seen, earlier.edit));
    timed.push({ edit, time: 1 + before.reduce((latest, { time }) => Math.max(latest, time), 0) });
  }
  return timed
    .sort((a, b) => b.time - a.time || (a.edit.author.node < b.edit.author.node ? 1 : -1))
    .flatMap(({ edit: { action } }) => (action.do === 'insert' ? action.item : []));
}
