import type { Concept, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { ideaSlide, verdictOn } from '../../../lesson/lab-kit/telling.ts';
import type { Actor, Arrow, Panel, Slide, StagePicture } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { countInState, isHalfDone, type SagaFacts } from './facts.ts';
import { REQUESTS, workerOf } from './pictures.ts';
import type { State, LabTypes } from './saga.ts';

const repeated = (state: State, count: number): State[] => Array.from({ length: count }, () => state);

const cafeOf = ({ team }: SagaFacts, states: readonly State[], arrows: Arrow[] = []): StagePicture => ({
  kind: 'stage',
  rows: [team.map(({ id }, step) => workerOf(id, step, states[step]))],
  arrows,
});

/** The first request of this type that reached each of the first `stepCount` nodes. */
const requestsOf = ({ team, arrived }: SagaFacts, type: 'do' | 'undo', stepCount: number): Arrow[] =>
  team.slice(0, stepCount).flatMap(({ id }) => {
    const request = arrived.find((message) => message.type === type && message.to === id);
    return request ? { from: request.from, to: id, carries: REQUESTS[type] } : [];
  });

const halfwaySlide = (facts: SagaFacts, doneCount: number): Slide => ({
  says: say`Each step was saved right away, before anybody knew if the next would work. Such a chain is a saga.`,
  panels: [
    {
      picture: cafeOf(facts, repeated('done', doneCount), requestsOf(facts, 'do', doneCount + 1)),
      verdict: { says: say`Anybody could see this half-done order` },
    },
  ],
});

/** The protocol has no locks, so the simulator can't play this. */
function objection({ team }: SagaFacts): Slide {
  const actors = team.map(({ id }, step): Actor => ({
    ...workerOf(id, step),
    ...(step === 0 ? { state: 'crashed' } : { holds: [{ sign: 'lock', text: say`reserved` }] }),
  }));
  return {
    says: say`Why not save all four steps together? Then each must keep its part reserved until the desk decides, and the desk may crash.`,
    panels: [
      {
        picture: { kind: 'stage', rows: [actors], arrows: [] },
        isImagined: true,
        title: say`all wait for the desk’s decision`,
        verdict: { says: say`Orders that need these parts wait, too`, tone: 'bad' },
      },
    ],
  };
}

function howUndone({ conductor, undoing }: LabTypes['settings'], requestCount: number): Words {
  if (requestCount > 0 && undoing === 'comes twice')
    return say`Each ‘undo’ came twice, but was carried out once: a compensation must be safe to repeat.`;
  if (requestCount > 0 && undoing === 'fails at first')
    return say`Each ‘undo’ failed at first, and was sent again: a compensation must be retried until it works.`;
  return conductor
    ? say`What is saved can’t be rolled back. So the desk saw to a compensation for each saved step, the last one first.`
    : say`What is saved can’t be rolled back. So ‘undo’ went back along the chain, and each saved step got a compensation.`;
}

function failedSlides(facts: SagaFacts, { id, indexInGroup: step }: PlayerView<LabTypes>): Slide[] {
  const states: State[] = [...repeated('undone', step), 'refused'];
  const undos = requestsOf(facts, 'undo', step);
  const compensated: Panel = {
    picture: cafeOf(facts, states, undos),
    verdict: { says: say`Made up for, but it still happened`, tone: 'pink' },
  };
  const ending: Slide = {
    says: say`${who(id)}’s step failed. So a new step (pink) made up for each one that was already done (blue).`,
    panels: [{ picture: cafeOf(facts, states) }],
  };
  const halfway = halfwaySlide(facts, step);
  return [
    // The first slide answers the question that the class was asked.
    ...(facts.settings.refused ? [ending, halfway] : [halfway, ending]),
    { says: howUndone(facts.settings, undos.length), panels: [compensated] },
    objection(facts),
    ideaSlide(concept(), { ...compensated, picture: cafeOf(facts, states) }),
  ];
}

function completedSlides(facts: SagaFacts): Slide[] {
  const { length } = facts.team;
  const failed: Panel = {
    picture: cafeOf(facts, [...repeated('undone', length - 1), 'refused']),
    isImagined: true,
    title: say`the last step fails`,
  };
  return [
    halfwaySlide(facts, 1),
    {
      says: say`This time, every step worked, and the order was completed.`,
      panels: [{ picture: cafeOf(facts, repeated('done', length), requestsOf(facts, 'do', length)) }],
    },
    {
      says: say`Had the last one failed, each earlier step would need a new one to make up for it: a compensation.`,
      panels: [failed],
    },
    objection(facts),
    ideaSlide(concept(), failed),
  ];
}

export function tell(facts: SagaFacts): Slide[] {
  const { team } = facts;
  if (countInState(team, 'done') === team.length) return completedSlides(facts);
  const failed = team.find(({ reported }) => reported.state !== 'undone');
  return failed?.reported.state === 'refused' && failed !== team[0] ? failedSlides(facts, failed) : [];
}

export function tellOne(
  { team }: SagaFacts,
  { reported: { state, opinion, triesAgain } }: PlayerView<LabTypes>,
): Words {
  if (isHalfDone(team)) return say`Your order ended half done.`;
  const feedback =
    typeof opinion === 'boolean'
      ? say`${verdictOn(opinion, false)}The others commit their steps without telling you. `
      : [];
  if (triesAgain) return say`${feedback}The card failed again, so the order was only half done for longer.`;
  const ownPart = {
    done: say`You did your step, and the order was completed.`,
    undone: say`You did your step, then made up for it because a later one failed.`,
    refused: say`Your step failed, so the earlier ones were undone.`,
    open: say`An earlier step failed, so your turn never came.`,
  };
  return say`${feedback}${ownPart[state ?? 'open']}`;
}

export const concept = (): Concept => ({
  name: 'compensation',
  definition:
    'if a saga can’t finish, a new step makes up for each committed one, in reverse order. Others may already have seen the half-done work',
  usedIn: 'Temporal’s Saga class records compensations, and runs them in reverse.',
  linkTitle: 'Garcia-Molina and Salem, Sagas, 1987',
  href: 'https://www.cs.cornell.edu/andru/cs711/2002fa/reading/sagas.pdf',
});
