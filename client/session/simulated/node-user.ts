import { offersFor } from '#src/lesson/board-scene/edits.ts';
import { sideOf } from '#src/lesson/board-scene/steps.ts';
import { type BoardAction, EditRefused } from '#src/protocols/merge/edit.ts';
import { shownScene } from '#src/room/shown-scene.ts';
import { isLabOpen, mayPull } from '#src/room/plugs/pulled-plugs.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { teamTextsOf, textsWrittenIn } from '../student/board/board-teams.ts';
import type { StudentNode } from '../student/student-node.ts';
import type { Screen } from './behaviour.ts';

/** Reads and uses a node as a student does through its page. It doesn't know what device the node runs on. */
export abstract class NodeUser {
  abstract readonly node: StudentNode;

  get id(): NodeId {
    return this.node.roomConnection.mesh.self;
  }

  screen(): Screen | null {
    const { roomConnection, lifecycle, choices, lesson, board, rumour, loadedConsensus } = this.node;
    if (roomConnection.phase.at !== 'inside' || lifecycle.state !== 'up') return null;
    const { roomState, mesh } = roomConnection;
    const others = () => mesh.members().filter(({ role }) => role === 'node');
    const scene = shownScene(choices);
    return {
      watching: isLabOpen(choices) || choices.exercise !== null ? null : choices.watching,
      question: lesson?.openQuestion() ?? null,
      boardEdition: scene ? null : (board?.edition ?? null),
      scene:
        scene && board?.edition === scene.edition
          ? {
              moment: `${scene.edition} ${scene.step} ${sideOf(scene, mesh.self)}`,
              hasWall: scene.wall !== null,
              offers: () =>
                offersFor(scene, {
                  id: mesh.self,
                  edits: board.records.map(({ edit }) => edit),
                  isPlugged: roomConnection.self.plugged,
                  classSize: mesh.classSize(),
                }),
            }
          : null,
      rumour: rumour && `${rumour.rumour.number} ${rumour.rumour.origin}`,
      mayPullPlugs: mayPull(choices),
      isPlugOut: roomState.pulls.length > 0,
      // Each student looks several times a second, so what takes a search is only worked out if it's read.
      get isSplit() {
        return roomState.rules.some(({ from, cut, loss }) => from === mesh.self && (cut === true || loss === 1));
      },
      get leader() {
        return loadedConsensus?.elections.state().leader ?? null;
      },
      get others() {
        return others().map(({ id }) => id);
      },
    };
  }

  textKey(): string {
    const { roomConnection, board } = this.node;
    const others = roomConnection.mesh.members().flatMap(({ id, role }) => (role === 'node' ? id : []));
    return teamTextsOf([this.id, ...others], textsWrittenIn(board?.records ?? [])).get(this.id)!;
  }

  text(): string {
    const { board, tabBoard } = this.node;
    return board?.engine(tabBoard!.crdt)?.engine.value().text.get(this.textKey()) ?? '';
  }

  answer(text: string): void {
    this.node.lesson?.answer(text);
  }

  edit(action: BoardAction): void {
    const { node, board } = this.node;
    try {
      node?.step(() => board?.edit(action));
    } catch (error) {
      // The board may be full. A student would shrug.
      if (!(error instanceof EditRefused)) throw error;
    }
  }

  startRumour(text: string): void {
    this.node.startRumour(text, 'when picked');
  }

  sendNote(text: string, to: NodeId): void {
    this.node.sendNote(text, to);
  }

  pullPlug(id: NodeId): void {
    void this.node.studentFaults.unplug(id);
  }
}
