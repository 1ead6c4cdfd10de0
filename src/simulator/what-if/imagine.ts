import * as v from 'valibot';
import type { Imagine, World } from '../../lesson/lab-kit/facts.ts';
import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { PlayerGroups } from '../../lesson/lab-kit/players.ts';
import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import { Random } from '../../node/runtime/random.ts';
import type { Json } from '../../node/vocabulary.ts';
import { playRound } from '../rounds/lab-round.ts';
import type { Circumstances, RecordedJourney } from '../rounds/recorded-round.ts';

type SameAs = NonNullable<World<AnyLabTypes>['sameAs']>;

/** Plays the worlds of a lab's dashed panels: the same students and the same protocol, with one thing changed. */
export const imagineIn =
  (lab: TeamLab): Imagine<AnyLabTypes> =>
  ({
    group,
    settings,
    sameAs,
    secrets = sameAs && secretsOf(lab, sameAs, settings),
    steps,
    actions = [],
    seed = 0,
  }) => {
    // Such a round is hundreds of simulations, which would freeze the page.
    if (lab.uses?.simulator) return null;
    const changedLab = {
      ...lab,
      ...(secrets && { group: { ...lab.group, secrets: () => secrets } }),
      ...(steps && { steps: () => steps }),
    };
    const circumstances = sameAs && { circumstances: circumstancesOf(lab, sameAs, settings) };
    const conditions = { nodes: group.length, group, actions, reportLossShare: 0, keepsTrace: true, ...circumstances };
    const { groups, stuckStep, seenOf } = playRound(changedLab, settings, seed, conditions);
    return stuckStep === null && groups.length > 0 ? seenOf(groups as PlayerGroups<AnyLabTypes>) : null;
  };

const isSameFor = (of: (settings: object) => unknown, one: object, other: object): boolean =>
  JSON.stringify(of(one)) === JSON.stringify(of(other));

/** Undefined if the new settings deal other secrets, or if a node has left with its own. */
function secretsOf(lab: TeamLab, { group, settings: before }: SameAs, settings: object) {
  const { group: ids } = group[0];
  const deal = (chosen: object) => lab.group.secrets?.(ids, new Random('secrets').next, chosen, () => true);
  const areKept = lab.group.secrets && group.length === ids.length && isSameFor(deal, before, settings);
  return areKept ? group.map(({ secret }) => secret) : undefined;
}

/** What chance and people decided. Messages take as long as they did, unless the new settings change the links. */
function circumstancesOf(lab: TeamLab, { group, settings: before, history }: SameAs, settings: object): Circumstances {
  const { group: ids } = group[0];
  const beganAt = Math.min(...history.starts.map(({ at }) => at));
  const unreported = group.map((self) => ({ ...self, reported: {}, reportedAt: {} })) as unknown as SameAs['group'];
  const linksWith = (chosen: object) => [unreported, group].map((players) => lab.links?.(players, chosen, ids));
  const journeys: { [link: string]: RecordedJourney[] } = {};
  for (const { from, to, sentAt, arrivesAt, isHeld } of isSameFor(linksWith, before, settings) ? history.messages : [])
    (journeys[`${from} ${to} ${lab.name}`] ??= []).push({
      sentAt: sentAt - beganAt,
      arrivesAt: isHeld ? sentAt - beganAt : arrivesAt && arrivesAt - beganAt,
    });
  const nodes = history.starts.map(({ id, at, seed }) => {
    const choices = history.choices.flatMap(({ id: chooser, question, choice, afterMs, isByNode }) => {
      const { success, output } = v.safeParse(v.pipe(v.string(), v.parseJson()), choice);
      const isValid = success && afterMs >= 0 && afterMs < Infinity;
      return chooser === id && isValid ? { question, choice: output as Json, afterMs, isByNode } : [];
    });
    // A student presses at the same moment, although the node may ask a little sooner than it did.
    const wakeUpsMs = history.choices.flatMap((choice) => (choice.id === id ? choice.at - beganAt : []));
    return [id, { incarnations: [{ seed, choices, startMs: at - beganAt }], wakeUpsMs, failures: [] }] as const;
  });
  return { groups: [ids], nodes: Object.fromEntries(nodes), journeys };
}
