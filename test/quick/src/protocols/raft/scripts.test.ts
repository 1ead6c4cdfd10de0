import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { DEFAULT_OPTIONS, type ProtocolOptions } from '#src/room/protocol-options.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { StoreClass } from '../../../../support/simulated/store-class.ts';

/**
 * Plays the scripts in `testdata/`, in the manner of etcd's. A script has commands, and the indented lines below each are
 * what must happen. If a change is meant to alter that, `npx vitest run raft/scripts --update` rewrites those lines.
 */

const FOLDER = new URL('testdata/', import.meta.url);
const NAMES = 'ABCDEFG';

class ScriptedClass {
  room!: StoreClass;
  /** Results of calls that the script hasn't shown yet. */
  private results: string[] = [];
  private choices = DEFAULT_OPTIONS;
  private shownEvents = 0;
  private shownMessages = 0;

  /** @returns what has happened */
  run(command: string, [first = '', ...rest]: readonly string[]): string[] {
    const { room } = this;
    const rank = NAMES.indexOf(first);
    const ranks = [first, ...rest].map((name) => NAMES.indexOf(name));
    const [key = '', value = ''] = rest;
    const show = (result: unknown) =>
      void this.results.push(`${first}: ${command} ${key} gives ${JSON.stringify(result)}`);
    const call = (act: (store: ReturnType<StoreClass['of']>) => void) =>
      room.step(rank, (store) => store.elections.whenConfigured(() => act(store)));
    const commands: Record<string, () => unknown> = {
      nodes: () => (this.room = new StoreClass({ nodes: Number(first), founded: false })),
      wait: () => room.runFor(1_000 * Number(first)),
      put: () => call(({ kv }) => kv.put(key, value, show)),
      get: () => call(({ kv }) => kv.get(key, show)),
      lock: () => call(({ lock }) => lock.acquire(key, { leaseMs: 2_000, waitMs: 20_000 }, show)),
      crash: () => ranks.forEach((each) => room.crash(each)),
      restart: () => room.restart(rank, key !== 'with-amnesia'),
      split: () => room.split(ranks),
      heal: () => room.heal(),
      're-elect': () => {
        const by = { id: room.id(rank), incarnation: room.of(rank).kv.host.incarnation };
        this.choose({ election: { algorithm: 'raft', epoch: (this.choices.election?.epoch ?? 0) + 1, by } });
      },
      'slow-motion': () => this.choose({ electionSlowness: Number(first) }),
      remove: () => {
        for (const each of ranks) room.crash(each);
        for (const each of room.living) {
          const others = room.living.filter((other) => other !== each).map((other) => room.id(other));
          room.step(each, ({ elections }) => elections.afterRemoval(others));
        }
      },
    };
    if (!Object.hasOwn(commands, command)) throw new Error(`There is no command ‘${command}’.`);
    commands[command]!();
    return command === 'wait' ? this.news() : [];
  }

  /** As the teacher does. */
  private choose(some: Partial<ProtocolOptions>): void {
    this.choices = { ...this.choices, ...some };
    for (const rank of this.room.living) this.room.step(rank, ({ elections }) => elections.setOptions(this.choices));
  }

  private news(): string[] {
    const { room } = this;
    const nodesBySentence = new Map<string, string>();
    for (const event of room.events.slice(this.shownEvents)) {
      const sentence = this.sentenceOf(event);
      if (sentence !== null)
        nodesBySentence.set(sentence, (nodesBySentence.get(sentence) ?? '') + this.nameOf(event.node));
    }
    const lines = [...nodesBySentence].map(([sentence, nodes]) => `${[...nodes].sort().join(' ')}: ${sentence}`);
    lines.push(...this.results.splice(0), `${room.sent() - this.shownMessages} messages`);
    this.shownEvents = room.events.length;
    this.shownMessages = room.sent();
    return lines;
  }

  private sentenceOf(event: TraceEvent): string | null {
    if (event.type !== 'annotation') return null;
    const { kind, detail } = event;
    const nameOf = (id: unknown) => this.nameOf(id as NodeId);
    if (kind === 'election') return `enters epoch ${detail['epoch']}, which ${nameOf(detail['by'])} is to lead`;
    if (kind === 'members')
      return `is one of the members ${String(detail['voters']).split(' ').map(nameOf).sort().join(' ')}`;
    if (kind !== 'role') return null;
    const { role, leader, term } = detail;
    if (role === 'candidate' || role === 'leader') return `is ${role} in term ${term}`;
    return leader === null ? null : `is ${role} of ${nameOf(leader)} in term ${term}`;
  }

  private nameOf(id: NodeId): string {
    return NAMES[this.room.rankOf(id)!]!;
  }
}

test.each(readdirSync(FOLDER))('%s', async (name) => {
  const path = fileURLToPath(new URL(name, FOLDER));
  const scripted = new ScriptedClass();
  const lines = readFileSync(path, 'utf8').split('\n');
  const played = lines.flatMap((line) => {
    if (line.startsWith(' ')) return [];
    if (line === '' || line.startsWith('#')) return [line];
    const [command = '', ...words] = line.split(' ');
    return [line, ...scripted.run(command, words).map((happened) => `    ${happened}`)];
  });
  await expect(played.join('\n')).toMatchFileSnapshot(path);
});
