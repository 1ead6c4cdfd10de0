import type { NodeId } from '../../node/vocabulary.ts';
import type { Actor, StagePicture, Thing } from '../../room/slides/slide.ts';
import { say, textOf, type Words } from '../../room/slides/words.ts';
import type { LabDefinition } from './contract.ts';
import { fixedSizesOf } from './group-size.ts';
import type { SeenMessage } from './history.ts';
import { ANSWER_SUFFIX, messageFieldsOf, pillOf } from './label.ts';
import {
  type CompleteLook,
  type Look,
  type Pill,
  type ReportingPlayer,
  type ReportLook,
  type Role,
  wordsOf,
} from './look.ts';
import type { PlayerView } from './players.ts';
import type { AnyLabTypes } from './protocol.ts';
import { CRASHED } from './report.ts';
import { atMost } from './telling.ts';

/**
 * The pictures of a lab, from how its reports and its messages look.
 *
 * While a round runs, players only see what their nodes can know. A phone has its own node's reports and messages. The
 * projector has roles, public reports and sealed letters, and shows neither a crash nor whether a letter arrives.
 */

type ReportLooks = CompleteLook<AnyLabTypes>['reports'];

const ANY_NODE: Role = { title: 'A node', text: '' };
const CRASH: ReportLook = { text: 'crashes', tone: 'bad', did: 'crashed' };
/** The question's picture has this many nodes if the class decides the size of a group. */
const USUAL_SIZE = 4;
/** More don't fit beside each other, with their captions. */
const MAX_ROW_LENGTH = 4;
/** More don't fit below a face. */
const MAX_HELD_THINGS = 2;

export const thingOf = ({ text, tone, sign }: Pill): Thing => ({ text: wordsOf(text), tone, sign });

/** Null if the node hasn't reported the field, or if that isn't drawn. */
export function lookOfReport(looks: ReportLooks, self: ReportingPlayer<AnyLabTypes>, field: string): ReportLook | null {
  const value: unknown = self.reported[field];
  if (value === undefined) return null;
  return field === CRASHED ? CRASH : (looks[field]?.(value, self) ?? null);
}

/** In the order in which the lab lists them. */
const looksOfReports = (
  looks: ReportLooks,
  self: ReportingPlayer<AnyLabTypes>,
  isOver = (_shown: ReportLook, _field: string) => false,
): ReportLook[] =>
  [...Object.keys(looks), CRASHED].flatMap((field) => {
    const shown = lookOfReport(looks, self, field);
    return shown === null || isOver(shown, field) ? [] : shown;
  });

/** The same without what has lasted, and is over. */
function presentLooksOf(
  looks: ReportLooks,
  self: ReportingPlayer<AnyLabTypes> & Pick<PlayerView<AnyLabTypes>, 'reportedAt'>,
): ReportLook[] {
  const isOver = ({ until }: ReportLook, field: string) =>
    until !== undefined && (self.reportedAt[until] ?? -Infinity) > (self.reportedAt[field] ?? Infinity);
  return looksOfReports(looks, self, isOver);
}

/** A node with all that it has reported, once the round is over. */
export const revealedActor = (looks: ReportLooks, self: ReportingPlayer<AnyLabTypes>): Actor =>
  actorWith(self.id, looksOfReports(looks, self));

const actorWith = (id: NodeId, shown: readonly ReportLook[]): Actor =>
  shown.includes(CRASH) ? { id, state: 'crashed' } : { id, holds: shown.slice(-MAX_HELD_THINGS).map(thingOf) };

/** What a node has done, as sentences for its own student. */
export const ownLinesOf = (looks: ReportLooks, self: ReportingPlayer<AnyLabTypes>): Words =>
  looksOfReports(looks, self).reduce<Words>(
    (lines, { did }) => (did ? say`${lines}${lines.length > 0 ? [' '] : []}You ${wordsOf(did)}.` : lines),
    [],
  );

/** The special nodes above the others. A larger group fills two rows, and the last place counts those beyond eight. */
export function inRows(actors: readonly Actor[], topRowCount: number): Actor[][] {
  const shown = atMost(2 * MAX_ROW_LENGTH, actors);
  const topCount = shown.length - topRowCount > MAX_ROW_LENGTH ? Math.floor(shown.length / 2) : topRowCount;
  return [shown.slice(0, topCount), shown.slice(topCount)].filter((row) => row.length > 0);
}

export function completeLook(definition: LabDefinition<AnyLabTypes>, specialRoles: number): CompleteLook<AnyLabTypes> {
  const look: Look<AnyLabTypes> = definition.look ?? {};
  const { role: roles = [ANY_NODE], reports = {}, messages = {} } = look;
  // One special node stands above the others. Several, as in a chain, stand in one row with them.
  const topRowCount = look.topRowCount ?? Number(specialRoles === 1);
  const listedRoleAt = (index: number) =>
    typeof roles === 'function' ? ANY_NODE : roles[Math.min(index, roles.length - 1)]!;

  function setUp(settings: object): StagePicture {
    const [length = USUAL_SIZE] = fixedSizesOf({ group: definition.group ?? {} }, settings);
    const actors = Array.from({ length }, (_, i): Actor => ({
      id: `${i}`,
      sign: 'person',
      role: [listedRoleAt(i).title],
    }));
    return { kind: 'stage', rows: inRows(actors, topRowCount), arrows: [] };
  }

  const hasOwnRole = ({ indexInGroup, group }: Pick<PlayerView<AnyLabTypes>, 'indexInGroup' | 'group'>) =>
    typeof roles !== 'function' && (indexInGroup < specialRoles || group.length <= roles.length);

  function publicActor(player: Omit<PlayerView<AnyLabTypes>, 'secret'>): Actor {
    const holds = presentLooksOf(reports, player).flatMap((shown) => (shown.isPublic ? thingOf(shown) : []));
    const role = hasOwnRole(player) ? [listedRoleAt(player.indexInGroup).title] : undefined;
    return { id: player.id, role, holds: holds.slice(-MAX_HELD_THINGS) };
  }

  /** A bare acknowledgement is only drawn if the lab gives it a look. */
  function carriedBy(message: SeenMessage<AnyLabTypes>): Thing | null {
    const { type } = message;
    const isBareReply =
      type.endsWith(ANSWER_SUFFIX) && Object.keys(messageFieldsOf(definition, type) ?? {}).length === 0;
    const isDrawn = Object.hasOwn(messages, type) ? messages[type] !== null : !isBareReply;
    return isDrawn ? thingOf(pillOf(messages, message)) : null;
  }

  return {
    setUp,
    // A lab that draws its own actors or messages also decides what of them is public.
    ...(look.actorOf === undefined && { secretsOf: (self) => actorWith(self.id, presentLooksOf(reports, self)) }),
    ...(look.carriedBy === undefined && { inPublic: (message) => carriedBy(message) && { sign: 'letter' } }),
    actorOf: publicActor,
    carriedBy,
    stateLabel(id: NodeId, reported, group, nameOf) {
      const latest = looksOfReports(reports, { id, group, reported }).at(-1);
      return latest ? textOf(wordsOf(latest.text), nameOf) : null;
    },
    ...look,
    topRowCount,
    reports,
    messages,
    role(self, settings, nameOf) {
      const role = typeof roles === 'function' ? roles(self, settings, nameOf) : listedRoleAt(self.indexInGroup);
      const lines = textOf(ownLinesOf(reports, self), nameOf);
      return lines === '' ? role : { ...role, text: `${role.text} ${lines}`.trim() };
    },
  };
}
