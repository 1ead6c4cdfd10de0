import { type MessageLooks, bodyIfType, type OwnPictures, type PlayerView } from '../../../lesson/lab-kit/lab.ts';
import type { Actor, Arrow, Thing, TimePicture } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import type { LabTypes } from './generals.ts';

const ATTACKS: Thing = { sign: 'attack', text: say`attacks`, tone: 'blue' };
const STAYS: Thing = { sign: 'home', text: say`stays`, tone: 'pink' };

export const messenger = (number: number): Thing => ({ text: say`${number}` });

export function general({ id, reported: { attacks } }: Pick<PlayerView<LabTypes>, 'id' | 'reported'>): Actor {
  if (attacks === undefined) return { id };
  const decision = attacks ? ATTACKS : STAYS;
  return { id, tone: decision.tone, holds: [decision] };
}

/** Each message leaves when the one before has arrived. */
export const conversation = (
  generals: readonly Actor[],
  arrows: readonly Arrow[],
  length = arrows.length,
): TimePicture => ({
  kind: 'time',
  until: length + 0.1,
  lanes: generals.map((actor) => ({ actor, spans: [] })),
  arrows: arrows.map((arrow, i) => ({ ...arrow, at: i + 0.1, arrivesAt: i + 1 })),
});

export const pictures: OwnPictures<LabTypes> = {
  setUp: ({ loss, isLate }) =>
    conversation(
      [
        { id: 'you', sign: 'person', role: say`You` },
        { id: 'partner', sign: 'person', role: say`Partner` },
      ],
      [
        { from: 'you', to: 'partner', carries: { text: say`1: Attack?` } },
        { from: 'partner', to: 'you', carries: { text: say`2: Yes!` } },
        {
          from: 'you',
          to: 'partner',
          carries: { text: say`3: Got it` },
          fate: loss > 0 ? 'lost' : isLate ? 'flying' : undefined,
        },
      ],
    ),
  topRowCount: 0,
  actorOf: ({ id, reported }) => ({
    id,
    holds: reported.attacks === undefined ? [] : [{ sign: 'yes', text: say`decided` }],
  }),
  secretsOf: general,
  inPublic: () => ({ sign: 'letter' }),
  carriedBy: (message) => {
    const body = bodyIfType(message, 'plan');
    return body ? messenger(body.number) : null;
  },
};

export const labels: MessageLooks<LabTypes> = { plan: ({ number }) => `message ${number}` };

export const decisionLabel = (_id: string, { attacks }: Partial<LabTypes['reported']>) =>
  attacks === undefined ? null : attacks ? 'attacks' : 'stays home';
