import { afterAll, beforeAll, describe, expect } from 'vitest';
import { type AttackedTabs, joinAttackedTabs } from '../../support/attacks/attacked-tabs.ts';
import {
  beginBoard,
  removeHostile,
  sendExtremeEvents,
  sendExtremeLinkMessages,
  sendExtremeMessages,
  sendHighestClocks,
  untilClassWorks,
} from '../../support/attacks/extremes-in-tabs.ts';
import { forgiveAll } from '../../support/attacks/forgiving.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Classroom } from '../../support/tabs/classroom.ts';
import { playLab } from '../../support/tabs/played-lab.ts';

describe('a hostile tab sends every extreme message over real links', () => {
  let classroom: Classroom;
  let tabs: AttackedTabs;
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    tabs = await joinAttackedTabs(classroom, forgiveAll);
    await beginBoard(tabs);
  });
  afterAll(() => classroom?.close());

  step('every field of every protocol’s messages', () => sendExtremeMessages(tabs));
  step('the highest clocks in a frame, for itself and for others', () => sendHighestClocks(tabs));
  step('every field of the events that it reports to the teacher’s page', () => sendExtremeEvents(tabs));
  step('every field of the messages below the protocols, to the teacher’s page too', () =>
    sendExtremeLinkMessages(tabs),
  );

  step('once the teacher has removed it, the class works again', async () => {
    await removeHostile(tabs);
    await untilClassWorks(tabs);
  });

  step('and a lab comes to its result, without an error on any page', async () => {
    const { teacher, teacherErrors, victims } = tabs;
    expect((await playLab(teacher, victims, 'did-it-arrive')).result).toBeTruthy();
    expect([...teacherErrors, ...victims.flatMap(({ errors }) => errors)]).toEqual([]);
  });
});
