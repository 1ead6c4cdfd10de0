import * as v from 'valibot';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  defineMessages,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

const messages = defineMessages({
  prepare: { body: {}, answer: { yes: v.boolean() } },
  outcome: { body: {}, answer: { commit: v.boolean() } },
});

/** What a participant reports to the teacher's page. `didCommit` is false once it has aborted. */
const reports = { votedYes: v.boolean(), didCommit: v.boolean() };

export type LabTypes = {
  /** With `keepsDisk`, the coordinator's disk survives a crash. A share `givesUp` of simulated students back out. */
  settings: { keepsDisk: boolean; givesUp: number; mayVoteNo: boolean };
  /** The buttons that students press: the coordinator's to start the vote, a participant's to vote or to back out. */
  choices: { begin: true; vote: boolean; giveUp: true };
  /** On disk: a participant's vote, and the outcome once this node knows it. */
  persisted: { yes: boolean; commit: boolean };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};
type Host = LabHost<LabTypes>;

/** The coordinator leaves this long between two replies with the outcome, so that a class can follow. */
const OUTCOME_GAP_MS: Milliseconds = 2_000;

/** A node whose student hasn't voted within this time votes no, if it may, and otherwise yes. */
const VOTE_WITHIN_MS: Milliseconds = 60_000;

/** How long a node waits for the outcome before its student may back out. */
const BACK_OUT_AFTER_MS: Milliseconds = 6_000;

/**
 * Two-phase commit: first the participants vote, and they only commit if all have said yes. The first node of the group
 * is the coordinator. `host.choose` offers a node's student a button for each value in a list.
 */
export const commit: LabProtocol<LabTypes> = {
  lane: 'stream',
  resumesAfterRestart: true,
  messages,
  reports,
  create: (host) => (host.self === host.group[0] ? coordinator(host) : participant(host)),
};

function coordinator(host: Host): Player<LabTypes> {
  const { others, persisted } = host;
  /** The reply functions of the participants that asked for the outcome before there was one. */
  const waiting: ((body: { commit: boolean }) => void)[] = [];
  /** Whether the coordinator has asked for votes since it last started. A crash resets this. */
  let hasBegun = false;
  let cancelBeginChoice = () => {};
  let nextReplyAt = 0;

  /** Replies with the outcome, but no sooner than OUTCOME_GAP_MS after the previous reply. */
  const sendOutcome = (answer: (body: { commit: boolean }) => void) => {
    const now = host.monotonic();
    const replyAt = Math.max(now, nextReplyAt);
    nextReplyAt = replyAt + OUTCOME_GAP_MS;
    host.after(replyAt - now, () => answer({ commit: persisted.commit === true }));
  };

  /**
   * If the coordinator hadn't saved an outcome before it restarted, it can't have told anyone to commit, so it aborts.
   * (Unless it has lost its disk: then it can't know.) That is a decision like any other: it's saved, and it's final.
   */
  const recoverOutcome = () => {
    cancelBeginChoice();
    const commit = persisted.commit ?? false;
    host.persist({ commit });
    return { commit };
  };

  return {
    start() {
      if (persisted.commit !== undefined) return;
      cancelBeginChoice = host.choose('begin', [true], () => {
        hasBegun = true;
        host.callWithRetry(others, 'prepare', {}, (votes) => {
          // A vote is only missing if its node has left for good.
          const haveAllVoted = votes.size === others.length;
          host.persist({ commit: haveAllVoted && [...votes.values()].every(({ yes }) => yes) });
          waiting.splice(0).forEach(sendOutcome);
        });
      });
    },
    outcome(_from, _body, answer) {
      // The coordinator has restarted since it asked for this node's vote.
      if (!hasBegun) answer(recoverOutcome());
      else if (persisted.commit === undefined) waiting.push(answer);
      else sendOutcome(answer);
    },
  };
}

function participant(host: Host): Player<LabTypes> {
  const { persisted, group, settings } = host;
  let cancelVoteChoice = () => {};

  const decide = (commit: boolean) => {
    host.persist({ commit });
    host.report({ didCommit: commit });
  };

  /**
   * This node has promised to accept either outcome, and only the coordinator knows which it is. Until it
   * replies, the node is in doubt, or blocked.
   */
  const awaitOutcome = () => {
    const stopAsking = host.callWithRetry([group[0]!], 'outcome', {}, ([answer]) => {
      cancelBackOut();
      // `answer` is the only entry of a map: the coordinator's id, and its reply.
      if (answer) decide(answer[1].commit);
    });
    // After a while, the student may break the protocol by aborting alone.
    let cancelBackOut = host.after(BACK_OUT_AFTER_MS, () => {
      cancelBackOut = host.choose('giveUp', [true], () => {
        stopAsking();
        decide(false);
      });
    });
  };

  return {
    start() {
      if (persisted.yes && persisted.commit === undefined) awaitOutcome();
    },
    prepare(_from, _body, answer) {
      if (persisted.yes !== undefined) return answer({ yes: persisted.yes });
      const vote = (yes: boolean) => {
        host.persist({ yes });
        host.report({ votedYes: yes });
        answer({ yes });
        if (yes) awaitOutcome();
        else decide(false);
      };
      // A coordinator that has restarted may ask again while the student still thinks. There is only one vote.
      cancelVoteChoice();
      cancelVoteChoice = host.choose('vote', settings.mayVoteNo ? [true, false] : [true], vote, {
        withinMs: VOTE_WITHIN_MS,
        otherwise: () => !settings.mayVoteNo,
      });
    },
  };
}
