import { describe, expect, test } from 'vitest';
import { compileRaft } from '#client/sandbox/compile.ts';
import { onlyAddsRules, passesAlso, playRaftRun } from '#src/workshop/projects/build-raft/play.ts';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import { findViolation } from '#src/workshop/projects/build-raft/search.ts';
import { tries } from '../../../../support/tries.ts';
import {
  BUGS,
  brokenBy,
  IN_SMALL_BATCHES,
  MODEL,
  NEVER_BACKS_UP,
  ONLY_ELECTS,
  RARE,
  withBug,
  withCommitBeyondRequest,
} from '../../../../support/student-code/raft-bugs.ts';

describe('Build Raft', () => {
  // `long/simulation/build-raft.test.ts` has 5,000 runs.
  test.each([1, 2, 3, 4])('the class’s own Raft passes step %i', (step) => {
    expect(brokenBy(MODEL, step, 10)).toBeNull();
  });

  const bugs = Object.keys(BUGS).filter((name) => !RARE.includes(name));
  test.each(bugs.slice(0, tries(4, Infinity)))('finds: %s', (name) => {
    const found = brokenBy(withBug(name), 4, 120);
    expect(found?.rule).toBeTypeOf('string');
    expect(found?.counterexample?.moments.length).toBeGreaterThan(0);
  });

  test.each(Object.keys(IN_SMALL_BATCHES).slice(0, tries(1, Infinity)))(
    'finds a follower that applies a deposed leader’s entries, with %s',
    (name) => {
      expect(brokenBy(withCommitBeyondRequest(IN_SMALL_BATCHES[name]!), 2, 100)!.rule).toMatchInlineSnapshot(
        `"the same order for all"`,
      );
    },
  );

  test('votes of an old term don’t make a majority', () => {
    expect(brokenBy(withBug('votes of an old term count'), 4, 120)?.rule).toBe('a majority elects the leader');
  });

  test('a vote that was forgotten in a crash is explained', () => {
    const found = brokenBy(withBug('a vote isn’t saved'), 4, 120);
    expect(found!.says).toMatchInlineSnapshot(
      `"Dan voted twice in term 1: for Eva and for Cleo, because it had forgotten the first vote in a crash."`,
    );
    expect(found!.counterexample!.moments[1]!.says).toMatchInlineSnapshot(`"Dan crashed."`);
  });

  test.each(['clients are answered at once', 'followers apply nothing'])('finds already in step 2: %s', (name) => {
    expect(brokenBy(withBug(name), 2, 40)!.rule).toMatchInlineSnapshot(`"what is answered is applied by all"`);
  });

  test('a leader that never backs up is told that it repeats itself for ever', () => {
    expect(brokenBy(NEVER_BACKS_UP, 2, 20)!.says).toMatchInlineSnapshot(
      `"Cleo repeats itself for ever. 20 times in a row, Ben refused its ‘append’ with prevIndex 2, but Cleo never tried an earlier entry."`,
    );
  });

  test('a receiver crashes when the message has arrived, and not before', () => {
    const raft = compileRaft(MODEL);
    const { number, to, arrivesAt } = playRaftRun(RAFT_STEPS[0]!, raft, 1).group.messages.find(
      (one) => one.arrivesAt !== null,
    )!;
    const { group, facts } = playRaftRun(RAFT_STEPS[0]!, raft, 1, {
      messageFaults: [{ message: number, do: 'crash', node: 'receiver' }],
    });
    expect(group.messages[number]!.arrivesAt).toBe(arrivesAt);
    expect(facts.filter(({ kind }) => kind === 'crashes')).toMatchObject([{ nodeId: to, at: arrivesAt }]);
  });

  test('a run of step 3 says how the same run of step 4 would go', () => {
    const raft = compileRaft(withBug('a retried command runs twice'));
    const [three, four] = [RAFT_STEPS[2]!, RAFT_STEPS[3]!];
    expect(RAFT_STEPS.slice(1).map((later, i) => onlyAddsRules(RAFT_STEPS[i]!, later))).toEqual([false, false, true]);
    const seeds = [...Array(25).keys()];
    const played = seeds.map((seed) => playRaftRun(four, raft, seed).brokenRule === null);
    expect(new Set(played).size).toBe(2);
    expect(seeds.map((seed) => passesAlso(playRaftRun(three, raft, seed), four))).toEqual(played);
  });

  test('the very first run finds a Raft that does nothing, whatever the secret', () => {
    const [empty, onlyElects] = [() => ({}), compileRaft(ONLY_ELECTS)];
    for (let secret = 0; secret < 20; secret++) {
      const first = { secret: `${secret}`, seeds: [0] };
      expect(findViolation({ ...first, step: 1, raft: empty })!.rule).toMatchInlineSnapshot(
        `"a new leader within five seconds"`,
      );
      expect(findViolation({ ...first, step: 2, raft: onlyElects })!.rule).toMatchInlineSnapshot(
        `"every command is answered"`,
      );
    }
  });
});
