import type { LinkRule, LinkFaults } from '../../node/network/link-rule.ts';
import type { Diagram } from '../../room/activity/diagram.ts';
import type { AnyLabTypes, PlayerGroup, LabTypes, GroupHistory, PlayerView, Report, ScriptStep, Story } from './lab.ts';
import { counted } from './wording.ts';

/**
 * What the `lab.ts` files of all labs on the shared board, a replicated document, have in common. In such a lab, a
 * group's first node makes the setup edits, which create the board's fields. Then everybody writes while links are
 * faulty, and the boards merge. This file reads the fields that `boardReports` in `board-round.ts` describes.
 */

type AnyGroup = PlayerGroup<AnyLabTypes>;

/** Whether every node has the setup edits. Only the first node reports that. */
export const hasBegun = (group: AnyGroup): boolean => group[0].reported['hasBegun'] === true;
const hasFinishedWriting = ({ reported }: PlayerView<AnyLabTypes>) => reported['isDone'] === true;
const haveAllWritten = (group: AnyGroup) => group.every(hasFinishedWriting);

/** Nobody writes any more, and everybody has the same edits. */
export const haveMerged = (group: AnyGroup): boolean =>
  haveAllWritten(group) &&
  group.every(({ reported }) => reported['editsChecksum'] === group[0].reported['editsChecksum']);

/** The faults of the link from one node to another, by their indices in a group of this size. Null for none. */
export type FaultPattern = (from: number, to: number, size: number) => LinkFaults | null;

/** On which side of a split the node with this index is. If the size is odd, side 0 is the larger one. */
export const sideOf = (indexInGroup: number, size: number): 0 | 1 => (2 * indexInGroup < size ? 0 : 1);

export const ALL_ISOLATED: FaultPattern = () => ({ blackhole: true });
export const SPLIT_IN_TWO: FaultPattern = (from, to, size) =>
  sideOf(from, size) === sideOf(to, size) ? null : { blackhole: true };

export const linkRulesFor = (group: AnyGroup, faults: FaultPattern): LinkRule[] =>
  group.flatMap((from) =>
    group.flatMap((to) => {
      const rule = from === to ? null : faults(from.indexInGroup, to.indexInGroup, from.group.length);
      return rule ? { from: from.id, to: to.id, ...rule } : [];
    }),
  );

/** The faults begin when everybody has the setup edits, and end when everybody has written. */
export const faultsWhileWriting = (group: AnyGroup, faults: FaultPattern): LinkRule[] =>
  hasBegun(group) && !haveAllWritten(group) ? linkRulesFor(group, faults) : [];

/** The steps of a lab on the board. By default, the writing step's `progress` is the share of nodes that are done. */
export const boardScript = <T extends LabTypes>(
  writingLabel: string,
  mergingLabel: string,
  progress = (group: PlayerGroup<T>) => group.filter(hasFinishedWriting).length / group.length,
): ScriptStep<T>[] => [
  { label: 'You all open the board', until: hasBegun },
  { label: writingLabel, until: haveAllWritten, progress },
  { label: mergingLabel, until: haveMerged },
];

/** Two concurrent edits that conflict, and how a lab tells of them. */
export interface Collision<T extends LabTypes> extends Pick<Story<T>, 'stateLabel'> {
  readonly writers: readonly [PlayerView<T>, PlayerView<T>];
  /** Whether a report shows that its node has made its conflicting edit. */
  readonly hasWritten: (report: Report<T>) => boolean;
  /** A sentence for the earlier edit, one for the later edit, and one for the merge. It gets the writers' names. */
  readonly sentences: (first: string, second: string) => readonly [string, string, string];
  /**
   * A diagram that shows why the edits conflict. It gets the earlier writer first. Its parts can appear with one of the
   * three sentences, which it calls moments 0, 1 and 2.
   */
  readonly diagramOf: (first: PlayerView<T>, second: PlayerView<T>) => Diagram;
}

/**
 * Explains a round's result in three moments: one node writes, another writes without having seen that, and their
 * boards merge. Returns a sentence instead if this page lacks their reports.
 */
export function collisionStory<T extends LabTypes>(
  { reports, nameOf }: GroupHistory<T>,
  { writers, hasWritten, sentences, diagramOf, ...storyOptions }: Collision<T>,
): Story<T> | string {
  const [first, second] = writers
    .flatMap(({ id }) => reports.find((report) => report.id === id && hasWritten(report)) ?? [])
    .sort((a, b) => a.at - b.at);
  if (!first || !second) return 'This page has missed how the round began. Play it again.';
  const laterReports = reports.filter(({ id, at }) => id === second.id && at >= second.at);
  const checksumOf = ({ reported }: Report<AnyLabTypes>): unknown => reported['editsChecksum'];
  // The later writer's first report in which it has all the edits that it ends up with.
  const mergeReport = laterReports.find((report) => checksumOf(report) === checksumOf(laterReports.at(-1)!))!;
  const [firstText, secondText, mergeText] = sentences(nameOf(first.id), nameOf(second.id));
  const [earlierWriter, laterWriter] = writers[0].id === first.id ? writers : [writers[1], writers[0]];
  return {
    ...storyOptions,
    diagram: diagramOf(earlierWriter, laterWriter),
    shownNodes: [first.id, second.id],
    messages: [],
    moments: [
      [first.id, first.at, firstText],
      [second.id, second.at, secondText],
      [mergeReport.id, mergeReport.at, mergeText],
    ],
  };
}

export const timesText = (count: number): string =>
  count === 0 ? 'not at all' : count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`;

/** ‘1 edit’, or ‘2 edits’. Labs, and code that students have saved, import it from here by this name. */
export const countText = counted;
