import type { Edit } from '#src/protocols/merge/edit.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { DEFAULT_KEYS } from './default-board-fields.ts';

/**
 * Assigns students to the texts of the shared board: in a large class, each team has its own. Every page works this out
 * from the room's nodes and the board's edits, so it needs no messages, and survives a partition or a reload.
 */

/** With more writers than this in one text, nobody finds their own words. */
export const MAX_WRITERS_PER_TEXT = 8;

const TEAM_SIZE = 4;

/** Matches the default text's key, alone or followed by a team's number. */
const TEAM_KEY_PATTERN = new RegExp(`^${DEFAULT_KEYS.text}( [1-9]\\d*)?$`);

export const isTeamText = (key: string): boolean => TEAM_KEY_PATTERN.test(key);

/** The first team has the default text, so a class that grows keeps what it has written. */
const teamKeyOf = (teamIndex: number): string =>
  teamIndex === 0 ? DEFAULT_KEYS.text : `${DEFAULT_KEYS.text} ${teamIndex + 1}`;

/** For each author, the key of the team's text that they first wrote in. */
export function textsWrittenIn(records: readonly { readonly edit: Edit }[]): Map<NodeId, string> {
  const keysByWriter = new Map<NodeId, string>();
  for (const { edit } of records) {
    const { author, action } = edit;
    const isTextEdit = action.do === 'type' || action.do === 'erase';
    if (isTextEdit && !keysByWriter.has(author.node) && isTeamText(action.key))
      keysByWriter.set(author.node, action.key);
  }
  return keysByWriter;
}

/**
 * The key of each node's text. Writers stay with theirs, and the others fill the teams in the order of their ids. So
 * nobody's team changes when a classmate begins to write.
 */
export function teamTextsOf(
  nodes: readonly NodeId[],
  keysByWriter: ReadonlyMap<NodeId, string> = new Map(),
): Map<NodeId, string> {
  const keysByNode = new Map([...keysByWriter].filter(([node]) => nodes.includes(node)));
  const unassigned = nodes.filter((node) => !keysByNode.has(node)).sort();
  const teamCount = nodes.length <= MAX_WRITERS_PER_TEXT ? 1 : Math.round(nodes.length / TEAM_SIZE);
  for (let teamIndex = 0; teamIndex < teamCount; teamIndex++) {
    const key = teamKeyOf(teamIndex);
    const size = Math.ceil((nodes.length - teamIndex) / teamCount);
    const writerCount = [...keysByNode.values()].filter((nodeKey) => nodeKey === key).length;
    for (const node of unassigned.splice(0, Math.max(0, size - writerCount))) keysByNode.set(node, key);
  }
  return keysByNode;
}
