import { describe, expect, test, vi } from 'vitest';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import { ResultPresenter } from '#client/session/teacher/activity/result-presenter.ts';
import type { TaughtRoom } from '#client/session/teacher/taught-room.ts';
import { defaultSettings, answerTextOf } from '#src/lesson/lab-kit/lab.ts';
import lab from '#src/course/labs/did-it-arrive/lab.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { type ClassRound, roundToChange } from '#src/simulator/what-if/round-to-change.ts';
import { type SimulatedRound, whatIf } from '#src/simulator/what-if/what-if.ts';

const worker = vi.hoisted(() => ({ answers: true }));

// The same simulator, without the worker around it.
vi.mock('#client/session/loading/simulator.ts', () => ({
  roundToChange: (_lab: string, played: ClassRound) =>
    worker.answers ? Promise.resolve(roundToChange(lab, played)) : new Promise(() => {}),
  playAgain: (_lab: string, round: SimulatedRound) => () => Promise.resolve(whatIf(lab, round)),
}));

const SIZE = 7;
const settings = defaultSettings(lab);
const answers = lab
  .question(settings as never, SIZE)
  .answers.map((answer) => ({ text: answerTextOf(answer), isRight: typeof answer !== 'string' }));
const RIGHT = answers.find(({ isRight }) => isRight)!.text;
const WRONG = answers.find(({ isRight }) => !isRight)!.text;
const { story } = playRound(lab, settings, 1, { nodes: SIZE, reportLossShare: 0, withStory: true });

function tell(some: Partial<TeacherActivityView>) {
  const timeouts: (() => void)[] = [];
  const timers = { after: (_ms: number, callback: () => void) => timeouts.push(callback) };
  const room = { usesBrowserStorage: false, observer: { roomConnection: { timers } } } as unknown as TaughtRoom;
  const teller = new ResultPresenter(room, () => {});
  const played = { name: lab.name, round: 1, settings, size: SIZE, answers, result: 'Ours.', story, outcome: RIGHT };
  const activity = { ...played, endings: [], isCounted: true, ...some } as TeacherActivityView;
  return {
    teller,
    activity,
    timeouts,
    view: () => teller.view(activity),
    move: (by: number) => teller.move(activity, by),
  };
}

describe('a result', () => {
  test('is told from its headline to the whole picture, and no further in either direction', async () => {
    const { view, move } = tell({});
    expect(
      view()
        .steps.map(({ kind }) => kind)
        .join(),
    ).toMatch(/^headline,(moment,)+(verdict,)*idea,whole$/);
    await move(-1);
    expect(view()).toMatchObject({ index: 0, round: { source: 'own', story } });
    await move(Infinity);
    await move(-1);
    expect(view().steps[view().index]).toEqual({ kind: 'idea' });
  });

  test('begins with its headline, however far the one before was told', async () => {
    const { teller, activity, move } = tell({});
    await move(2);
    expect(teller.view({ ...activity, round: 2 }).index).toBe(0);
  });

  test('that missed the point goes on with a simulated round that makes it', async () => {
    const { view, move } = tell({ outcome: WRONG });
    await move(1);
    const { round, steps, index } = view();
    expect(steps[index]).toEqual({ kind: 'another round' });
    expect(round).toMatchObject({ source: 'simulator', story: { moments: expect.any(Array) } });
    const [wanted, sold] = round.result!.match(/\d+/g)!.map(Number);
    expect(sold).toBeGreaterThan(wanted!);
  });

  test('prefers a real team that has made the point to the simulator', () => {
    const endings = [WRONG, WRONG, RIGHT].map((outcome, team) => ({ team, outcome, result: `Team ${team}.`, story }));
    const { view } = tell({ outcome: WRONG, endings: endings as never });
    expect(view().round).toMatchObject({ source: 'another team', team: 2, result: 'Team 2.' });
  });

  test('is no exception if the teacher has stepped in', () => {
    expect(tell({ outcome: WRONG, isCounted: false }).view().round.source).toBe('own');
  });

  test('tells the class’s own round if the simulator doesn’t answer', async () => {
    worker.answers = false;
    const { view, move, timeouts } = tell({ outcome: WRONG });
    const moved = move(1);
    for (const timeOut of timeouts) timeOut();
    await moved;
    expect(view()).toMatchObject({ index: 1, round: { source: 'own', result: 'Ours.' } });
  });
});
