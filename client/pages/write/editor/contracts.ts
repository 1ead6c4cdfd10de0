import labText from '#src/lesson/lab-kit/lab.ts?raw';
import treeText from '#src/lesson/lab-kit/round-tree.ts?raw';
import servicesText from '#src/lesson/lab-kit/services.ts?raw';
import modelsText from '#src/lesson/lab-kit/system-models.ts?raw';
import boardText from '#src/protocols/board/board.ts?raw';
import { Contract, type Declared, type Member } from './contract.ts';
import crdtText from '../crdt/download/netsplit.d.ts?raw';
import raftText from '../raft/download/netsplit.d.ts?raw';

/** What an editor knows about the contract that its code is written against. */
export interface EditorHelp {
  /** The members of `host`, or of what this path leads to from there. */
  readonly hostMembers: (path: readonly string[]) => readonly Member[];
  /** The declarations to show beside the code, the most important first. */
  readonly reference: () => readonly Declared[];
}

export function raftHelp(): EditorHelp {
  const contract = new Contract([raftText]);
  const names = new Set(['Host', 'Player', 'Messages', ...contract.names]);
  return {
    hostMembers: (path) => contract.membersAt('Host', path),
    reference: () => [...names].flatMap((name) => contract.declared(name) ?? []),
  };
}

/** A CRDT is pure, so it has no host. */
export function crdtHelp(): EditorHelp {
  const contract = new Contract([crdtText]);
  return { hostMembers: () => [], reference: () => contract.names.flatMap((name) => contract.declared(name) ?? []) };
}

/** @param ownTexts the files of the lab's protocol as they are now. They declare its settings and its services */
export function labHelp(ownTexts: () => readonly string[]): EditorHelp {
  const shared = new Contract([boardText, treeText, modelsText, servicesText, labText]);
  const hostMembers = (path: readonly string[]) =>
    new Contract(ownTexts(), shared).membersAt('LabHost<LabTypes>', path);
  const reference = () => {
    const members = hostMembers([]);
    const host = { ...shared.declared('LabHost')!, signature: 'host: LabHost<LabTypes>', members };
    const nested = members
      .map(({ name }) => ({ name, signature: `host.${name}`, doc: '', members: hostMembers([name]) }))
      .filter(({ members: inner }) => inner.length > 0);
    return [host, ...nested, shared.declared('Player')!, shared.declared('LabProtocol')!];
  };
  return { hostMembers, reference };
}
