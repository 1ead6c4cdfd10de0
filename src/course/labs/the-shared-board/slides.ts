import { afterMerge, box, boxes, pill, struckOut, whileCutOff } from '../../../lesson/lab-kit/board-pictures.ts';
import type { Concept, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { ideaSlide } from '../../../lesson/lab-kit/telling.ts';
import type { Panel, Slide, Thing, Tone } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import type { Addition, SharingFacts } from './facts.ts';
import type { LabTypes } from './sharing.ts';

const listOf = ({ id }: Addition, snack: Thing, note: Words) => box(say`${who(id)}’s list`, [snack], note);

export function tell({ board: { lww, siblings, crdt }, example }: SharingFacts): Slide[] {
  if (!example || !lww || siblings || crdt) return [];
  const { lost, kept } = example;
  const [blue, pink] = [pill(lost.snack, 'blue'), pill(kept.snack, 'pink')];
  const apart = whileCutOff([listOf(lost, blue, say`older`), listOf(kept, pink, say`newest`)]);
  const newest = afterMerge([box(say`Only ${who(kept.id)}’s list is kept`, [pink])], {
    says: say`${who(lost.id)}’s snack is lost`,
    tone: 'bad',
  });
  const versions: Panel = {
    title: say`After the merge`,
    picture: boxes([box(say`One version`, [blue]), box(say`Another version`, [pink])]),
    verdict: { says: say`Nothing lost, but no single list` },
  };
  const editOf = ({ id, snack }: Addition, tone: Tone) => box(say`${who(id)}’s edit: add`, [pill(snack, tone)]);
  const edits = afterMerge([box(say`One list with every edit`, [blue, pink])], {
    says: say`Both snacks are kept`,
    tone: 'good',
  });
  const allRules: Panel = {
    title: say`Two snacks, three ways to merge`,
    picture: boxes([
      box(say`Newest list`, [struckOut(blue), pink]),
      box(say`All versions`, [blue, pink], say`each in its own version`),
      box(say`Edit by edit`, [blue, pink], say`both in one list`),
    ]),
  };
  return [
    {
      says: say`Keeping the newest version of the list lost ${who(lost.id)}’s ${[lost.snack]}. The other two ways lost no snack.`,
      panels: [allRules],
    },
    {
      says: say`${who(lost.id)} added ${[lost.snack]}, and ${who(kept.id)} added ${[kept.snack]}. Neither knew of the other’s edit: that’s a conflict.`,
      panels: [apart],
    },
    {
      says: say`‘Last write wins’ resolves it by keeping the newest list, which never had ${who(lost.id)}’s ${[lost.snack]}.`,
      panels: [apart, newest],
    },
    {
      says: say`Why not keep all versions? That loses nothing, but whoever reads them has to combine them.`,
      panels: [apart, versions],
    },
    {
      says: say`Or exchange the edits, not the lists. If the result is the same in whatever order they arrive, that’s a ‘CRDT’.`,
      panels: [whileCutOff([editOf(lost, 'blue'), editOf(kept, 'pink')]), edits],
    },
    ideaSlide(concept(), allRules),
  ];
}

export function tellOne(_facts: SharingFacts, { reported: { ownLostCount } }: PlayerView<LabTypes>): Words | null {
  if (ownLostCount === undefined) return null;
  return ownLostCount === 0
    ? say`Last write wins lost no snack or goal of yours.`
    : say`Last write wins lost ${ownLostCount} of your snacks and goals.`;
}

export const concept = (): Concept => ({
  name: 'conflict resolution',
  definition:
    'if copies accept edits while they’re cut off, they need a common rule for merging them, and that rule decides what is lost',
  usedIn: 'Amazon’s Dynamo let each service choose: the newest version, or all versions to combine.',
  linkTitle: 'DeCandia et al., Dynamo: Amazon’s Highly Available Key-value Store, 2007',
  href: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf',
});
