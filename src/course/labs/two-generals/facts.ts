import type { Facts, PlayerGroup, Seen } from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Arrow } from '../../../room/slides/slide.ts';
import { type LabTypes, RIDE_MS } from './generals.ts';

export const NO_NUMBER_IS_ENOUGH = 'No number is enough';

export const attackerCount = (pair: PlayerGroup<LabTypes>) => pair.filter(({ reported }) => reported.attacks).length;

export interface PairFacts {
  readonly generals: PlayerGroup<LabTypes>;
  /** Those that set out. One that is `flying` was still on its way when its receiver decided. */
  readonly messengers: readonly (Pick<Arrow, 'from' | 'to' | 'fate'> & { readonly number: number })[];
  /** A general that decided against the plan. */
  readonly rebel: NodeId | undefined;
}

export interface GeneralsFacts extends Facts {
  readonly settings: LabTypes['settings'];
  readonly learner: NodeId | undefined;
  readonly pairs: readonly PairFacts[];
}

function pairFactsOf(generals: PlayerGroup<LabTypes>, { messages, isLate, loss }: LabTypes['settings']): PairFacts {
  const messengers: PairFacts['messengers'][number][] = [];
  const endedAt = Math.max(...generals.map(({ reportedAt }) => reportedAt.attacks ?? 0));
  for (let number = 1; number <= messages; number++) {
    const [sender, receiver] = number % 2 === 1 ? generals : [generals[1], generals[0]];
    if ((sender.reported.lastSent ?? 0) < number) break;
    const isTooLate = isLate && number === messages;
    const hasArrived = (receiver.reported.lastReceived ?? 0) >= number && !isTooLate;
    const isOverdue = loss > 0 && !isTooLate && endedAt > (sender.reportedAt.lastSent ?? 0) + 2 * RIDE_MS;
    messengers.push({
      number,
      from: sender.id,
      to: receiver.id,
      fate: hasArrived ? undefined : isOverdue ? 'lost' : 'flying',
    });
  }
  const last = messengers[messages - 1];
  const shouldAttack = (id: NodeId) => last !== undefined && (last.from === id || last.fate === undefined);
  return {
    generals,
    messengers,
    rebel: generals.find(({ id, reported }) => reported.attacks !== shouldAttack(id))?.id,
  };
}

const pairsWith = (attackers: number, pairs: Seen<LabTypes>['groups']) =>
  pairs.filter((pair) => attackerCount(pair) === attackers).length;

function summaryOf(pairs: Seen<LabTypes>['groups'], loss: number): string {
  const [alone, together, all] = [pairsWith(1, pairs), pairsWith(2, pairs), pairs.length];
  if (alone === 1) return `${together} of ${all} pairs attacked together, and 1 general attacked alone.`;
  if (alone > 1) return `${together} of ${all} pairs attacked together, and ${alone} generals attacked alone.`;
  return loss > 0
    ? `${together} of ${all} pairs attacked together. One lost message could have left a general to attack alone.`
    : `${together} of ${all} pairs attacked together, and nobody attacked alone.`;
}

export function analyse({ groups: pairs, settings, learner }: Seen<LabTypes>): GeneralsFacts {
  const { messages, loss } = settings;
  const togetherCount = pairsWith(2, pairs);
  return {
    settings,
    learner,
    pairs: pairs.map((pair) => pairFactsOf(pair, settings)),
    // If every pair attacked together, the plan's messages were enough this time.
    outcome: togetherCount !== pairs.length ? NO_NUMBER_IS_ENOUGH : loss === 0 ? '1' : `${messages}`,
    summary: summaryOf(pairs, loss),
  };
}
