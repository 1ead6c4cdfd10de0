import { type MessageLooks, bodyIfType, type OwnPictures, type PlayerView } from '../../../lesson/lab-kit/lab.ts';
import type { Actor, Thing, StagePicture } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import type { LabTypes } from './terms.ts';

export const order = (attack: boolean): Thing =>
  attack ? { sign: 'attack', text: say`attack`, tone: 'blue' } : { sign: 'home', text: say`stay`, tone: 'pink' };

export const deed = (attacks: boolean): Thing => ({ ...order(attacks), text: attacks ? say`attacks` : say`stays` });

/** A traitor's decision doesn't count, so it isn't drawn. */
export function unmasked({ secret, reported: { attacks } }: PlayerView<LabTypes>): Partial<Actor> {
  if (secret.isTraitor) return { lies: true, role: say`traitor`, holds: [] };
  if (attacks === undefined) return {};
  return { tone: order(attacks).tone, holds: [deed(attacks)] };
}

const LOYAL: Actor = { id: 'loyal', sign: 'person', role: say`Loyal` };

const LYING_LIEUTENANT: StagePicture = {
  kind: 'stage',
  rows: [
    [{ id: 'commander', sign: 'person', role: say`Loyal commander`, leads: true, holds: [deed(true)] }],
    [LOYAL, { id: 'traitor', sign: 'person', role: say`Traitor`, lies: true }],
  ],
  arrows: [
    { from: 'commander', to: 'loyal', carries: order(true) },
    { from: 'commander', to: 'traitor', carries: order(true) },
    { from: 'traitor', to: 'loyal', carries: order(false) },
  ],
};

const LYING_COMMANDER: StagePicture = {
  kind: 'stage',
  rows: [
    [{ id: 'commander', sign: 'person', role: say`Lying commander`, leads: true, lies: true }],
    [LOYAL, { id: 'others', sign: 'people', role: say`The others` }],
  ],
  arrows: [
    { from: 'commander', to: 'loyal', carries: order(true) },
    { from: 'commander', to: 'others', carries: order(false) },
  ],
};

export const pictures: OwnPictures<LabTypes> = {
  setUp: ({ traitors }) => (traitors > 1 ? LYING_COMMANDER : LYING_LIEUTENANT),
  topRowCount: 1,
  // A decision would give away the true order, and the traitor, who has heard everybody first.
  actorOf: ({ id, indexInGroup }) => ({ id, leads: indexInGroup === 0 }),
  secretsOf: unmasked,
  carriedBy: (message) => {
    const body = bodyIfType(message, 'order');
    return body ? order(body.attack) : null;
  },
  // A traitor only passes an order on when its student taps, so a late letter would unmask it.
  inPublic: ({ from }, [commander]) => (from === commander.id ? { sign: 'letter' } : null),
};

/** Null stands for silence, or a false signature. */
export const orderWord = (attack: boolean | null) => (attack === null ? '–' : attack ? 'attack' : 'stay');

/** If a node has received more orders than this, a sentence counts them instead of listing them. */
const MAX_LISTED = 3;

export function ordersText(receivedOrders: readonly (boolean | null)[]): string {
  if (receivedOrders.length <= MAX_LISTED) return receivedOrders.map(orderWord).join(', ');
  const attackCount = receivedOrders.filter(Boolean).length;
  return `attack ${attackCount} times, stay ${receivedOrders.length - attackCount} times`;
}

export const labels: MessageLooks<LabTypes> = { order: ({ attack }) => orderWord(attack) };
