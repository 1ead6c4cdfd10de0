import { expect, test } from 'vitest';
import raft from '#src/protocols/raft/election-and-replication.ts';
import { findViolation } from '#src/workshop/projects/build-raft/search.ts';
import { brokenBy, IN_SMALL_BATCHES, withBug } from '../../support/student-code/raft-bugs.ts';

/** A false alarm would fail a student who has done everything right. */
const RUNS = 5_000;

test.each([1, 2, 3, 4])('the class’s own Raft passes 5,000 runs of step %i', (step) => {
  expect(findViolation({ step, raft, secret: 'campaign', seeds: Array(RUNS).keys() })).toBeNull();
});

test.each(Object.keys(IN_SMALL_BATCHES))('a right Raft passes 1,000 runs with %s', (name) => {
  expect(brokenBy(IN_SMALL_BATCHES[name]!, 4, 1_000)).toBeNull();
});

test('finds that only the conflict is replaced', () => {
  expect(brokenBy(withBug('only the conflict is replaced'), 4, RUNS)).not.toBeNull();
});
