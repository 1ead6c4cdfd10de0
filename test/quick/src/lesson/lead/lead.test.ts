import { expect, test } from 'vitest';
import { CATALOGUE } from '#src/course/catalogue.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { RoundState } from '#src/lesson/lab-kit/round.ts';
import { castGroups, simulatedNeededFor } from '#src/lesson/lead/casting.ts';
import { update } from '#src/lesson/lead/lead.ts';
import { MAX_START_OVERS } from '#src/lesson/lead/playing.ts';
import { type Attendee, type Availability, NO_ATTENDANCE } from '#src/lesson/lead/presence.ts';
import { labQuestion } from '#src/lesson/lead/question.ts';
import { withStartingTask } from '#src/lesson/lead/starting.ts';
import { type LeadState, newLead } from '#src/lesson/lead/state.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { TeamLabActivity } from '#src/room/activity/activity.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { SIMULATED_LABS } from '../../../../support/simulated/lab-variants.ts';

/** What is easier to see in the lead's own values. `slow/class/absent-players.test.ts` has it in a class. */

const RUMOURS = SIMULATED_LABS.find(({ name }) => name === 'rumours')!;

const attendee = (index: number, availability: Availability, isSimulated = false): Attendee => ({
  id: testNodeId(index),
  availability,
  isSimulated,
});

function questionFor(lab: TeamLab, nodes: readonly Attendee[], classSize = nodes.length): TeamLabActivity {
  const ids = nodes.map(({ id }) => id);
  return labQuestion(lab, defaultSettings(lab), INITIAL_ROOM_STATE.choices, ids, classSize, 1);
}

function leadOf(activity: TeamLabActivity): LeadState {
  const state = newLead({ seed: '', catalogue: CATALOGUE, hasProjector: false, now: 0, wallClockMs: 0 });
  return {
    ...state,
    room: { ...state.room, lesson: { ...state.room.lesson, activity } },
    labs: new Map([[RUMOURS.name, RUMOURS]]),
    openLab: { lab: RUMOURS, reports: new RoundState(RUMOURS, activity) },
  };
}

test.for(SIMULATED_LABS)('with a third of 28 asleep, all others play $name, and no sleeper does', (lab) => {
  const sleepers = Array.from({ length: 9 }, (_, i) => attendee(i, i % 2 === 0 ? 'hidden' : 'suspended'));
  const awake = Array.from({ length: 19 }, (_, i) => attendee(100 + i, 'ready'));
  const nodes = [...sleepers, ...awake];
  const activity = questionFor(lab, nodes);

  const count = simulatedNeededFor(lab, activity, { ...NO_ATTENDANCE, nodes }, /* isStartOver */ false);
  const simulated = Array.from({ length: count }, (_, i) => attendee(200 + i, 'ready', /* isSimulated */ true));
  const groups = castGroups(lab, activity, { ...NO_ATTENDANCE, nodes: [...nodes, ...simulated] }, new Random('cast'));

  expect(nodes.filter(({ id }) => groups.flat().includes(id))).toEqual(awake);
});

test('‘Play’ stops asking for simulated students who never come', () => {
  const nodes = [0, 1, 2, 3].map((i) => attendee(i, 'ready'));
  const attendance = { ...NO_ATTENDANCE, nodes, simulated: { count: 0, pendingCount: 0, spareCount: 10 } };
  let state = withStartingTask(leadOf(questionFor(RUMOURS, nodes, 7)), /* isStartOver */ false);
  for (let tick = 0; tick < 10; tick++) state = update({ ...state, attendance }, { type: 'tick' }).state;
  expect([state.task, state.room.lesson.activity]).toMatchObject([null, { phase: 'ask', size: 4 }]);
});

test('LEAD-7 a round’s result is worked out once', () => {
  // No group is left, and the round can't start over again.
  const state = leadOf({ ...questionFor(RUMOURS, [], 7), phase: 'play' });
  const ending = update({ ...state, startOvers: { lostPlayers: [], count: MAX_START_OVERS } }, { type: 'tick' });
  expect(ending.effects).toMatchObject([{ type: 'conclude' }]);
  expect(update(ending.state, { type: 'tick' }).effects).toEqual([]);
});
