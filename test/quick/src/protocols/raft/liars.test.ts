import { describe, expect, test } from 'vitest';
import { MAX_EPOCH } from '#src/room/founding.ts';
import type { Raft } from '#src/protocols/raft/contract.ts';
import { withHash } from '#src/protocols/raft/configuration.ts';
import { MAX_LOG_LENGTH, MAX_TERM_JUMP } from '#src/protocols/raft/member.ts';
import { MAX_CARRIED_OVER, MAX_ENTRIES, memberName, type Configuration } from '#src/protocols/raft/messages.ts';
import { MAX_VALUE_DEPTH } from '#src/protocols/store/commands.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { DELAY_MS } from '../../../../support/simulated/ranked-class.ts';
import { StoreClass } from '../../../../support/simulated/store-class.ts';

const DONE = { ok: true };
const LIAR = 4;
const HONEST = [0, 1, 2, 3];

/** The liar sends an `append` to everybody else. */
function append(room: StoreClass, some: object, to = HONEST): void {
  room.step(LIAR, ({ elections }) => {
    const usual = { what: 'append' as const, term: 1, prevIndex: 0, prevTerm: 0, entries: [], commit: 0 };
    for (const rank of to) elections.rpc.ask(room.id(rank), { ...usual, ...some }, () => {});
  });
  room.runFor(30);
}

function configurationOfLiar(room: StoreClass, some: object): Configuration {
  const by = { id: room.id(LIAR), incarnation: 1 };
  const members = room.ranks.map((rank) => memberName(room.id(rank), 1));
  const usual = { epoch: 1, by, lineage: 'mine', term: 1, entriesBefore: 0, members, slowdown: 1, state: null };
  return withHash({ ...usual, ...some } as Configuration);
}

/** The liar tells everybody else of the class's first configuration. */
function begin(room: StoreClass, some: object): void {
  const next = configurationOfLiar(room, some);
  room.step(LIAR, ({ elections }) =>
    HONEST.forEach((rank) => elections.rpc.announceConfiguration(room.id(rank), next)),
  );
  room.runFor(200);
}

function removeLiar(room: StoreClass): void {
  room.crash(LIAR);
  for (const rank of HONEST) {
    room.unlink(LIAR, rank);
    const others = HONEST.filter((other) => other !== rank).map((other) => room.id(other));
    room.step(rank, ({ elections }) => elections.afterRemoval(others));
  }
}

function expectWorkingStore(room: StoreClass, ranks = HONEST): void {
  for (const rank of ranks) {
    expect(room.ended(room.put(rank, 'x', rank))).toEqual(DONE);
    expect(room.ended(room.get(ranks[0]!, 'x'))).toEqual({ ok: true, value: rank });
  }
}

describe('CONFIG-11 no number from outside uses up a counter', () => {
  test('the highest term is ignored', () => {
    const room = new StoreClass();
    append(room, { term: Number.MAX_SAFE_INTEGER });
    room.runFor(3_000);
    expectWorkingStore(room);
  });

  test('a student’s Raft that jumps to the highest term is stopped, and nothing of it is saved', () => {
    const room = new StoreClass();
    const jumps: Raft = (host) => ({ start: () => host.persist({ term: Number.MAX_SAFE_INTEGER }) });
    for (const rank of room.ranks) {
      expect(() => room.step(rank, ({ elections }) => elections.useRaft(jumps))).toThrowErrorMatchingInlineSnapshot(
        `[Error: It jumped from term 3 to term 9007199254740991.]`,
      );
      room.step(rank, ({ elections }) => elections.useRaft());
    }
    expectWorkingStore(room);
  });

  test.each([
    ['epoch', { epoch: MAX_EPOCH }],
    ['term', { term: MAX_CARRIED_OVER }],
    ['index', { entriesBefore: MAX_CARRIED_OVER }],
  ])('after a configuration with the highest %s comes another', (_what, some) => {
    const room = new StoreClass({ founded: false });
    begin(room, some);
    expect(room.of(0).elections.configuration).toMatchObject(some);
    room.runFor(3_000);
    room.step(1, ({ elections }) => elections.elect());
    room.runFor(1_000);
    expect(room.leader).toBe(1);
    expectWorkingStore(room);
  });
});

