import { describe, expect, test } from 'vitest';
import { CrdtEngine } from '#src/protocols/merge/crdt/crdt-engine.ts';
import { OUR_ENGINES } from '#src/protocols/merge/engines.ts';
import { type BoardAction, MAX_TYPED_LENGTH } from '#src/protocols/merge/edit.ts';
import { MAX_REPLICAS, replicaKeyOf } from '#src/node/replica.ts';
import { replay } from '#src/protocols/merge/comparison/replay.ts';
import {
  OBSERVED_NODE_LIMITS,
  MAX_OFFER_BYTES,
  OFFER_KIND,
  seenAnnotationDetail,
} from '#src/protocols/board/annotations.ts';
import type { WireBatch } from '#src/protocols/gossip/messages.ts';
import { ASK_EVERY_MS, REST_MS } from '#src/protocols/board/reader.ts';
import { addRecordedText } from '#src/protocols/board/recorded.ts';
import { SeenReports } from '#src/protocols/board/seen-reports.ts';
import { FETCHED_WITHIN_MS, WatchedBoards } from '#src/protocols/board/watched.ts';
import type { Annotation } from '#src/node/trace/trace-index.ts';
import { encodeBody } from '#src/node/wire/frame.ts';
import { erase, plus, type } from '../../../../support/merge/actions.ts';
import { signedBatch } from '../../../../support/merge/signed-batch.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { annotationsOf, at, idOf, idsOf, split, step, stepAll } from '../../../../support/simulated/clusters.ts';
import { watchedCluster, WatchingPage, write } from '../../../../support/simulated/board-cluster.ts';
import { hostOf } from '../../../../support/simulated/hosts.ts';

function fromRecording({ recordedTexts }: WatchingPage) {
  const boards = new WatchedBoards();
  // A page that is reloaded records everything again.
  for (const text of [...recordedTexts, ...recordedTexts]) expect(addRecordedText(boards, text)).toBe(true);
  return boards.edition(0);
}

/** 0 and 1 on one side, 2 and 3 on the other. */
function healed() {
  const { cluster, page } = watchedCluster(4);
  page.watchEdit(0, type(0, 'Exam: '));
  split(cluster, [0, 1]);
  page.watchEdit(1, type(6, 'Monday'));
  page.watchEdit(2, type(6, 'Friday'));
  page.watchEdit(3, erase(0, 1));
  page.watch(3_000);
  const whileApart = cluster.time.now();
  cluster.setRules([]);
  page.watch(6_000);
  return { cluster, page, whileApart, now: cluster.time.now() };
}

test('WATCHED-1 an observer and its recording have the boards that the nodes have', () => {
  const { cluster, page } = healed();
  page.watchEdit(0, type(0, '\ud83d'.repeat(MAX_TYPED_LENGTH)));
  for (const { edits } of [page.board, fromRecording(page)])
    for (const make of OUR_ENGINES) {
      const { engine } = replay(make, edits).read();
      expect(engine.value()).toEqual(at(cluster, 0).engine(engine.name)!.engine.value());
    }
});

test('it asks nobody while nothing changes', () => {
  const { page } = healed();
  page.asked.length = 0;
  page.watch(4_000);
  expect(page.asked).toEqual([]);
});

test('it knows what any nodes had at any time', () => {
  const { cluster, page, whileApart, now } = healed();
  const { board } = page;
  const played = replay(() => new CrdtEngine(), board.edits);
  const textOf = (indexes: number[], time: number) => {
    const nodes = indexes.map((index) => idOf(cluster, index));
    return played.read(board.seenBy(nodes, time)).engine.value().text.get('k');
  };
  expect([textOf([0, 1], whileApart), textOf([2], whileApart)]).toEqual(['Exam: Monday', 'xam: Friday']);
  expect(textOf([2], now)).toBe(textOf([0, 1, 2, 3], whileApart));
});

test('an observer that comes late gets all edits within a second, also those of an author who has left', () => {
  const { cluster, page } = healed();
  for (let nth = 0; nth < 100; nth++) {
    write(cluster, 1, plus(1));
    cluster.time.runFor(50);
  }
  page.watch(2_000);
  cluster.members[1]!.crash();
  const latePage = new WatchingPage(cluster);
  latePage.watch(800);
  expect(latePage.board.edits).toHaveLength(104);
});

