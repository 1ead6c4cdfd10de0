import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Board } from '#src/protocols/board/board.ts';
import type { Student, VirtualClass } from './virtual-class.ts';
import { hostOf } from '../simulated/hosts.ts';

export const boardOf = ({ content }: Student): Board => content.node.board!;

export interface BoardCost {
  bytes: number;
  checks: number;
}

/**
 * Counts, from now on, the bytes of all of the board's frames that a phone sends or receives, and its signature checks.
 * The bytes that the liar sends are left out, because no phone can keep them from arriving.
 */
export function meterBoard(student: Student, liar: NodeId): BoardCost {
  const cost = { bytes: 0, checks: 0 };
  const { recorder } = student.content.node;
  const [host, { record }] = [hostOf(boardOf(student)), recorder];
  const { hasSigned } = host;
  host.hasSigned = (...args) => {
    cost.checks += 1;
    return hasSigned(...args);
  };
  const count: typeof record = (event) => {
    record(event);
    const isPaid = event.type === 'send' || (event.type === 'receive' && event.from !== liar);
    if (isPaid && event.protocol === 'board') cost.bytes += event.bytes;
  };
  Object.assign(recorder, { record: count });
  return cost;
}

export function totalOf(costs: readonly BoardCost[]): BoardCost {
  return costs.reduce((a, b) => ({ bytes: a.bytes + b.bytes, checks: a.checks + b.checks }), { bytes: 0, checks: 0 });
}

/** How often a hostile student repeats a lie: a little more often than a board syncs at its quickest. */
export const LIE_EVERY_MS: Milliseconds = 140;

export const write = (student: Student) => student.act(({ netsplit }) => netsplit.board.add('things', student.name));

/** Outside an activity, a phone only loads its board when its console asks for it. */
export async function openBoards({ students }: VirtualClass): Promise<void> {
  for (const student of students) await student.act(({ node }) => void node.openBoard());
}

/** Students who do nothing by themselves, at a board that has come to rest. */
export async function joinAtBoard(room: VirtualClass, size: number): Promise<[Student, ...Student[]]> {
  const students = await room.join(size, { playsAlong: false });
  await openBoards(room);
  await room.until('all boards', () => room.students.every(({ content }) => content.node.board));
  // Each board first syncs with all of its new neighbours.
  await room.pass(8_000);
  return students as [Student, ...Student[]];
}
