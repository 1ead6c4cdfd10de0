import { expect, test } from 'vitest';
import { CATALOGUE } from '#src/course/catalogue.ts';
import template from '#src/course/template/lab.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings, setting } from '#src/lesson/lab-kit/question.ts';
import { RoundState } from '#src/lesson/lab-kit/round.ts';
import { reopenIfChanged } from '#src/lesson/lead/opening.ts';
import { labQuestion } from '#src/lesson/lead/question.ts';
import { newLead } from '#src/lesson/lead/state.ts';
import { NO_LESSON, teamLabOf } from '#src/room/lesson.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';

const FIRST: TeamLab = { ...template, name: 'mine', title: 'Mine' };

test.for<[string, Partial<TeamLab>, string]>([
  ['stays open if only its protocol has changed', { create: () => ({}) }, 'play'],
  [
    'is opened anew if it has other answers',
    { question: () => ({ ...FIRST.question({}, 3), answers: ['Ja'] }) },
    'ask',
  ],
  ['is opened anew if it has a new setting', { settings: { ...FIRST.settings, fee: setting('Fee', [0]) } }, 'ask'],
  ['is opened anew if its step is gone', { steps: () => [] }, 'ask'],
])('after a save, a lab %s', ([_what, changes, phase]) => {
  const asked = labQuestion(FIRST, defaultSettings(FIRST), INITIAL_ROOM_STATE.choices, [], 7, 1);
  const activity = { ...asked, phase: 'play', step: 1 } as const;
  const lab = { ...FIRST, ...changes };
  const { state } = reopenIfChanged({
    ...newLead({ seed: '', catalogue: CATALOGUE, hasProjector: true, now: 0, wallClockMs: 0 }),
    room: { ...INITIAL_ROOM_STATE, lesson: { ...NO_LESSON, activity, lastNumber: 1 } },
    openLab: { lab, reports: new RoundState(lab, activity) },
  });
  const settings = defaultSettings(lab);
  expect(teamLabOf(state.room.lesson)).toMatchObject({ phase, settings });
});
