import type { Command, Entry, Host, Messages, Persisted, Player, Raft } from '#src/protocols/raft/contract.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../node-ids.ts';

export const [SELF, A, B] = [0, 1, 2].map(testNodeId) as [NodeId, NodeId, NodeId];

export const command = (number: number): Command => ({
  client: 'c',
  number,
  does: 'put',
  key: 'x',
  value: String(number),
});
export const entry = (term: number, number: number): Entry => ({ term, command: command(number) });

interface Asked {
  readonly to: NodeId;
  readonly type: 'vote' | 'append';
  readonly body: object;
  readonly answer: (body: { readonly term: number; readonly yes: boolean }) => void;
}

/** One of three members. The test is everybody else. */
export class RaftBench {
  readonly time = new VirtualTime();
  readonly applied: string[] = [];
  persisted: Partial<Persisted>;
  asked: Asked[] = [];
  leads = false;
  readonly #raft: Raft;
  #player!: Player;
  #incarnation = 0;

  constructor(raft: Raft, persisted: Partial<Persisted> = {}) {
    this.#raft = raft;
    this.persisted = persisted;
    this.restart();
  }

  /** What it hasn't stored is lost. */
  restart(): void {
    this.#incarnation += 1;
    this.leads = false;
    this.#player = this.#raft(this.#host(this.#incarnation));
    this.#player.start?.();
  }

  /** Its answers to a question from another member, or from a client. There's one at most. */
  ask<M extends keyof Messages>(from: NodeId, type: M, body: Messages[M][0]): Messages[M][1][] {
    const answers: Messages[M][1][] = [];
    const answer = (said: Messages[M][1]) => void answers.push(said);
    this.#player[type]?.(from, body as never, answer as never);
    return answers;
  }

  /** Lets it win an election. */
  elect(): void {
    while (!this.leads) {
      this.time.runFor(50);
      for (const { type, body, answer } of this.asked.splice(0))
        if (type === 'vote') answer({ term: (body as { term: number }).term, yes: true });
    }
  }

  /** That member answers its latest `append`. */
  appended(by: NodeId, yes = true): void {
    const { body, answer } = this.asked.findLast(({ to, type }) => to === by && type === 'append')!;
    answer({ term: (body as { term: number }).term, yes });
  }

  #host(incarnation: number): Host {
    const isNow = () => incarnation === this.#incarnation;
    return {
      self: SELF,
      group: [SELF, A, B],
      others: [A, B],
      persisted: structuredClone(this.persisted),
      random: () => 0.5,
      monotonic: () => this.time.now(),
      after: (ms, callback) => this.time.after(ms, () => isNow() && callback()),
      persist: (some) => (this.persisted = structuredClone({ ...this.persisted, ...some })),
      ask: (to, type, body, onAnswer) => {
        const answer: Asked['answer'] = (said) => isNow() && onAnswer(said);
        this.asked.push({ to, type, body, answer });
      },
      report: ({ leads, command: done }) => {
        if (leads !== undefined) this.leads = leads;
        if (done !== undefined) this.applied.push(done);
      },
    };
  }
}
