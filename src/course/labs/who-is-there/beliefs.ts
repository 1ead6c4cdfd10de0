import * as v from 'valibot';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { messagesOf, type LabProtocol, type Messages, type Reported } from '../../../lesson/lab-kit/lab.ts';

const messages = messagesOf({
  /** ‘I’m here’, and how many followers have declared the leader dead, as far as the sender knows. */
  beat: [{ against: v.number() }],
  vote: [{ isDead: v.boolean() }, {}],
});

/** A follower's claim about the leader, and whether it really gets no heartbeats from it. */
type Belief = { readonly isDead: boolean; readonly isSilent: boolean };

const reports = {
  /** Reported by a follower: the seconds since the leader's last heartbeat, and the two fields of its `Belief`. */
  silentS: v.number(),
  isDead: v.boolean(),
  isSilent: v.boolean(),
  /** Reported by the leader: whether it still leads, and how many others it believes dead. */
  leads: v.boolean(),
  believesDead: v.number(),
};

export type LabTypes = {
  settings: { deaf: 'half' | 'two thirds'; cut: 'one way' | 'both ways' };
  choices: { belief: Belief };
  /** Each follower's vote: true if the leader is dead, and false if it's alive. */
  persisted: { votes: { readonly [id: NodeId]: boolean } };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

const BEAT_MS: Milliseconds = 1_000;

/** Two heartbeats may be late or lost. */
const TIMEOUT_MS: Milliseconds = 3_000;

/** By then, every node that can't hear the leader has noticed. */
const VOTE_AFTER_MS: Milliseconds = 6_000;
const VOTE_WITHIN_MS: Milliseconds = 20_000;

/** Leader and followers watch each other by heartbeats. If most followers declare it dead, it steps down. */
export const beliefs: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  recovers: true,
  create: (host) => {
    const { self, persisted } = host;
    const [leader, ...followers] = host.group as [NodeId, ...NodeId[]];
    const watched = self === leader ? followers : [leader];
    const heardAt = new Map(watched.map((id) => [id, host.monotonic()]));
    let leads = self === leader;

    const silentMs = (id: NodeId) => host.monotonic() - heardAt.get(id)!;
    const isSilent = (id: NodeId) => silentMs(id) > TIMEOUT_MS;
    const ownVote = () => persisted.votes?.[self];

    const beat = (): void => {
      const against = Object.values(persisted.votes ?? {}).filter((isDead) => isDead).length;
      for (const id of watched) host.send(id, 'beat', { against });
      if (self !== leader && ownVote() === undefined) host.report({ silentS: Math.round(silentMs(leader) / 1_000) });
      host.after(BEAT_MS, beat);
    };

    const judge = (): void => {
      if (self === leader) return host.report({ believesDead: followers.filter(isSilent).length });
      const own = isSilent(leader);
      const from = [true, false].map((isDead) => ({ isDead, isSilent: own }));
      const say = ({ isDead, isSilent }: Belief) => {
        host.report({ isDead, isSilent });
        vote(isDead);
      };
      const otherwise = () => ({ isDead: own, isSilent: own });
      host.choose('belief', from, say, { withinMs: VOTE_WITHIN_MS, otherwise });
    };

    const vote = (isDead: boolean): void => {
      count(self, isDead);
      const others = followers.filter((id) => id !== self);
      host.callWithRetry(others, 'vote', { isDead }, () => {});
    };

    const count = (id: NodeId, isDead: boolean) => host.persist({ votes: { ...persisted.votes, [id]: isDead } });

    return {
      start() {
        if (leads) host.report({ leads });
        beat();
        const before = ownVote();
        if (before === undefined) host.after(VOTE_AFTER_MS, judge);
        else vote(before);
      },
      beat(from, { against }) {
        heardAt.set(from, host.monotonic());
        // The leader is alive, but it has to obey the majority.
        if (leads && 2 * against > followers.length) host.report({ leads: (leads = false) });
      },
      vote(from, { isDead }, answer) {
        count(from, isDead);
        answer({});
      },
    };
  },
};