describe('WATCHED-4 a node that lies', () => {
  /** From now on, node 3 claims 99,999 edits of everybody. */
  function lying() {
    const { cluster, page } = healed();
    const liar = at(cluster, 3);
    const seen = new Map(idsOf(cluster).map((node) => [replicaKeyOf({ node, incarnation: 1 }), 99_999]));
    liar.telemetry.recordSeenEdits = () => hostOf(liar).record('has', seenAnnotationDetail(0, seen, 0));
    function showPage(...batches: WireBatch[]): void {
      liar.telemetry.answerObserver = (_page, _frame, reply) =>
        reply(encodeBody({ edition: 0, chains: [], forked: [], heads: [], batches }));
      page.watch(800);
    }
    function showPeers(...batches: WireBatch[]): void {
      for (const id of [0, 1, 2].map((index) => idOf(cluster, index)))
        step(cluster, 3, () => hostOf(liar).send(id, { type: 'push', batches }));
      page.watch(3 * FETCHED_WITHIN_MS);
    }
    return { cluster, page, liar, board: page.board, showPage, showPeers };
  }

  test('can’t hold up the edits of others by never answering, and raises no alarm', () => {
    const { cluster, page, liar, board } = lying();
    liar.telemetry.answerObserver = () => {};
    for (let count = 5; count < 12; count++) {
      page.watchEdit(0, plus(1));
      // The liar gets its turn, too.
      cluster.time.runFor(ASK_EVERY_MS);
      expect(board.edits).toHaveLength(count);
    }
    expect(board.missingEditCount(idsOf(cluster), cluster.time.now())).toBe(0);
  });

  test('can’t put an edit from behind the wall, or one that only the page has, on its side’s board', () => {
    const { cluster, page, liar, board, showPage } = lying();
    split(cluster, [0]);
    page.watchEdit(0, plus(1));
    showPage(signedBatch(liar, [{ action: erase(0, 9) }]));
    expect(board.edits).toHaveLength(6);
    expect(
      board.seenBy(
        [1, 2, 3].map((index) => idOf(cluster, index)),
        cluster.time.now(),
      ),
    ).toEqual(at(cluster, 1).seen);
  });

  test('isn’t asked for half a minute after a false signature, and nothing after that is read', () => {
    const { cluster, page, liar, board, showPage } = lying();
    const inOthersName = signedBatch(at(cluster, 0), [{ action: plus(1) }]);
    const own = signedBatch(liar, [{ action: plus(1) }]);
    showPage({ ...inOthersName, proof: own.proof }, own);
    page.asked.length = 0;
    page.reader.receive(
      idOf(cluster, 3),
      encodeBody({ edition: 0, chains: [], forked: [], heads: [], batches: [own] }),
    );
    page.watch(REST_MS.invalid - 2_000);
    expect([board.edits.length, page.asked]).toEqual([4, []]);
  });

  test('has only seen edits that exist, and all that those had seen', () => {
    const { cluster, liar, board, showPage } = lying();
    const having = (count: number) => [
      { action: plus(1), causes: [{ node: idOf(cluster, 2), incarnation: 1, count }] },
    ];
    showPage(signedBatch(liar, having(99)));
    expect(board.edits).toHaveLength(4);
    showPage(signedBatch(liar, having(1)));
    // Node 2 had seen node 0's edit.
    const seenKeys = [`${idOf(cluster, 0)}/1`, `${idOf(cluster, 2)}/1`, `${idOf(cluster, 3)}/2`];
    expect([...board.edits[4]!.seen]).toEqual(seenKeys.map((key) => [key, 1]));
    expect(board.edits[4]!.author.node).toBe(idOf(cluster, 3));
  });

  test.each([1, 2])(
    'GOSSIP-6 loses its edits everywhere if it shows the class one, and the page %i others',
    (length) => {
      const { cluster, page, liar, board, showPage, showPeers } = lying();
      showPage(signedBatch(liar, Array(length).fill({ action: plus(1) })));
      expect(board.edits).toHaveLength(4 + length);
      showPeers(signedBatch(liar, [{ action: plus(2) }]));
      expect(board.log.witnessed.has(replicaKeyOf({ ...liar.self, incarnation: 2 }))).toBe(false);
      const { edits: shown } = board;
      board.log.dropForked();
      for (const edits of [shown, board.log.edits.records, fromRecording(page).edits, at(cluster, 0).records])
        expect(edits).toHaveLength(4);
    },
  );

  test('doesn’t make the page rebuild a long log in one go by forking', () => {
    const { cluster, page, liar, board, showPage, showPeers } = lying();
    for (let nth = 0; nth < 12; nth++) {
      write(cluster, 0, ...Array<BoardAction>(100).fill(plus(1)));
      page.watch();
    }
    page.watch(2_000);
    showPage(signedBatch(liar, [{ action: plus(1) }]));
    showPeers(signedBatch(liar, [{ action: plus(2) }]));
    board.log.dropForked();
    expect(board.edits.length).toBeLessThan(700);
    while (board.log.catchUp());
    expect(board.edits).toHaveLength(4 + 1_200);
  });

  // Its honest edit counts, too.
  test.each<[string, number, (nth: number) => BoardAction, number]>([
    ['letters', 50, () => type(0, 'x'.repeat(1_000)), OBSERVED_NODE_LIMITS.letters / 1_000],
    ['fields', 50, (nth) => ({ ...plus(1), key: `${nth}` }), OBSERVED_NODE_LIMITS.fields - 1],
    ['edits', 1_600, () => plus(1), OBSERVED_NODE_LIMITS.edits - 1],
  ])('can’t make the observer replay more than its share of %s', (what, length, actionOf, share) => {
    const { liar, board, showPage } = lying();
    const edits = Array.from({ length }, (_, nth) => ({ action: actionOf(nth) }));
    showPage(...(what === 'edits' ? [2, 3] : [2]).map((incarnation) => signedBatch(liar, edits, incarnation)));
    expect(board.edits).toHaveLength(4 + share);
  });

  test('beyond its share, only gets edits into the log that the class has, and those are counted as missing', () => {
    const { cluster, page, liar, board, showPage, showPeers } = lying();
    const further = signedBatch(liar, [{ action: plus(1) }], 3);
    showPage(signedBatch(liar, Array(31).fill({ action: type(0, 'x'.repeat(1_000)) })), further);
    expect(board.log.edits.seen.has(replicaKeyOf(further))).toBe(false);
    showPeers(further);
    page.watchEdit(0, plus(1));
    expect(board.edits.at(-1)!.author.node).toBe(idOf(cluster, 0));
    expect(board.missingEditCount(idsOf(cluster), cluster.time.now())).toBe(1);
  });

  test('once it’s removed, leaves only the edits that the class has', () => {
    const { cluster, page, liar, board, showPage } = lying();
    showPage(signedBatch(liar, [{ action: plus(1) }]));
    expect(board.edits).toHaveLength(5);
    page.boards.forget(idOf(cluster, 3));
    expect(board.log.edits.seen).toEqual(at(cluster, 0).seen);
  });

  test('can only make the observer keep a few large reports, over all editions, and one after its removal', () => {
    const reports = new SeenReports(0);
    const keys = Array.from({ length: MAX_REPLICAS }, (_, nth) =>
      replicaKeyOf({ node: testNodeId(nth), incarnation: 1 }),
    );
    const editions = Array.from({ length: 150 }, (_, edition) => edition);
    for (const edition of editions)
      reports.add(0, { edition, forkCount: 0, isPartial: false, seen: new Map(keys.reverse().map((key) => [key, 1])) });
    const keptCount = () => editions.filter((edition) => reports.firstReport(edition)).length;
    expect(keptCount()).toBeLessThan(110);
    reports.shrink();
    expect(keptCount()).toBe(1);
  });

  test.each([{ seen: '{' }, { seen: '[["x",1,1]]' }, { edition: -1 }, { forkCount: 'none' }])(
    'is ignored if it records %j',
    (lie) => {
      const [annotation] = annotationsOf(watchedCluster(1).cluster, 'has', 0) as [Annotation];
      const boards = new WatchedBoards();
      boards.add({ ...annotation, detail: { ...annotation.detail, ...lie } });
      expect(boards.editionAt(Infinity)).toBeNull();
    },
  );

  test.each([{ number: 0 }, { number: 'one' }, { edition: -1 }])('is ignored if it reports an edit with %j', (lie) => {
    const { cluster, page } = watchedCluster(1);
    page.watchEdit(0, plus(1));
    const [annotation] = annotationsOf(cluster, 'edit', 0) as [Annotation];
    const boards = new WatchedBoards();
    boards.add({ ...annotation, detail: { ...annotation.detail, ...lie } });
    expect(boards.editionAt(Infinity)).toBeNull();
    boards.add(annotation);
    expect(boards.editionAt(Infinity)).toBe(0);
  });

  test('can’t choose which board a recording shows', () => {
    const { cluster, page } = healed();
    step(cluster, 3, (board) => board.advanceToEdition(7));
    page.watch(400);
    const before = cluster.time.now();
    stepAll(cluster, (board) => board.advanceToEdition(1));
    page.watch(400);
    expect([before, cluster.time.now()].map((time) => page.boards.editionAt(time))).toEqual([0, 1]);
  });
});

test('a node’s latest offer counts in whatever order the annotations come, unless it’s too long', () => {
  const { cluster, page } = watchedCluster(3);
  const offers = [['old', 'new'], ['taken back', null], ['x'.repeat(MAX_OFFER_BYTES + 1)]];
  for (const [index, codes] of offers.entries())
    for (const code of codes) at(cluster, index).telemetry.recordOffer(code);
  const annotations = annotationsOf(cluster, OFFER_KIND);
  for (const annotation of annotations.toReversed()) page.boards.add(annotation);
  const nodes = annotations.map(({ node }) => node);
  expect(nodes).toHaveLength(5);
  expect([...page.boards.offers.codeByNode(nodes)]).toEqual([[nodes[0], 'new']]);
});
