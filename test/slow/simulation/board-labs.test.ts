import { isDeepStrictEqual } from 'node:util';
import { LoroDoc } from 'loro-crdt';
import { describe, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { compareRound, editsOfTeam } from '#client/views/board/round-board.ts';
import { replayFor } from '#src/protocols/merge/comparison/aligned-replay.ts';
import { splitKey } from '#src/lesson/lab-kit/board-round.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import type { PlayerGroup } from '#src/lesson/lab-kit/players.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import { newestFirst } from '#src/course/labs/mend-the-typo/mending.ts';
import { isCutOff } from '#src/course/labs/the-last-seat/facts.ts';
import type { ComparedPart } from '#src/protocols/merge/comparison/comparison.ts';
import { editIdOf, hasSeenEdit, type Edit } from '#src/protocols/merge/edit.ts';
import { replay } from '#src/protocols/merge/comparison/replay.ts';
import type { MergeCase } from '#src/protocols/merge/comparison/merge-case.ts';
import { WatchedBoards } from '#src/protocols/board/watched.ts';
import { Board } from '#src/protocols/board/board.ts';
import { copyEdits } from '../../support/merge/copy-edits.ts';
import { type RoundConditions, playRound } from '#src/simulator/rounds/lab-round.ts';
import { BARE } from '../../support/merge/bare-libraries.ts';
import { EVERY_ENGINE } from '../../support/merge/every-engine.ts';
import { tries } from '../../support/tries.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';

const goals = await courseLab('count-the-goals');
const typo = await courseLab('mend-the-typo');
const oneStory = await courseLab('one-story');
const seat = await courseLab('the-last-seat');
const playlist = await courseLab('the-playlist');

/** What a lab on the board reports, beside what its picture shows, and what theory or the bare libraries say. */

/** In ‘One story’, two students type the same words at once. The whole text keeps one edit with 41, and none with 60. */
const PINNED_SEEDS = [41, 60];
const SEEDS = [...new Set([...Array.from({ length: tries(5, 60) }, (_, nth) => nth + 1), ...PINNED_SEEDS])];

/** Returns the round of each team. */
function play(lab: TeamLab, variant: object, seed: number, conditions: Partial<RoundConditions> = {}) {
  const settings = { ...defaultSettings(lab), ...variant };
  const focus = lab.uses!.board!.focus(settings);
  const boards = new WatchedBoards();
  const starts = vi.spyOn(Board.prototype, 'start');
  const { groups, stuckStep } = playRound(lab, settings, seed, {
    nodes: 4 + (seed % 5),
    reportLossShare: 0,
    isBrief: true,
    ...conditions,
    onEvent: (event) => void (event.type === 'annotation' && boards.add(event)),
  });
  expect(stuckStep).toBeNull();
  const nodeBoards = [...starts.mock.contexts] as Board[];
  starts.mockRestore();
  for (const board of nodeBoards) board.telemetry.recordSeenEdits();
  copyEdits(nodeBoards, boards);
  return groups.map((all) => {
    const known = editsOfTeam(boards, all[0].group, Infinity);
    const opener = all[0].id;
    const merged = focus.comparedEngines.map(({ engine }) => {
      const played = replayFor(EVERY_ENGINE[engine], engine);
      for (const edit of known) played.add(edit);
      return played.read();
    });
    const order = replay(EVERY_ENGINE.crdt, known).read().engine;
    const { fields } = compareRound({ edits: known, opener, focus }, merged, order, { shouldFold: false });
    const { tag } = splitKey(known.findLast(({ author }) => author.node === opener)!.action.key);
    const own = known.filter(({ action }) => action.key.endsWith(tag));
    const [opening, edits] = [own.slice(0, focus.setupEditCount), own.slice(focus.setupEditCount)];
    const picture = fields[0]!.results.map(({ versions, total, verdict }) => {
      const parts = versions[0] as ComparedPart[];
      const textsOf = (isLost: boolean) =>
        parts.flatMap(({ mark, text }) => ((mark === 'lost') === isLost ? text : []));
      return { total, verdict, shown: textsOf(false), lost: textsOf(true) };
    });
    return { all, reported: all[0].reported, fields, picture, opening, edits, mergeCase: mergeCaseOf(opening, edits) };
  });
}

/** For a round in which everybody was cut off. */
function mergeCaseOf(opening: readonly Edit[], edits: readonly Edit[]): MergeCase {
  const authors = [...new Set(edits.map(({ author }) => author.node))].sort();
  const editsOf = (node: string) => edits.filter(({ author }) => author.node === node).map(({ action }) => action);
  return {
    before: opening.map(({ action }) => action),
    apart: Object.fromEntries(authors.map((id) => [id, editsOf(id)])),
  };
}

/** Last write wins without any engine: the latest write stays, with the latest one that its author had, and so on. */
function survivors(writes: readonly Edit[]): Edit[] {
  const [latest, ...earlier] = writes.toSorted(
    (a, b) => b.wallClockMs - a.wallClockMs || (a.author.node < b.author.node ? 1 : -1),
  );
  return latest ? [latest, ...survivors(earlier.filter((write) => hasSeenEdit(latest.seen, write)))] : [];
}

/** An overwritten write isn't lost if one that stays typed the same at the same place of the same text. */
function lostWrites(writes: readonly Edit[], all: readonly Edit[]): Edit[] {
  const kept = survivors(writes);
  const pastOf = (write: Edit) =>
    all.filter((other) => other !== write && hasSeenEdit(write.seen, other)).map(editIdOf);
  const isSame = (a: Edit, b: Edit) => isDeepStrictEqual([a.action, pastOf(a)], [b.action, pastOf(b)]);
  return writes.filter((write) => !kept.some((survivor) => isSame(survivor, write)));
}

const lettersOf = (edits: readonly Edit[]) =>
  sumOf(edits.map(({ action }) => ('text' in action ? action.text.length : 0)));
const timesIn = (list: unknown, item: string) => (list as string[]).filter((each) => each === item).length;

describe.each(SEEDS)('with seed %i', (seed) => {
  test('count-the-goals: one number has the taps of one chain of writes, and the entries have all 30', () => {
    const { reported, picture, edits, mergeCase } = play(goals, {}, seed)[0]!;
    const chain = survivors(edits).length;
    expect(reported).toMatchObject({ tapCount: 30, lwwScore: chain, crdtScore: BARE.yjs(mergeCase, 'counter') });
    expect(picture).toMatchObject([
      { total: chain, verdict: 'lost' },
      { total: 30, verdict: 'kept' },
    ]);
  });

  test('one-story: a story keeps one chain of writes for each value', () => {
    const { all, reported, picture, edits } = play(oneStory, { writeS: 60 }, seed, { isBrief: false })[0]!;
    const lostOf = (writes: readonly Edit[]) => lettersOf(lostWrites(writes, edits));
    const paragraphOf = ({ author }: Edit) => all[0].group.indexOf(author.node) >> 1;
    const paragraphs = [...new Set(edits.map(paragraphOf))].map((nth) =>
      edits.filter((edit) => paragraphOf(edit) === nth),
    );
    const lost = [lostOf(edits), sumOf(paragraphs.map(lostOf)), 0];
    const { text, paragraph, letter } = reported['losses'];
    expect([reported['letterCount'], text.lostLetterCount, paragraph.lostLetterCount, letter.lostLetterCount]).toEqual([
      lettersOf(edits),
      ...lost,
    ]);
    expect(picture.map((row) => row.lost.join('').length)).toEqual(lost);
    expect(sumOf(all.map((each) => each.reported['ownLostInLww']))).toBe(lost[0]);
  });

  test('mend-the-typo: every library keeps an l from each who mended the typo', () => {
    const { all, reported, picture, mergeCase } = play(typo, {}, seed)[0]!;
    const word = `Hel${'l'.repeat(all.length)}o`;
    expect(Object.values(BARE).map((bare) => bare(mergeCase, 'text'))).toEqual([word, word, word]);
    expect([reported['crdtText'], reported['lwwText']]).toEqual([word, 'Hello']);
    expect(picture.map(({ shown }) => shown.join(''))).toEqual([word, 'Hello']);
  });

  test('mend-the-typo: a node without Automerge knows its order for a list, even if somebody stopped after one word', () => {
    const actions = [{ do: 'leave', place: -1 }] as const;
    const { all, reported, picture, opening, edits, mergeCase } = play(typo, { task: 'add to a list' }, seed, {
      actions,
    })[0]!;
    expect(newestFirst([...opening, ...edits])).toEqual(BARE.automerge(mergeCase, 'list'));
    expect(picture).toMatchObject([
      { shown: BARE.automerge(mergeCase, 'list'), verdict: 'interleaved' },
      { verdict: 'kept' },
    ]);
    expect(reported).toMatchObject({ tornInAutomerge: reported['pairCount'], tornInFugue: 0 });
    expect(reported['pairCount']).toBeGreaterThanOrEqual(all.length);
    const uneven = edits.toSpliced(-1);
    expect(newestFirst([...opening, ...uneven])).toEqual(BARE.automerge(mergeCaseOf(opening, uneven), 'list'));
  });

  test('the-playlist: the song plays once for each move in Yjs, and once in Loro', () => {
    const { all, reported, picture, mergeCase } = play(playlist, {}, seed)[0]!;
    const bare = [BARE.yjs, BARE.loro].map((library) => timesIn(library(mergeCase, 'list'), 'Waterloo'));
    expect(bare).toEqual([all.length, 1]);
    expect([reported['yjsCopies'], reported['movableCopies']]).toEqual(bare);
    expect(picture.map(({ shown }) => timesIn(shown, 'Waterloo'))).toEqual(bare);
  });

  test('the-last-seat: each booking takes a seat in every library, Raft sells one, and only those who were cut off wait', () => {
    const { all, reported, picture, mergeCase } = play(seat, {}, seed)[0]!;
    expect(reported['bookingCount']).toBeGreaterThanOrEqual(2);
    const left = 1 - reported['bookingCount'];
    expect(Object.values(BARE).map((bare) => bare(mergeCase, 'counter'))).toEqual([left, left, left]);
    expect([reported['seatsLeft'], ...picture.map(({ total }) => total)]).toEqual([left, left, 0]);
    expect(new Set(all.map((each) => each.reported['owner'])).size).toBe(1);
    const waited = all.filter((each) => each.reported['raftWaitMs'] > 4_000);
    expect(waited).toEqual(all.filter(({ indexInGroup }) => isCutOff(indexInGroup, all.length)));
  });
});

test('folders make a cycle as in bare Yjs, where the tree of bare Loro drops one move', () => {
  const { reported, fields } = play(playlist, { moved: 'folders' }, 1)[0]!;
  const [one, other] = [new Y.Doc(), new Y.Doc()];
  one.getMap().set('Photos', 'Trips');
  other.getMap().set('Trips', 'Photos');
  Y.applyUpdate(one, Y.encodeStateAsUpdate(other));
  expect(reported['parents']).toEqual(one.getMap().toJSON());
  expect(fields.map(({ key }) => key).sort()).toEqual(['Photos is in', 'Trips is in']);

  const doc = new LoroDoc();
  const [photos, trips] = [doc.getTree('home').createNode().id, doc.getTree('home').createNode().id];
  const fork = doc.fork();
  doc.getTree('home').move(photos, trips);
  fork.getTree('home').move(trips, photos);
  doc.import(fork.export({ mode: 'update' }));
  expect(
    doc
      .getTree('home')
      .roots()
      .map((root) => root.children()?.length),
  ).toEqual([1]);
});

test.each([
  ['in teams', { nodes: 16, inTeams: true }],
  ['after an earlier round on the same board', { nodes: 8, hasPlayedBefore: true }],
])('%s, a round only counts and shows its own edits', (_, conditions) => {
  for (const seed of SEEDS)
    for (const { reported, fields, picture } of play(typo, {}, seed, conditions)) {
      expect(fields).toHaveLength(1);
      expect([reported['crdtText'], picture[0]!.shown.join('')]).toEqual(Array(2).fill(`Hel${'l'.repeat(8)}o`));
    }
});

test('Raft doesn’t sell the seat again if its owner’s node is down while others still ask', () => {
  const ownerIn = (all: PlayerGroup<AnyLabTypes>) => all.find(({ id, reported }) => reported['owner'] === id);
  const crashing: TeamLab = {
    ...seat,
    steps: () => [
      { label: 'Somebody gets the seat', until: (all) => ownerIn(all) !== undefined },
      {
        label: 'Its node crashes',
        onStart: (room, all) => room.crash(ownerIn(all)!.id, 8_000, { keepDisk: true }),
        until: () => true,
      },
      ...seat.steps(defaultSettings(seat)),
    ],
  };
  const { all } = play(crashing, {}, 4)[0]!;
  expect(new Set(all.map(({ reported }) => reported['owner'])).size).toBe(1);
});
