import {
  type Concept,
  type PlayerGroup,
  type PlayerView,
  type Story,
  type StoryBuilder,
  type ArrowLabels,
  sumOf,
} from '../../../lesson/lab-kit/lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  missingEntry,
  plainEntry,
  tableRow,
  shownFromMoment,
  withBar,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { MAX_TABLE_ROWS } from '../../../room/activity/diagram.ts';
import { SPREAD_ROUNDS, type LabTypes } from './gossip.ts';

/**
 * Explains on the projector how a rumour spread by gossip, in rounds. A call is a message that tells the rumour or asks
 * for it, and the setting `way` says whom nodes call: see WAY_TEXTS. A story is a timeline with up to three `moments`,
 * each [node, time, caption].
 */

/** Infinity if the player hasn't heard the rumour. */
export const heardInRound = ({ reported }: PlayerView<LabTypes>) => reported.heardInRound ?? Infinity;
/** How many players knew the rumour at the end of this round. */
export const informedCountBy = (players: PlayerGroup<LabTypes>, round: number) =>
  players.filter((self) => heardInRound(self) <= round).length;
/** The last round in which anybody new heard the rumour. */
export const lastNewRound = (players: PlayerGroup<LabTypes>) =>
  Math.max(...players.map(({ reported }) => reported.heardInRound ?? 0));

/** Whether everyone who knows the rumour has stopped passing it on. */
export const hasDiedOut = (players: PlayerGroup<LabTypes>, way: LabTypes['settings']['way']) =>
  players.every(({ reported }) => (reported.currentRound ?? 0) > lastNewRound(players) + SPREAD_ROUNDS[way]);

/**
 * How many calls were made until the last node heard the rumour. A node calls once a round, so one call is subtracted
 * for each later round in which it still called.
 */
export const callsUntilLastHeard = (players: PlayerGroup<LabTypes>) =>
  players
    .map(
      ({ reported: { callCount = 0, lastCallRound = 0 } }) =>
        callCount - Math.max(0, lastCallRound - lastNewRound(players)),
    )
    .reduce((sum, calls) => sum + calls);

const WAY_TEXTS: { readonly [way in LabTypes['settings']['way']]: string } = {
  tell: 'In each round, everyone who knows it tells somebody at random.',
  'tell twice': 'Everyone who hears it tells two others at random.',
  compare: 'In each round, everyone calls somebody at random.',
  tree: 'A plan says whom each of you tells.',
};

/** Shows how the rumour reached the last node, or why it never reached somebody. */
export const story: StoryBuilder<LabTypes> = (
  players,
  { messages, reports, nameOf },
  { way, loss },
): Story<LabTypes> | string => {
  const inHearingOrder = players.toSorted((a, b) => heardInRound(a) - heardInRound(b));
  const [first, second, last] = [inHearingOrder[0]!, inHearingOrder[1]!, inHearingOrder.at(-1)!];
  const firstReportOf = ({ id }: PlayerView<LabTypes>) =>
    reports.find((report) => report.id === id && typeof report.reported.heardInRound === 'number');
  const heardAt = (player: PlayerView<LabTypes>) => firstReportOf(player)?.at;
  const calls = messages.filter(({ type }) => type === 'tell' || type === 'ask');
  const uninformedCount = players.length - informedCountBy(players, lastNewRound(players));
  if (uninformedCount > 0 && !hasDiedOut(players, way))
    return 'The rumour was still spreading. Play it again to see how it ends.';
  const lastCall = calls.at(-1);
  if (!lastCall) return 'No call was recorded, so nobody knows how the rumour spread. Play it again.';
  // The middle moment is about the first round after which half of the class knew, and `halfway` heard in that round.
  // There's none unless the round lies between those of `second` and `last`, and has a table row of its own.
  const halfway = inHearingOrder.find(
    (player) =>
      heardInRound(player) > heardInRound(second) &&
      heardInRound(player) < Math.min(heardInRound(last), MAX_TABLE_ROWS) &&
      2 * informedCountBy(players, heardInRound(player)) >= players.length,
  );

  const stateLabel = (_id: string, { heardInRound: round, currentRound }: Partial<LabTypes['reported']>) =>
    typeof round === 'number' ? 'knows it' : currentRound ? 'no idea' : null;

  const lostCall = calls.find(({ arrivesAt }) => arrivesAt === null);
  if (way === 'tree' && uninformedCount > 0 && lostCall) {
    const [from, to] = [nameOf(lostCall.from), nameOf(lostCall.to)];
    const others = inHearingOrder.filter(({ id }) => id !== lostCall.from && id !== lostCall.to).slice(-2);
    return {
      shownNodes: [lostCall.from, lostCall.to, ...others.map(({ id }) => id)],
      messages: calls,
      stateLabel,
      moments: [
        [lostCall.from, lostCall.sentAt, `${from} knew the rumour and called ${to}, but the call got lost.`],
        [
          lostCall.to,
          lastCall.sentAt + 1_000,
          `The plan has only one call for each of you. So ${to} never heard the rumour, and couldn’t pass it on.`,
        ],
      ],
    };
  }

  const endAt = heardAt(last) ?? lastCall.sentAt;
  /** The last node, the one that told it, and so on back to the first. */
  const tellerChain = [last];
  for (
    let teller = last.reported.heardFrom;
    teller && tellerChain.length < players.length;
    teller = tellerChain.at(-1)!.reported.heardFrom
  )
    tellerChain.push(players.find(({ id }) => id === teller) ?? first);
  const shownPlayers = [...new Set([last, first, second, halfway ?? last, ...tellerChain, ...inHearingOrder])].slice(
    0,
    MAX_TABLE_ROWS,
  );
  const lastName = nameOf(last.id);
  const wastedCalls = callsUntilLastHeard(players) - (players.length - 1);
  const lastCaption = {
    tell: `${wastedCalls <= 0 ? 'No call was wasted' : `${wastedCalls === 1 ? 'One call was' : `${wastedCalls} calls were`} ${loss > 0 ? 'lost, or ' : ''}wasted on somebody who already knew`}. ${lastName}, the last, heard it in round ${heardInRound(last)}.`,
    'tell twice': `${lastName} was the last to hear it, in round ${heardInRound(last)}.`,
    compare: `Those who didn’t know it called and asked, too. So ${lastName}, the last, heard it in round ${heardInRound(last)}.`,
    tree: `Nobody was told twice. ${lastName} was the last to hear it, in round ${heardInRound(last)}.`,
  }[way];
  const hasSecond = second !== last && heardInRound(second) !== Infinity;
  const momentRounds = [...(hasSecond ? [second] : []), ...(halfway ? [halfway] : []), last].map(heardInRound);
  return {
    diagram: way === 'tell' && uninformedCount === 0 ? roundsDiagram(players, momentRounds) : undefined,
    shownNodes: inHearingOrder.filter((player) => shownPlayers.includes(player)).map(({ id }) => id),
    messages: calls.filter(({ sentAt }) => sentAt <= endAt),
    // The calls by which nodes first heard the rumour are drawn bold.
    keyMessages: players.flatMap((player) => firstReportOf(player)?.cause ?? []),
    stateLabel,
    moments: [
      ...(!hasSecond
        ? []
        : [
            [
              second.id,
              heardAt(second) ?? endAt,
              `${nameOf(first.id)} told ${nameOf(second.id)}. ${WAY_TEXTS[way]}`,
            ] as const,
          ]),
      ...(halfway
        ? [
            [
              halfway.id,
              heardAt(halfway) ?? endAt,
              `After ${heardInRound(halfway)} rounds, ${informedCountBy(players, heardInRound(halfway))} of you knew it.`,
            ] as const,
          ]
        : []),
      [
        last.id,
        endAt,
        uninformedCount === 0
          ? lastCaption
          : `Everyone who knew it had ${way === 'tell twice' ? 'told it twice, and stopped' : 'stopped calling'}. Nobody had reached ${lastName}.`,
      ],
    ],
  };
};

