import * as v from 'valibot';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

const messages = messagesOf({
  prepare: [{}, { yes: v.boolean() }],
  outcome: [{}, { commit: v.boolean() }],
});

const reports = { votes: v.boolean(), commits: v.boolean() };

export type LabTypes = {
  settings: { keepsDisk: boolean; givesUp: number; mayVoteNo: boolean };
  choices: { begin: true; vote: boolean; giveUp: true };
  persisted: { yes: boolean; commit: boolean };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};
type Host = LabHost<LabTypes>;

/** The coordinator tells one node at a time, slowly enough for a class to follow. */
const EACH_MS: Milliseconds = 2_000;

/** A node whose student hasn't voted by then votes no, if it may. */
const VOTE_WITHIN_MS: Milliseconds = 60_000;

/** How long a node waits for the outcome before its student may back out. */
const TIMEOUT_MS: Milliseconds = 6_000;

/** Two-phase commit: first everyone votes, and they only commit if all have said yes. */
export const commit: LabProtocol<LabTypes> = {
  lane: 'stream',
  recovers: true,
  messages,
  reports,
  create: (host) => (host.self === host.group[0] ? coordinator(host) : participant(host)),
};

function coordinator(host: Host): Player<LabTypes> {
  const { others, persisted } = host;
  /** Nodes that asked for the outcome before there was one. */
  const waiting: ((body: { commit: boolean }) => void)[] = [];
  let hasBegun = false;
  let withdrawOffer = () => {};
  let nextTellAt = 0;

  const tell = (answer: (body: { commit: boolean }) => void) => {
    const now = host.monotonic();
    const at = Math.max(now, nextTellAt);
    nextTellAt = at + EACH_MS;
    host.after(at - now, () => answer({ commit: persisted.commit === true }));
  };

  /**
   * If the coordinator hadn't saved an outcome before it restarted, it can't have told anyone to commit, so it aborts.
   * (Unless it has lost its disk: then it can't know.) That is a decision like any other: it's saved, and it's final.
   */
  const recoverOutcome = () => {
    withdrawOffer();
    const commit = persisted.commit ?? false;
    host.persist({ commit });
    return { commit };
  };

  return {
    start() {
      if (persisted.commit !== undefined) return;
      withdrawOffer = host.choose('begin', [true], () => {
        hasBegun = true;
        host.callWithRetry(others, 'prepare', {}, (votes) => {
          const isAll = votes.size === others.length;
          host.persist({ commit: isAll && [...votes.values()].every(({ yes }) => yes) });
          waiting.splice(0).forEach(tell);
        });
      });
    },
    outcome(_from, _body, answer) {
      // The coordinator has restarted since it asked for this node's vote.
      if (!hasBegun) answer(recoverOutcome());
      else if (persisted.commit === undefined) waiting.push(answer);
      else tell(answer);
    },
  };
}

function participant(host: Host): Player<LabTypes> {
  const { persisted, group, settings } = host;
  let withdrawBallot = () => {};

  const end = (commit: boolean) => {
    host.persist({ commit });
    host.report({ commits: commit });
  };

  /**
   * This node has promised to accept either outcome, and only the coordinator knows which it is. Until it
   * replies, the node is in doubt, or blocked.
   */
  const lock = () => {
    const stopAsking = host.callWithRetry([group[0]!], 'outcome', {}, ([answer]) => {
      stopThinking();
      if (answer) end(answer[1].commit);
    });
    let stopThinking = host.after(TIMEOUT_MS, () => {
      stopThinking = host.choose('giveUp', [true], () => {
        stopAsking();
        end(false);
      });
    });
  };

  return {
    start() {
      if (persisted.yes && persisted.commit === undefined) lock();
    },
    prepare(_from, _body, answer) {
      if (persisted.yes !== undefined) return answer({ yes: persisted.yes });
      const vote = (yes: boolean) => {
        host.persist({ yes });
        host.report({ votes: yes });
        answer({ yes });
        if (yes) lock();
        else end(false);
      };
      // A coordinator that has restarted may ask again while the student still thinks. There is only one vote.
      withdrawBallot();
      withdrawBallot = host.choose('vote', settings.mayVoteNo ? [true, false] : [true], vote, {
        withinMs: VOTE_WITHIN_MS,
        otherwise: () => !settings.mayVoteNo,
      });
    },
  };
}
