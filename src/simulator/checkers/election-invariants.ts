import type { TraceEvent } from '../../node/trace/event.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { CONFIGURATION_KIND, GRID_RAFT, readStanding, type Standing } from '../../protocols/raft/grid/standing.ts';
import type { Violation, Watcher } from '../scenarios/scenario.ts';

/** The safety of the live class's election, judged by what its nodes record. They all belong to one lineage. */
export class ElectionInvariants implements Watcher {
  /** By epoch and term. */
  readonly #leaders = new Map<string, NodeId>();
  /** By epoch. */
  readonly #voters = new Map<unknown, unknown>();
  readonly #standings = new Map<NodeId, Standing>();

  add(event: TraceEvent): readonly Violation[] {
    if (event.type !== 'annotation' || event.protocol !== GRID_RAFT) return [];
    const { node, kind, detail } = event;
    if (kind === CONFIGURATION_KIND) return this.#onConfiguration(node, detail['epoch'], detail['voters']);
    const standing = readStanding(event);
    return standing === null ? [] : [...this.#onLeader(node, standing), ...this.#onVote(node, standing)];
  }

  #onConfiguration(node: NodeId, epoch: unknown, voters: unknown): Violation[] {
    const first = this.#voters.get(epoch) ?? voters;
    this.#voters.set(epoch, first);
    if (first === voters) return [];
    const text = `configuration ${String(epoch)} has the voters ${String(first)}, but at ${node} ${String(voters)}`;
    return [{ rule: 'one successor for a configuration', text }];
  }

  /** Whomever a node takes for the leader counts, so a leader that doesn't say so can't hide. */
  #onLeader(node: NodeId, { epoch, term, leader }: Standing): Violation[] {
    if (leader === null) return [];
    const first = this.#leaders.get(`${epoch} ${term}`) ?? leader;
    this.#leaders.set(`${epoch} ${term}`, first);
    if (first === leader) return [];
    const text = `${first} leads in term ${term} of configuration ${epoch}, but ${node} says that ${leader} does`;
    return [{ rule: 'one leader in a term', text }];
  }

  /** This holds across crashes, too. */
  #onVote(node: NodeId, now: Standing): Violation[] {
    const before = this.#standings.get(node) ?? now;
    this.#standings.set(node, now);
    const progress = now.epoch - before.epoch || now.term - before.term;
    if (progress > 0 || (progress === 0 && [null, now.votedFor].includes(before.votedFor))) return [];
    const words = ({ epoch, term, votedFor }: Standing) => `${votedFor} in term ${term} of configuration ${epoch}`;
    return [
      { rule: 'a node keeps its term and its vote', text: `${node} had ${words(before)}, and has ${words(now)}` },
    ];
  }
}