describe('CONFIG-11 what is saved has been checked', () => {
  test('a configuration whose state is no tree is refused', () => {
    const room = new StoreClass({ founded: false });
    begin(room, { state: 5 });
    expect(room.of(0).elections.configuration).toBeNull();
    expectWorkingStore(room);
  });

  test('the deepest value that the store takes also fits into the next configuration', () => {
    const room = new StoreClass();
    const nested = (depth: number): Json => (depth === 0 ? 1 : [nested(depth - 1)]);
    expect(room.ended(room.put(0, 'deep', nested(MAX_VALUE_DEPTH + 1)))).toMatchObject({ reason: 'bad-value' });
    expect(room.ended(room.put(0, 'deep', nested(MAX_VALUE_DEPTH)))).toEqual(DONE);
    room.step(1, ({ elections }) => elections.elect());
    room.runFor(1_000);
    expect(room.ended(room.get(2, 'deep'))).toEqual({ ok: true, value: nested(MAX_VALUE_DEPTH) });
  });

  test('a liar can’t fill a disk with its log, and the class gets past a log that is full', () => {
    const room = new StoreClass();
    const term = room.of(0).elections.state().term + 1;
    const entry = { term, command: { client: 'liar', number: 1, does: 'put', key: '', value: '' } };
    const batch = MAX_LOG_LENGTH / Math.ceil(MAX_LOG_LENGTH / MAX_ENTRIES);
    for (let prevIndex = 0; prevIndex < 11_000; prevIndex += batch)
      append(room, { term, prevIndex, prevTerm: prevIndex === 0 ? 0 : term, entries: Array(batch).fill(entry) });
    room.crash(LIAR);
    room.runFor(5_000);
    expectWorkingStore(room);
  });

  test('a state that lies about a node’s last write doesn’t swallow that node’s next ones', () => {
    for (const number of [1_000, Number.MAX_SAFE_INTEGER]) {
      const room = new StoreClass({ founded: false });
      const clients = [[`${room.id(0)}.1.call`, { number, reply: { ok: true, value: null } }]];
      begin(room, { state: { ...room.of(0).kv.stateMachine.snapshot(), clients } });
      expect(room.of(0).elections.configuration!.lineage).toBe('mine');
      room.runFor(3_000);
      expectWorkingStore(room);
    }
  });
});

describe('CONFIG-12 after a removal, a class that can’t elect anybody founds a new configuration', () => {
  const onlyLiar = (room: StoreClass) => [memberName(room.id(LIAR), 1)];

  test.each<[string, (room: StoreClass) => void]>([
    ['the liar was its only member', (room) => begin(room, { members: onlyLiar(room), epoch: MAX_EPOCH, slowdown: 3 })],
    [
      'every node is in another configuration, and each of those is newer than the one before',
      (room) => {
        for (const rank of HONEST) {
          const some = { members: onlyLiar(room), lineage: `lineage${rank}`, epoch: 1 + (rank * MAX_EPOCH) / 4 };
          room.step(LIAR, ({ elections }) =>
            elections.rpc.announceConfiguration(room.id(rank), configurationOfLiar(room, some)),
          );
        }
        room.runFor(2 * DELAY_MS);
      },
    ],
    [
      'the members’ terms are too far apart',
      (room) => {
        begin(room, {});
        room.step(LIAR, ({ elections }) => elections['enter'](room.of(0).elections.configuration!, false));
        for (const rank of HONEST)
          for (let jumps = 1; jumps <= 2 * rank; jumps++) append(room, { term: jumps * MAX_TERM_JUMP }, [rank]);
      },
    ],
  ])('%s', (_how, attack) => {
    const room = new StoreClass({ founded: false });
    attack(room);
    removeLiar(room);
    room.runFor(5_000);
    expect(room.leader).toBeNull();
    room.runFor(5_000);
    expectWorkingStore(room);
  });

  test('but not the smaller side of a split class', () => {
    const room = new StoreClass({ nodes: 7 });
    room.split([0, 1], { cut: true });
    room.crash(LIAR);
    const { lineage } = room.of(0).elections.configuration!;
    for (const rank of room.living) {
      const others = room.living.filter((other) => other !== rank).map((other) => room.id(other));
      room.step(rank, ({ elections }) => elections.afterRemoval(others));
    }
    room.runFor(40_000);
    expect(room.living.map((rank) => room.of(rank).elections.configuration!.lineage)).toEqual(Array(6).fill(lineage));
  });
});
