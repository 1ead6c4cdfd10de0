import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { DEFAULT_OPTIONS, type ProtocolOptions } from '#src/room/protocol-options.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import {
  at,
  DELAY_MS,
  eventsOf,
  idOf,
  idsOf,
  indexOf,
  reload,
  runningOf,
  sendsOf,
  split,
  step,
  tracedCluster,
} from '../../../../support/simulated/clusters.ts';
import {
  addStore,
  announceRemoval,
  type Store,
  type StoreCluster,
} from '../../../../support/simulated/store-cluster.ts';

/**
 * Plays the scripts in `testdata/`, in the manner of etcd's. A script has commands, and the indented lines below each are
 * what must happen. If a change is meant to alter that, `npx vitest run raft/scripts --update` rewrites those lines.
 */

const FOLDER = new URL('testdata/', import.meta.url);
const NAMES = 'ABCDEFG';

class Script {
  #cluster!: StoreCluster;
  /** The nodes' indexes, in the order of their names. A has the lowest id. */
  #indexes: readonly number[] = [];
  /** Results of calls that the script hasn't shown yet. */
  #results: string[] = [];
  #choices = DEFAULT_OPTIONS;
  #shownEvents = 0;
  #shownMessages = 0;

  /** @returns what has happened */
  run(command: string, [first = '', ...rest]: readonly string[]): string[] {
    const cluster = this.#cluster;
    const indexes = [first, ...rest].map((name) => this.#indexes[NAMES.indexOf(name)]!);
    const index = indexes[0]!;
    const [key = '', value = ''] = rest;
    const show = (result: unknown) =>
      void this.#results.push(`${first}: ${command} ${key} gives ${JSON.stringify(result)}`);
    const whenConfigured = (act: (store: Store) => void) =>
      step(cluster, index, (store) => store.elections.whenConfigured(() => act(store)));
    const commands: Record<string, () => unknown> = {
      nodes: () => {
        const nodes = Number(first);
        this.#cluster = tracedCluster({ nodes, seed: 1, maxWriteMs: 1, delay: () => DELAY_MS, protocols: addStore });
        this.#indexes = idsOf(this.#cluster)
          .sort()
          .map((id) => indexOf(this.#cluster, id));
      },
      wait: () => cluster.time.runFor(1_000 * Number(first)),
      put: () => whenConfigured(({ kv }) => kv.put(key, value, show)),
      get: () => whenConfigured(({ kv }) => kv.get(key, show)),
      lock: () => whenConfigured(({ lock }) => lock.acquire(key, { leaseMs: 2_000, waitMs: 20_000 }, show)),
      crash: () => indexes.forEach((each) => cluster.members[each]!.crash()),
      restart: () => reload(cluster, index, key !== 'with-amnesia'),
      split: () => split(cluster, indexes),
      heal: () => cluster.setRules([]),
      're-elect': () => {
        const by = { id: idOf(cluster, index), incarnation: at(cluster, index).kv.host.incarnation };
        this.#choose({ election: { algorithm: 'raft', epoch: (this.#choices.election?.epoch ?? 0) + 1, by } });
      },
      'slow-motion': () => this.#choose({ electionSlowness: Number(first) }),
      remove: () => {
        for (const each of indexes) cluster.members[each]!.crash();
        announceRemoval(cluster);
      },
    };
    if (!Object.hasOwn(commands, command)) throw new Error(`There is no command ‘${command}’.`);
    commands[command]!();
    return command === 'wait' ? this.#news() : [];
  }

  /** As the teacher does. */
  #choose(some: Partial<ProtocolOptions>): void {
    this.#choices = { ...this.#choices, ...some };
    for (const index of runningOf(this.#cluster))
      step(this.#cluster, index, ({ elections }) => elections.setOptions(this.#choices));
  }

  #news(): string[] {
    const cluster = this.#cluster;
    const nodesBySentence = new Map<string, string>();
    for (const event of eventsOf(cluster).slice(this.#shownEvents)) {
      const sentence = this.#sentenceOf(event);
      if (sentence !== null)
        nodesBySentence.set(sentence, (nodesBySentence.get(sentence) ?? '') + this.#nameOf(event.node));
    }
    const lines = [...nodesBySentence].map(([sentence, nodes]) => `${[...nodes].sort().join(' ')}: ${sentence}`);
    lines.push(...this.#results.splice(0), `${sendsOf(cluster).length - this.#shownMessages} messages`);
    this.#shownEvents = eventsOf(cluster).length;
    this.#shownMessages = sendsOf(cluster).length;
    return lines;
  }

  #sentenceOf(event: TraceEvent): string | null {
    if (event.type !== 'annotation') return null;
    const { kind, detail } = event;
    const nameOf = (id: unknown) => this.#nameOf(id as NodeId);
    if (kind === 'election') return `enters epoch ${detail['epoch']}, which ${nameOf(detail['by'])} is to lead`;
    if (kind === 'members')
      return `is one of the members ${String(detail['voters']).split(' ').map(nameOf).sort().join(' ')}`;
    if (kind !== 'role') return null;
    const { role, leader, term } = detail;
    if (role === 'candidate' || role === 'leader') return `is ${role} in term ${term}`;
    return leader === null ? null : `is ${role} of ${nameOf(leader)} in term ${term}`;
  }

  #nameOf(id: NodeId): string {
    return NAMES[this.#indexes.indexOf(indexOf(this.#cluster, id))]!;
  }
}

test.each(readdirSync(FOLDER))('%s', async (name) => {
  const path = fileURLToPath(new URL(name, FOLDER));
  const script = new Script();
  const lines = readFileSync(path, 'utf8').split('\n');
  const played = lines.flatMap((line) => {
    if (line.startsWith(' ')) return [];
    if (line === '' || line.startsWith('#')) return [line];
    const [command = '', ...words] = line.split(' ');
    return [line, ...script.run(command, words).map((happened) => `    ${happened}`)];
  });
  await expect(played.join('\n')).toMatchFileSnapshot(path);
});
