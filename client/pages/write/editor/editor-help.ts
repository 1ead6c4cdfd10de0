import protocolText from '#src/lesson/lab-kit/protocol.ts?raw';
import treeText from '#src/lesson/lab-kit/round-tree.ts?raw';
import servicesText from '#src/lesson/lab-kit/services.ts?raw';
import modelsText from '#src/lesson/lab-kit/system-models.ts?raw';
import boardText from '#src/protocols/board/board.ts?raw';
import { TypeDeclarations, type DeclarationDoc, type MemberDoc } from './type-declarations.ts';
import crdtText from '../crdt/download/netsplit.d.ts?raw';
import raftText from '../raft/download/netsplit.d.ts?raw';

/**
 * The completions and the reference that an editor offers. Both are read from the contract: the type declarations that
 * the student's code is written against.
 */
export interface EditorHelp {
  /** The members of `host`, through which the code reaches its node. With the path ['tree'], those of `host.tree`. */
  readonly hostMembers: (path: readonly string[]) => readonly MemberDoc[];
  /** The declarations to show beside the code, the most important first. */
  readonly reference: () => readonly DeclarationDoc[];
}

export function raftHelp(): EditorHelp {
  const declarations = new TypeDeclarations([raftText]);
  const namesByImportance = new Set(['Host', 'Player', 'Messages', ...declarations.names]);
  return {
    hostMembers: (path) => declarations.membersAt('Host', path),
    reference: () => [...namesByImportance].flatMap((name) => declarations.describe(name) ?? []),
  };
}

/** A CRDT is pure, so it has no host. */
export function crdtHelp(): EditorHelp {
  const declarations = new TypeDeclarations([crdtText]);
  return {
    hostMembers: () => [],
    reference: () => declarations.names.flatMap((name) => declarations.describe(name) ?? []),
  };
}

/** @param protocolSources the current text of the protocol's files, which declare its types in `LabTypes` */
export function labHelp(protocolSources: () => readonly string[]): EditorHelp {
  const labKitTypes = new TypeDeclarations([boardText, treeText, modelsText, servicesText, protocolText]);
  const hostMembers = (path: readonly string[]) =>
    new TypeDeclarations(protocolSources(), labKitTypes).membersAt('LabHost<LabTypes>', path);
  const reference = () => {
    const members = hostMembers([]);
    const host = { ...labKitTypes.describe('LabHost')!, signature: 'host: LabHost<LabTypes>', members };
    // A service is a member of `host` that has members of its own, such as `host.tree`.
    const serviceDocs = members
      .map(({ name }) => ({ name, signature: `host.${name}`, doc: '', members: hostMembers([name]) }))
      .filter(({ members: serviceMembers }) => serviceMembers.length > 0);
    return [host, ...serviceDocs, labKitTypes.describe('Player')!, labKitTypes.describe('LabProtocol')!];
  };
  return { hostMembers, reference };
}
