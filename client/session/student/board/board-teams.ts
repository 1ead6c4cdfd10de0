import type { Edit } from '#src/protocols/merge/edit.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { USUAL_KEYS } from './default-board-fields.ts';

/**
 * Which text of the free board each student writes in. Every page works it out from the room's nodes and the board's
 * edits, so it needs no messages, and holds through a split or a reload. `client/views/board/README.md` has VIEW-17.
 */

/** With more writers than this in one text, nobody finds their own words. */
export const MAX_IN_ONE_TEXT = 8;

const TEAM_SIZE = 4;

const TEAM_TEXT = new RegExp(`^${USUAL_KEYS.text}( [1-9]\\d*)?$`);

/** Whether this is the key of some team's text. */
export const isTeamText = (key: string): boolean => TEAM_TEXT.test(key);

/** The first team has the usual text, so a class that grows keeps what it has written. */
const textOfTeam = (nth: number): string => (nth === 0 ? USUAL_KEYS.text : `${USUAL_KEYS.text} ${nth + 1}`);

/** For each author, the team's text that they first wrote in. */
export function textsWrittenIn(records: readonly { readonly edit: Edit }[]): Map<NodeId, string> {
  const written = new Map<NodeId, string>();
  for (const { edit } of records) {
    const { author, action } = edit;
    const isOfText = action.do === 'type' || action.do === 'erase';
    if (isOfText && !written.has(author.node) && isTeamText(action.key)) written.set(author.node, action.key);
  }
  return written;
}

/**
 * The key of each node's text. Writers stay with theirs, and the others fill the teams in the order of their ids. So
 * nobody's team changes when a classmate begins to write.
 *
 * @param written the texts of those who have begun to write
 */
export function teamTextsOf(
  nodes: readonly NodeId[],
  written: ReadonlyMap<NodeId, string> = new Map(),
): Map<NodeId, string> {
  const texts = new Map([...written].filter(([node]) => nodes.includes(node)));
  const others = nodes.filter((node) => !texts.has(node)).sort();
  const teams = nodes.length <= MAX_IN_ONE_TEXT ? 1 : Math.round(nodes.length / TEAM_SIZE);
  for (let nth = 0; nth < teams; nth++) {
    const key = textOfTeam(nth);
    const size = Math.ceil((nodes.length - nth) / teams);
    const writers = [...texts.values()].filter((text) => text === key).length;
    for (const node of others.splice(0, Math.max(0, size - writers))) texts.set(node, key);
  }
  return texts;
}
