import { TEAM_LABS } from '#src/course/contents.ts';
import { isOk } from '#src/protocols/store/commands.ts';
import type { AcquireOutcome } from '#src/protocols/store/lock.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import type { NodeId, Milliseconds } from '#src/node/vocabulary.ts';
import { Classroom, withoutFrames, type Student } from '../support/tabs/classroom.ts';
import { hostNodes } from '../support/tabs/crowd.ts';
import { lessonOf, playToTheEnd, startRound } from '../support/tabs/played-lab.ts';
import { type Observed, Teacher } from '../support/tabs/teacher.ts';
import { put } from '../support/tabs/store-tabs.ts';
import { until } from '../support/until.ts';
import { none, told, type Soak, type SoakOptions } from './soak.ts';

/** Together more than a full mesh takes, and as many as two cores carry. */
const TABS = 5;
const PAGES_OF_NODES = 5;
const A_PAGE = 11;
const NODES = TABS + PAGES_OF_NODES * A_PAGE;

const LINKED_WITHIN_MS: Milliseconds = 30_000;

/** Asking sixty nodes keeps them busy. The longest lab takes three minutes. */
const SLOWLY = { deadlineMs: 300_000, everyMs: 1_000 };

/** A large class, linked by WebRTC, uses its store, plays one lab after the other in teams, and uses the store again. Each trial is a lab. */
export const lecture: Soak = async ({ trials, first, tell }) => {
  const classroom = await Classroom.open();
  try {
    const teacher = await Teacher.of(classroom);
    const crowds = Array.from({ length: PAGES_OF_NODES }, () => hostNodes(classroom, A_PAGE));
    const students = (await Promise.all([classroom.join(TABS, undefined, withoutFrames), ...crowds])).flat();
    // The others decide by themselves.
    const inTabs = students.slice(0, TABS);
    await teacher.watches(NODES);
    tell(`${NODES} nodes have joined`);
    const refusedBefore = await useTheStore(students, tell);

    const linkedMs: Milliseconds[] = [];
    const mendedMs: Milliseconds[] = [];
    const broken: string[] = [];
    for (const { name } of TEAM_LABS.slice(first, first + trials)) {
      // A lab may have crashed a third of the class. Its teacher would now talk about the result.
      const endedAt = performance.now();
      await until(async () => isCalm(await teacher.observe()), { what: 'links that are back', ...SLOWLY });
      const since = performance.now();
      mendedMs.push(since - endedAt);
      await teacher.callConsole('open', [name]);
      await until(async () => areLinked(await teacher.observe()), { what: 'linked teams', ...SLOWLY });
      linkedMs.push(performance.now() - since);
      await startRound(teacher);
      const { result, teams } = await playToTheEnd(teacher, inTabs, SLOWLY).catch(async () => {
        tell(`${name} is stuck: ${JSON.stringify((await lessonOf(teacher))?.steps)}`);
        return { result: null, teams: [] };
      });
      if (result === null) broken.push(name);
      tell(
        `${name}: linked after ${Math.round(linkedMs.at(-1)!)} ms, over after ${Math.round((performance.now() - since) / 1_000)} s; ${teams.length} teams: ${result}`,
      );
      await teacher.callConsole('close', []);
    }
    const refused = refusedBefore + (await useTheStore(students, tell));
    return [
      none('calls that the store got wrong', refused),
      { figure: 'from the question to all links', value: Math.max(...linkedMs), unit: 'ms', atMost: LINKED_WITHIN_MS },
      told('before that, until broken links were back', Math.max(...mendedMs), 'ms'),
      { figure: 'labs without a result', value: broken.length, unit: broken.join(', '), atMost: 0 },
    ];
  } finally {
    await classroom.close();
  }
};

/** Everybody writes, the leader crashes, and two want one lock. @returns how many calls ended wrongly */
async function useTheStore(students: readonly Student[], tell: SoakOptions['tell']): Promise<number> {
  let since = performance.now();
  const took = (what: string) => {
    tell(`${what} after ${Math.round(performance.now() - since)} ms`);
    since = performance.now();
  };
  const crowned = async (all: readonly Student[]) => {
    const states = await Promise.all(all.map((student) => student.run((net) => net.election.state())));
    const isAgreed = new Set(states.map(({ leader }) => leader)).size === 1;
    return isAgreed && all[states.findIndex(({ role }) => role === 'leader')];
  };
  const first = await put(students[0]!, 'begun', true);
  took('the store answers');
  const leader = await until(() => crowned(students), { what: 'a leader', ...SLOWLY });
  took('everybody knows the leader');
  const puts = await Promise.all(students.map((student, i) => put(student, `by ${i}`, i)));
  took(`the store has taken ${puts.filter(isOk).length} of ${NODES} writes`);

  await leader.call('crash');
  const others = students.filter((student) => student !== leader);
  await until(() => crowned(others), { what: 'another leader', ...SLOWLY });
  took('the leader has crashed, and everybody knows the next one');
  const [holder, rival] = [others[0]!, others.at(-1)!];
  const acquire = (student: Student, waitMs: Milliseconds) =>
    student.run((net, ms) => net.lock.acquire('chalk', { waitMs: ms }), waitMs);
  const release = (student: Student, held: AcquireOutcome) =>
    'token' in held ? student.run((net, token) => net.lock.release('chalk', token), held.token) : held;
  const held = await acquire(holder, 10_000);
  const isShared = isOk(await acquire(rival, 0));
  const locks = [await release(holder, held), await release(rival, await acquire(rival, 10_000))];
  took(`one lock has had ${locks.filter(isOk).length} holders, ${isShared ? 'at once' : 'one after the other'}`);
  await leader.call('restart');
  return [first, ...puts, ...locks].filter((outcome) => !isOk(outcome)).length + Number(isShared);
}

const isCalm = ({ links }: Observed) => links.every(({ fromA, fromB }) => ![fromA, fromB].includes('connecting'));

/** Whether the members of each team report their links to each other as open. */
function areLinked({ lesson, links }: Observed): boolean {
  const open = new Set(
    links.flatMap(({ a, b, fromA, fromB }) => (fromA === 'open' && fromB === 'open' ? [a + b] : [])),
  );
  const isOpen = (a: NodeId, b: NodeId) => a >= b || open.has(a + b);
  return teamLabOf(lesson)!.teams.every((team) => team.every((a) => team.every((b) => isOpen(a, b))));
}
