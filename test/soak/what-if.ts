import { TEAM_LABS, whyNoWhatIf } from '#src/course/contents.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { WhatIfResult } from '#src/simulator/what-if/what-if.ts';
import { Classroom } from '../support/tabs/classroom.ts';
import { playLab } from '../support/tabs/played-lab.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { told, type Soak } from './soak.ts';
import { WHAT_IF } from '../support/tabs/controls.ts';

const TABS = 3;
const SIMULATED_COUNT = 4;

/** Some labs send thousands of messages. Then these are spread over the round. */
const MAX_TRIED = 60;

/** Long rounds take long to repeat. */
const TRIED_MS = 10_000;

type Told = (Pick<WhatIfResult, 'result' | 'messages'> & { readonly isSimulated: boolean }) | null;

/** A class plays each lab, and the simulator repeats the round. Then one message after the other is lost, or arrives. */
export const whatIf: Soak = async ({ trials, first, tell }) => {
  const classroom = await Classroom.open();
  try {
    const teacher = await Teacher.of(classroom);
    const students = await classroom.join(TABS);
    await teacher.classmates(SIMULATED_COUNT);
    await teacher.watches(TABS + SIMULATED_COUNT);
    const ask = (changes: readonly MessageAction[]) => teacher.callConsole('whatIf', [changes]) as Promise<Told>;
    const found = { rounds: 0, offered: 0, repeated: 0, changed: 0 };
    for (let trial = 0; trial < trials; trial++)
      for (const { name } of TEAM_LABS.slice(first)) {
        const { result } = await playLab(teacher, students, name);
        const again = await ask([]);
        if (whyNoWhatIf(name) !== undefined) tell(`${name}: no messages`);
        else {
          found.rounds += 1;
          const buttons = [teacher.page, ...students.map(({ page }) => page)].map((page) =>
            page
              .getByRole('button', { name: WHAT_IF.open })
              .waitFor()
              .then(
                () => true,
                () => false,
              ),
          );
          if (again !== null && (await Promise.all(buttons)).every(Boolean)) found.offered += 1;
          const isRepeated = again?.isSimulated === false && again.result === result;
          if (isRepeated) found.repeated += 1;
          const other = again && (await otherEnding(again, ask));
          if (other) found.changed += 1;
          tell(`${name}: ${isRepeated ? '' : 'NOT REPEATED, '}${other ?? 'NO OTHER ENDING'}`);
        }
        await teacher.callConsole('close', []);
      }
    const without = (count: number) => 100 * (1 - count / found.rounds);
    return [
      told('rounds', found.rounds),
      { figure: 'rounds without ‘What if?’ on some page', value: without(found.offered), unit: '%', atMost: 0 },
      { figure: 'rounds that can’t be repeated', value: without(found.repeated), unit: '%', atMost: 10 },
      told('rounds that no message changes', without(found.changed), '%'),
    ];
  } finally {
    await classroom.close();
  }
};

/** The first ending that one changed message leads to, or else a reload after one. */
async function otherEnding(
  { result, messages }: NonNullable<Told>,
  ask: (changes: readonly MessageAction[]) => Promise<Told>,
): Promise<string | null> {
  const step = Math.max(1, Math.floor(messages.length / MAX_TRIED));
  const some = messages.filter((_message, i) => i % step === 0);
  const onTheWay = some.flatMap(({ number: message, lost }) =>
    (lost ? (['deliver'] as const) : (['lose', 'delay', 'repeat'] as const)).map((name) => ({ message, do: name })),
  );
  const reloads = some.map(({ number: message }) => ({ message, do: 'crash', node: 'sender' }) as const);
  for (const changes of [onTheWay, reloads]) {
    const until = performance.now() + TRIED_MS;
    for (const change of shuffled<MessageAction>(changes, Math.random)) {
      if (performance.now() > until) break;
      const other = await ask([change]);
      if (other?.result && other.result !== result)
        return `${change.do} ‘${messages[change.message]!.type}’: ${other.result}`;
    }
  }
  return null;
}
