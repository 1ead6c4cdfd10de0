import * as v from 'valibot';
import { CUE } from '../../lesson/lab-kit/choice.ts';
import type { Imagine, World } from '../../lesson/lab-kit/facts.ts';
import { groupAfter, type MadeChoice } from '../../lesson/lab-kit/history.ts';
import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { PlayerGroups } from '../../lesson/lab-kit/players.ts';
import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import { Random } from '../../node/runtime/random.ts';
import type { Json, Milliseconds } from '../../node/vocabulary.ts';
import type { ChoiceTime } from '../../room/protocol-options.ts';
import { playRound } from '../rounds/lab-round.ts';
import type { Circumstances, RecordedJourney } from '../rounds/recorded-round.ts';

type SameAs = NonNullable<World<AnyLabTypes>['sameAs']>;

/** One step of a busy phone may take this long. */
const STEP_MS: Milliseconds = 40;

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

/** What chance and people decided. */
function circumstancesOf(lab: TeamLab, sameAs: SameAs, settings: object): Circumstances {
  const { starts, choices, reports } = sameAs.history;
  const beganAt = Math.min(...starts.map(({ at }) => at));
  const nodes = starts.map(({ id, at, seed }) => {
    const own = choices.filter((each) => each.id === id && each.question !== CUE);
    // Each choice is due a little early, and then waits for the very moment at which it first showed.
    const wakeUpsMs = own.map(({ at: chosenAt }) => {
      const shown = reports.find((each) => each.id === id && each.at >= chosenAt && each.at < chosenAt + STEP_MS);
      return (shown?.at ?? chosenAt) - beganAt;
    });
    const incarnation = { seed, choices: own.flatMap((each) => plannedChoiceOf(lab, each)), startMs: at - beganAt };
    return [id, { incarnations: [incarnation], wakeUpsMs, failures: [] }] as const;
  });
  const journeys = hasSameLinks(lab, sameAs, settings) ? journeysOf(lab, sameAs, beganAt) : {};
  return { groups: [sameAs.group[0].group], nodes: Object.fromEntries(nodes), journeys };
}

/** Empty for a choice that no honest node has reported. */
function plannedChoiceOf(lab: TeamLab, { question, choice, afterMs, isByNode }: MadeChoice) {
  const { success, output } = v.safeParse(v.pipe(v.string(), v.parseJson()), choice);
  if (!success || !(afterMs >= 0 && afterMs < Infinity)) return [];
  const choiceTime: ChoiceTime = lab.choices[question]?.countdown === 'fixed' ? 'usual' : 'unlimited';
  return { question, choice: output as Json, afterMs: Math.max(0, afterMs - STEP_MS), isByNode, choiceTime };
}

/** Whether the new settings would have put the same faults on the links all through the round. */
function hasSameLinks(lab: TeamLab, { group, settings: before, history: { reports } }: SameAs, settings: object) {
  const states = Array.from({ length: reports.length + 1 }, (_, count) => groupAfter(group, reports.slice(0, count)));
  const linksWith = (chosen: object) => states.map((players) => lab.links?.(players, chosen, group[0].group));
  return isSameFor(linksWith, before, settings);
}

function journeysOf(lab: TeamLab, { history: { messages } }: SameAs, beganAt: Milliseconds) {
  const journeys: { [link: string]: RecordedJourney[] } = {};
  for (const { from, to, sentAt, arrivesAt, isHeld } of messages)
    (journeys[`${from} ${to} ${lab.name}`] ??= []).push({
      sentAt: sentAt - beganAt,
      arrivesAt: isHeld ? sentAt - beganAt : arrivesAt && arrivesAt - beganAt,
    });
  // A reliable link's last messages may just have been on their way when the round ended.
  if (lab.lane !== 'datagram')
    for (const sent of Object.values(journeys)) while (sent.at(-1)?.arrivesAt === null) sent.pop();
  return journeys;
}
