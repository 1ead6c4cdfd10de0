import type { LinkRule, LinkFaults } from '../../node/network/link-rule.ts';
import type { Diagram } from '../../room/activity/diagram.ts';
import type { AnyLabTypes, Group, LabTypes, Past, PlayerView, Report, ScriptStep, Story } from './lab.ts';
import { counted } from './wording.ts';

/**
 * What the `lab.ts` files of all labs on the shared board have in common. In such a lab, the first node sets up the
 * board (the opening), everybody writes while links are faulty, and the boards merge. This file reads the fields that
 * `boardReports` in `board-round.ts` describes.
 */

type Writers = Group<AnyLabTypes>;

/** Whether every node has the opening edits. Only the first node reports that. */
export const hasBegun = (group: Writers): boolean => group[0].reported['hasBegun'] === true;
const isDone = ({ reported }: PlayerView<AnyLabTypes>) => reported['isDone'] === true;
const areDone = (group: Writers) => group.every(isDone);

/** Nobody writes any more, and everybody has the same edits. */
export const haveMerged = (group: Writers): boolean =>
  areDone(group) && group.every(({ reported }) => reported['fingerprint'] === group[0].reported['fingerprint']);

/** The faults of the link from one node to another, by their indices in a group of this size. Null for none. */
export type Faults = (from: number, to: number, size: number) => LinkFaults | null;

/** On which side of a split the node with this index is. If the size is odd, side 0 is the larger one. */
export const sideOf = (place: number, size: number): 0 | 1 => (2 * place < size ? 0 : 1);

export const ALL_APART: Faults = () => ({ blackhole: true });
export const TWO_SIDES: Faults = (from, to, size) =>
  sideOf(from, size) === sideOf(to, size) ? null : { blackhole: true };

export const linksWith = (group: Writers, faults: Faults): LinkRule[] =>
  group.flatMap((from) =>
    group.flatMap((to) => {
      const rule = from === to ? null : faults(from.place, to.place, from.group.length);
      return rule ? { from: from.id, to: to.id, ...rule } : [];
    }),
  );

/** The faults begin when everybody has the opening, and end when everybody has written. */
export const whileWriting = (group: Writers, faults: Faults): LinkRule[] =>
  hasBegun(group) && !areDone(group) ? linksWith(group, faults) : [];

/**
 * The steps of a lab on the board.
 * @param howFar the progress of the writing step. By default, it's the share of the nodes that are done
 */
export const boardScript = <T extends LabTypes>(
  writingLabel: string,
  mergingLabel: string,
  howFar = (group: Group<T>) => group.filter(isDone).length / group.length,
): ScriptStep<T>[] => [
  { label: 'You all open the board', until: hasBegun },
  { label: writingLabel, until: areDone, howFar },
  { label: mergingLabel, until: haveMerged },
];

/** Two concurrent edits that conflict, and how a lab tells of them. */
export interface Collision<T extends LabTypes> extends Pick<Story<T>, 'shows'> {
  /** Two nodes whose edits collided. */
  readonly writers: readonly [PlayerView<T>, PlayerView<T>];
  /** Whether a report shows that its node has made its conflicting edit. */
  readonly hasWritten: (report: Report<T>) => boolean;
  /** A sentence for the earlier edit, one for the later edit, and one for the merge. It gets the writers' names. */
  readonly sentences: (first: string, second: string) => readonly [string, string, string];
  /**
   * The picture of the cause. It gets the earlier writer first. Its moments are 0 and 1 for the edits, and 2 for the
   * merge.
   */
  readonly diagramOf: (first: PlayerView<T>, second: PlayerView<T>) => Diagram;
}

/** The story of every merge: one writes, another writes without having seen that, and their boards meet. */
export function collisionStory<T extends LabTypes>(
  { reports, nameOf }: Past<T>,
  { writers, hasWritten, sentences, diagramOf, ...picture }: Collision<T>,
): Story<T> | string {
  const [first, second] = writers
    .flatMap(({ id }) => reports.find((report) => report.id === id && hasWritten(report)) ?? [])
    .sort((a, b) => a.at - b.at);
  if (!first || !second) return 'This page has missed how the round began. Play it again.';
  const laterReports = reports.filter(({ id, at }) => id === second.id && at >= second.at);
  const fingerprintOf = ({ reported }: Report<AnyLabTypes>): unknown => reported['fingerprint'];
  const merged = laterReports.find((report) => fingerprintOf(report) === fingerprintOf(laterReports.at(-1)!))!;
  const [firstText, secondText, mergeText] = sentences(nameOf(first.id), nameOf(second.id));
  const [earlierWriter, laterWriter] = writers[0].id === first.id ? writers : [writers[1], writers[0]];
  return {
    ...picture,
    diagram: diagramOf(earlierWriter, laterWriter),
    who: [first.id, second.id],
    messages: [],
    moments: [
      [first.id, first.at, firstText],
      [second.id, second.at, secondText],
      [merged.id, merged.at, mergeText],
    ],
  };
}

export const timesText = (count: number): string =>
  count === 0 ? 'not at all' : count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`;

/** ‘1 edit’, or ‘2 edits’. Labs, and code that students have saved, import it from here by this name. */
export const countText = counted;
