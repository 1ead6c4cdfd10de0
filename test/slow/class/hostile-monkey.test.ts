import { expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { REPORT_KIND } from '#src/lesson/lab-kit/report.ts';
import { PLAYS_ALL } from '../../support/tries.ts';
import { attackOf, type Attack, shrinkAttack } from '../../support/virtual/monkey/hostile/attack.ts';
import { AttackedRoom } from '../../support/virtual/monkey/hostile/attacked-room.ts';
import { playAttack } from '../../support/virtual/monkey/hostile/play-attack.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** `npm run soak -- monkey` plays many more attacks. */

/** Each has once broken an invariant. A pick draws from the schemas, so its lie may change when they do. */
const ATTACKS: { readonly [story: string]: Attack } = {
  'the extreme of a rumour': {
    seed: 'rumours-3781',
    students: 7,
    activity: 'rumours',
    moves: [{ kind: 'repeats one extreme', moment: 'just after the start', pick: 108393 }],
  },
  'a promise of more edits that never come': {
    seed: 'board-128',
    students: 7,
    activity: 'board',
    moves: [
      { kind: 'falls silent', moment: 'just before the start', pick: 54672 },
      { kind: 'repeats one extreme', moment: 'just before the end', pick: 785222 },
    ],
  },
  'a false report of which edits a node has': {
    seed: 'scene-15',
    students: 7,
    activity: 'class lab',
    moves: [{ kind: 'falsifies its annotations', moment: 'just before the start', pick: 327549 }],
  },
  'a false report of an edit': {
    seed: 'scene-92',
    students: 7,
    activity: 'class lab',
    moves: [{ kind: 'falsifies its annotations', moment: 'just before the start', pick: 118480 }],
  },
};

test.for(Object.keys(ATTACKS))('%s breaks no invariant', async (story) => {
  const { broken, log } = await playAttack(ATTACKS[story]!);
  expect([...broken.keys()], log.join('\n')).toEqual([]);
});

const ATTACKED_LABS = PLAYS_ALL ? TEAM_LABS.map(({ name }) => name) : ['traitors'];

test.for(ATTACKED_LABS)('%s: one hostile student among 28 breaks no invariant', async (activity) => {
  const { broken, log } = await playAttack(attackOf(`${activity}-0`, { activity, students: 28 }));
  expect([...broken.keys()], log.join('\n')).toEqual([]);
});

async function startRumours(moves: Attack['moves']): Promise<AttackedRoom> {
  const attacked = new AttackedRoom(await openClass(), { students: 7, moves }, /* playsAlong */ true);
  await attacked.start();
  attacked.strike('early', 'rumours');
  await attacked.room.teacher.startLab('rumours', { way: 'tree' });
  return attacked;
}

test('false vector clocks don’t make a result wait for events that never come', async () => {
  const { room } = await startRumours([{ kind: 'falsifies vector clocks', moment: 'early', pick: 0 }]);
  const { teacher, world } = room;
  await room.until('the end of the last step', () => {
    const { steps, cards } = teacher.shows.activity!;
    return steps.at(-2)!.isDone && cards.every(({ isDone }) => isDone);
  });
  const endedAt = world.now;
  await teacher.reaches('result');
  expect(world.now - endedAt).toBeLessThan(2_000);
});

test('‘Class’ names a node whose report is invalid, until it’s removed', async () => {
  const { room, hostile } = await startRumours([]);
  const [{ teacher }, { student }] = [room, hostile];
  const detail = { round: (await student.reaches('play')).round, rumour: 7 };
  await student.act(() => hostile.record({ type: 'annotation', protocol: 'rumours', kind: REPORT_KIND, detail }));
  await room.pass(1_000);
  expect(teacher.shows.invalidReporters).toEqual([student.id]);
  await teacher.act(({ session }) => session.removeNodes([student.id]));
  await room.pass(1_000);
  expect(teacher.shows.invalidReporters).toEqual([]);
});

test('an attack shrinks to the moves that it needs', async () => {
  const attack = attackOf('shrinking');
  const needed = attack.moves.slice(1, 3);
  const { moves } = await shrinkAttack(attack, async (shorter) => needed.every((move) => shorter.moves.includes(move)));
  expect(moves).toEqual(needed);
});