/**
 * A table of each round's calls, if everyone who knows the rumour makes one. The last row sums up the rounds that don't
 * fit. `momentRounds` has the round that each moment of the story is about.
 */
function roundsDiagram(players: PlayerGroup<LabTypes>, momentRounds: readonly number[]) {
  const lastRound = lastNewRound(players);
  const rowCount = Math.max(1, Math.min(MAX_TABLE_ROWS, Math.floor(lastRound)));
  const rows = Array.from({ length: rowCount }, (_, previousRound) => {
    const round = previousRound + 1 === rowCount ? lastRound : previousRound + 1;
    const calls = sumOf(players.map((player) => Math.max(0, round - Math.max(previousRound, heardInRound(player)))));
    const informedCount = informedCountBy(players, round);
    const wastedCalls = calls - (informedCount - informedCountBy(players, previousRound));
    const moment =
      round === lastRound
        ? momentRounds.length - 1
        : Math.max(
            0,
            momentRounds.findIndex((momentRound) => momentRound >= round),
          );
    return tableRow(
      round > previousRound + 1 ? `Rounds ${previousRound + 1}–${round}` : `Round ${round}`,
      shownFromMoment(moment, plainEntry(`${calls}`)),
      shownFromMoment(moment, wastedCalls > 0 ? wrongEntry(`${wastedCalls}`) : missingEntry('0')),
      shownFromMoment(moment, withBar(highlightedEntry(`${informedCount}`), informedCount, players.length)),
    );
  });
  return tableDiagram({
    title: '',
    columns: ['Calls', 'Of these, wasted', 'Know the rumour'],
    rows,
    totals: [
      `${callsUntilLastHeard(players)} in all`,
      `${Math.max(0, callsUntilLastHeard(players) - (players.length - 1))} in all`,
      `all ${players.length}`,
    ],
    verdict: 'The number who know can double in each round. But the more of you know, the likelier a call is wasted.',
  });
}

const CONCEPTS: { readonly [way in LabTypes['settings']['way']]: Pick<Concept, 'name' | 'definition'> } = {
  tell: { name: 'gossip', definition: 'news reaches everyone through random calls, without any plan' },
  'tell twice': { name: 'rumour mongering', definition: 'it’s cheap, but may miss somebody' },
  compare: { name: 'anti-entropy', definition: 'nodes keep comparing what they know, and fill each other’s gaps' },
  tree: { name: 'a broadcast tree', definition: 'it’s fast, but one lost message cuts off a branch' },
};

export const concept = ({ way }: LabTypes['settings']): Concept => ({
  ...CONCEPTS[way],
  linkTitle: 'Gossip protocol',
  href: 'https://en.wikipedia.org/wiki/Gossip_protocol',
  citation: 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance, 1987',
});

export const labels: ArrowLabels<LabTypes> = { ask: 'any news?', tell: 'the rumour' };
