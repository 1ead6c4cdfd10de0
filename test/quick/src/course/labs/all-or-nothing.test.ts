import { expect, test } from 'vitest';
import { protocolDefinitionOf, type LabNode } from '#src/lesson/lab-kit/lab-node.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { assignmentOf, newRound, type Round, RoundState } from '#src/lesson/lab-kit/round.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';

const lab = await courseLab('all-or-nothing');

const [COORDINATOR, ADA, BEN] = [0, 1, 2];

/** Long enough for a question, its retry and its reply, but shorter than the coordinator's pause between two outcomes. */
const EXCHANGE_MS = 1_000;
const EVERYBODY_TOLD_MS = 10_000;

/** A coordinator and two participants, whose students decide when the test says so. */
class Transaction {
  readonly #round: Round;
  readonly #roundState: RoundState;
  readonly #cluster: Cluster<LabNode>;

  constructor() {
    this.#cluster = new Cluster<LabNode>({
      nodes: 3,
      seed: 1,
      maxWriteMs: 20,
      protocols: (node) => node.add(protocolDefinitionOf(lab)),
      trace: (event) => this.#roundState?.add(event),
    });
    const ids = this.#cluster.members.map(({ id }) => id);
    this.#round = newRound(lab, 1, { ...defaultSettings(lab), mayVoteNo: true }, [ids], () => 0);
    this.#roundState = new RoundState(lab, this.#round);
    this.#cluster.linkAll();
    this.#announce();
  }

  /** Presses a button, if that student's page offers it. */
  press(index: number, question: string, choice: Json): void {
    const { node, protocols } = this.#cluster.members[index]!;
    node.dispatch(() => protocols.choose(question, choice));
    this.#cluster.time.runFor(EXCHANGE_MS);
  }

  reload(index: number): void {
    this.#cluster.members[index]!.crash();
    this.#cluster.restart(index, true);
    this.#announce();
  }

  #movesOf(index: number) {
    return this.#cluster.members[index]!.protocols.pendingChoices().filter(({ question }) => question !== 'opinion');
  }

  buttonsOf(index: number): string[] {
    return this.#movesOf(index).map(({ question }) => question);
  }

  timeLeftOf(index: number): (number | null)[] {
    return this.#movesOf(index).map(({ remainingMs }) => remainingMs);
  }

  whoPays(): { ada: unknown; ben: unknown } {
    this.#cluster.time.runFor(EVERYBODY_TOLD_MS);
    const pays = (index: number) =>
      this.#roundState.playerView(this.#cluster.members[index]!.id)!.reported['didCommit'];
    return { ada: pays(ADA), ben: pays(BEN) };
  }

  #announce(): void {
    for (const { id, node, protocols } of this.#cluster.members)
      node.dispatch(() => protocols.assign(assignmentOf(this.#round, id)));
    this.#cluster.time.runFor(EXCHANGE_MS);
  }
}

test.each([1, 2])('a coordinator that has answered ‘abort’ never commits, after %i reloads', (reloads) => {
  const transaction = new Transaction();
  transaction.press(COORDINATOR, 'begin', true);
  transaction.press(ADA, 'vote', true);
  for (let reload = 0; reload < reloads; reload++) transaction.reload(COORDINATOR);
  const offered = transaction.buttonsOf(COORDINATOR);
  transaction.press(COORDINATOR, 'begin', true);
  while (transaction.buttonsOf(BEN).includes('vote')) transaction.press(BEN, 'vote', true);
  expect(transaction.whoPays()).toEqual({ ada: false, ben: false });
  expect(offered).toEqual([]);
});

test('a coordinator that has committed doesn’t offer a second vote after a reload', () => {
  const transaction = new Transaction();
  transaction.press(COORDINATOR, 'begin', true);
  transaction.press(ADA, 'vote', true);
  transaction.press(BEN, 'vote', true);
  transaction.reload(COORDINATOR);
  expect(transaction.buttonsOf(COORDINATOR)).toEqual([]);
  expect(transaction.whoPays()).toEqual({ ada: true, ben: true });
});

test('a coordinator that reloads before anybody has voted can ask again, and everybody pays', () => {
  const transaction = new Transaction();
  transaction.press(COORDINATOR, 'begin', true);
  transaction.reload(COORDINATOR);
  transaction.press(COORDINATOR, 'begin', true);
  for (const participant of [ADA, BEN]) transaction.press(participant, 'vote', true);
  expect(transaction.whoPays()).toEqual({ ada: true, ben: true });
});

test('a participant that is asked again while it thinks has only one vote', () => {
  const transaction = new Transaction();
  transaction.press(COORDINATOR, 'begin', true);
  transaction.reload(COORDINATOR);
  transaction.press(COORDINATOR, 'begin', true);
  const offered = transaction.buttonsOf(ADA);
  transaction.press(ADA, 'vote', false);
  transaction.press(ADA, 'vote', true);
  transaction.press(BEN, 'vote', true);
  expect(transaction.whoPays()).toEqual({ ada: false, ben: false });
  expect(offered).toEqual(['vote']);
});

test('LEAD-14 a vote that everybody gives at once has no countdown', () => {
  const transaction = new Transaction();
  transaction.press(COORDINATOR, 'begin', true);
  transaction.press(ADA, 'vote', true);
  expect(transaction.timeLeftOf(BEN)).toEqual([null]);
});
