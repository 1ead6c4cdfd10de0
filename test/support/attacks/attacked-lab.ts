import { type LabNode, protocolDefinitionOf } from '#src/lesson/lab-kit/lab-node.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { MAX_FIELD_LENGTH, parseReport, REPORT_KIND } from '#src/lesson/lab-kit/report.ts';
import { assignmentOf, type Round } from '#src/lesson/lab-kit/round.ts';
import type { Protocol } from '#src/node/runtime/protocol.ts';
import { NODE_ID_LENGTH, type NodeId } from '#src/node/vocabulary.ts';
import type { Cluster } from '#src/simulator/cluster.ts';
import { SimulatedActivity, type SimulatedRoundResult } from '#src/simulator/rounds/lab-round.ts';
import { extremesOf, Overheard, STRANGER } from './extremes.ts';
import { Liar, LIE_EVERY_MS } from './liar.ts';
import { fixedSizesOf } from '#src/lesson/lab-kit/group-size.ts';
import { hostOf } from '../simulated/hosts.ts';

/** Without the hostile node. Some variants need more. */
const MIN_NODES = 7;

/** Everybody has the round's state by then. */
const BEGUN_MS = 1_000;

/** Long enough for a lie to arrive, and for what its victim sends next. */
const SHORT_ROUND_MS = 150;

/** So many different ids don't fit into a report. */
const FLOOD_SIZE = MAX_FIELD_LENGTH / NODE_ID_LENGTH;

interface AttackResult extends SimulatedRoundResult {
  /** The invalid reports and refused messages of honest nodes. */
  readonly offences: readonly string[];
}

/**
 * One player sends extreme messages to all others during a round, and is removed. Returns the round after that.
 *
 * @param place the hostile node's in the first group, which decides its role
 */
export function playAfterAttack(lab: TeamLab, settings: object, place: number): AttackResult {
  const offences = new Set<string>();
  let hostileId: NodeId | null = null;
  const activity = new SimulatedActivity(lab, settings, place, {
    nodes: 1 + Math.max(MIN_NODES, ...fixedSizesOf(lab, settings)),
    reportLossShare: 0,
    isBrief: true,
    onEvent(event) {
      if (event.type === 'drop' && event.reason === 'schema' && event.peer !== hostileId)
        offences.add('a refused message');
      const isHonestReport = event.type === 'annotation' && event.kind === REPORT_KIND && event.node !== hostileId;
      if (isHonestReport && parseReport(event.detail, lab) === null)
        offences.add(`an invalid report of ${Object.keys(event.detail).join()}`);
    },
  });
  const { cluster } = activity;
  const { members, time } = cluster;
  const round = activity.beginEarlierRound(members.map(({ id }) => id));
  const group = round.groups[0]!;
  const hostile = members.find(({ id }) => id === group.at(place))!;
  hostileId = hostile.id;
  const { node, protocols } = hostile;
  const host = hostOf(protocols as Protocol<unknown>);
  const liar = new Liar(protocolDefinitionOf(lab), host, protocols as Protocol<unknown>);
  const others = members.filter((member) => member !== hostile).map(({ id }) => id);
  time.runFor(BEGUN_MS);
  for (const extreme of liar.extremes([...group.slice(0, 2), hostile.id])) {
    node.step(() => liar.lie(extreme, others));
    time.runFor(LIE_EVERY_MS);
  }
  time.runFor(BEGUN_MS);
  attackNewRounds(lab, cluster, round, hostile.id, liar);
  hostile.crash();
  return { ...activity.play(), offences: [...offences] };
}

/**
 * Many protocols only heed the first message of a type, so each extreme body gets a short round of its own. Records
 * get merged, so one with a stranger in it is followed by many more, each with another stranger.
 */
function attackNewRounds(
  lab: TeamLab,
  { members, time }: Cluster<LabNode>,
  round: Round,
  hostileId: NodeId,
  liar: Liar,
) {
  const group = round.groups[0]!;
  // Three cover the special roles and an ordinary one.
  const victims = group.filter((id) => id !== hostileId).slice(0, 3);
  const extremes = extremesOf(liar.definition.schema, victims, MAX_FIELD_LENGTH + 1).filter(
    ({ type, field }) => type in lab.messages && field.startsWith('.body.'),
  );
  const floodedTypes = new Set<string>();
  for (const [index, extreme] of extremes.entries()) {
    // The numbers rise, but stay below that of the round that follows.
    const number = round.number + (index + 1) / (extremes.length + 1);
    for (const { id, node, protocols } of members)
      node.step(() => protocols.assign(assignmentOf({ ...round, number, groups: [group] }, id)));

    const lie = { ...(extreme.build(new Overheard()) as object), round: number, id: null };
    // With this key, a record wouldn't even be decoded.
    const json = JSON.stringify(lie).replaceAll('"__proto__":', '"proto":');
    for (const to of victims) liar.send(to, { ...JSON.parse(json), id: 'first' });

    if (json.includes(`"${STRANGER}":`) && !floodedTypes.has(extreme.type)) {
      floodedTypes.add(extreme.type);
      for (let i = 0; i < FLOOD_SIZE; i++)
        liar.send(victims[0]!, JSON.parse(json.replaceAll(STRANGER, `${i}`.padStart(NODE_ID_LENGTH, 'z'))));
    }
    time.runFor(SHORT_ROUND_MS);
  }
}
