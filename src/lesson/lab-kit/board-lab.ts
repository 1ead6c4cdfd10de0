import type { LinkRule, Rule } from '../../node/network/link-rule.ts';
import type { Diagram } from '../../room/lesson/diagram.ts';
import type { AnyLabTypes, Group, LabTypes, Past, PlayerView, Report, Step, Story } from './lab.ts';
import { counted } from './wording.ts';

/** What the descriptions of all labs on the shared board have in common. It reads the `boardReports` of `board-round.ts`. */

type Writers = Group<AnyLabTypes>;

export const hasBegun = (all: Writers): boolean => all[0].reported['hasBegun'] === true;
const isDone = ({ reported }: PlayerView<AnyLabTypes>) => reported['isDone'] === true;
const areDone = (all: Writers) => all.every(isDone);

/** Nobody writes any more, and everybody has the same edits. */
export const haveMerged = (all: Writers): boolean =>
  areDone(all) && all.every(({ reported }) => reported['has'] === all[0].reported['has']);

/** The faults from one node to another, by their places in a group of this size. Null for none. */
export type Faults = (from: number, to: number, size: number) => Rule | null;

/** On which side of a split a place is. If the size is odd, side 0 is the larger one. */
export const sideOf = (place: number, size: number): 0 | 1 => (2 * place < size ? 0 : 1);

export const ALL_APART: Faults = () => ({ blackhole: true });
export const TWO_SIDES: Faults = (from, to, size) =>
  sideOf(from, size) === sideOf(to, size) ? null : { blackhole: true };

export const linksWith = (all: Writers, faults: Faults): LinkRule[] =>
  all.flatMap((from) =>
    all.flatMap((to) => {
      const rule = from === to ? null : faults(from.place, to.place, from.group.length);
      return rule ? { from: from.id, to: to.id, ...rule } : [];
    }),
  );

/** The faults begin when everybody has the opening, and end when everybody has written. */
export const whileWriting = (all: Writers, faults: Faults): LinkRule[] =>
  hasBegun(all) && !areDone(all) ? linksWith(all, faults) : [];

/**
 * The steps of a lab on the board. `writing` and `merging` are the labels of the second and the third step.
 * @param howFar the progress of the writing step. By default, it's the share of the nodes that are done
 */
export const boardScript = <T extends LabTypes>(
  writing: string,
  merging: string,
  howFar = (all: Group<T>) => all.filter(isDone).length / all.length,
): Step<T>[] => [
  { label: 'You all open the board', until: hasBegun },
  { label: writing, until: areDone, howFar },
  { label: merging, until: haveMerged },
];

export interface Collision<T extends LabTypes> extends Pick<Story<T>, 'shows'> {
  /** Two nodes whose edits collided. */
  readonly writers: readonly [PlayerView<T>, PlayerView<T>];
  /** Whether a report shows that its node has made that edit. */
  readonly hasWritten: (report: Report<T>) => boolean;
  /** A sentence for the earlier edit, one for the later edit, and one for the merge. It gets the writers' names. */
  readonly says: (first: string, second: string) => readonly [string, string, string];
  /** The picture of the cause. It gets the earlier writer first, so its moments are 0, 1, and 2 for the merge. */
  readonly draws: (first: PlayerView<T>, second: PlayerView<T>) => Diagram;
}

/** The story of every merge: one writes, another writes without having seen that, and their boards meet. */
export function collisionStory<T extends LabTypes>(
  { reports, nameOf }: Past<T>,
  { writers, hasWritten, says, draws, ...picture }: Collision<T>,
): Story<T> | string {
  const [first, second] = writers
    .flatMap(({ id }) => reports.find((report) => report.id === id && hasWritten(report)) ?? [])
    .sort((a, b) => a.at - b.at);
  if (!first || !second) return 'This page has missed how the round began. Play it again.';
  const later = reports.filter(({ id, at }) => id === second.id && at >= second.at);
  const markOf = ({ reported }: Report<AnyLabTypes>): unknown => reported['has'];
  const merged = later.find((report) => markOf(report) === markOf(later.at(-1)!))!;
  const [wrote, collided, met] = says(nameOf(first.id), nameOf(second.id));
  const [earlier, latter] = writers[0].id === first.id ? writers : [writers[1], writers[0]];
  return {
    ...picture,
    diagram: draws(earlier, latter),
    who: [first.id, second.id],
    messages: [],
    moments: [
      [first.id, first.at, wrote],
      [second.id, second.at, collided],
      [merged.id, merged.at, met],
    ],
  };
}

export const timesText = (count: number): string =>
  count === 0 ? 'not at all' : count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`;

/** Labs, and code that students have saved, import it from here by this name. */
export const countText = counted;
