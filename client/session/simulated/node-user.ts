import { type BoardAction, EditRefused } from '#src/protocols/merge/edit.ts';
import { mayPull } from '#src/room/plugs/pulled-plugs.ts';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { Intent } from '#src/protocols/list/moves.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import type { StudentNode } from '../student/student-node.ts';
import type { StudentScreen } from './behaviour.ts';
import { sideOf } from '#src/lesson/lab-kit/class-play.ts';
import { classLabOf } from '#src/room/lesson.ts';

/**
 * Reads and uses a node as a student does through its page. This is the part of `PhoneUser` (`behaviour.ts`, which
 * explains the screen's fields) that doesn't depend on the device that the node runs on.
 */
export abstract class NodeUser {
  abstract readonly node: StudentNode;

  get id(): NodeId {
    return this.node.roomConnection.mesh.self;
  }

  screen(): StudentScreen | null {
    // `choices` are the options that the teacher has set, `activity` is the open lab or question, and `board` is the
    // document that the class shares.
    const { roomConnection, lifecycle, choices, activity, board } = this.node;
    if (roomConnection.phase.status !== 'inside' || lifecycle.state !== 'up') return null;
    const { live } = this.node;
    const { roomState, mesh } = roomConnection;
    const hasText = choices.live?.shares === 'text';
    const isPaused = choices.live?.paused === true;
    const [round, step] = [classLabOf(roomState.lesson)?.classRound, activity?.classStep];
    return {
      live:
        choices.live && live && !isPaused
          ? {
              get moves() {
                const thing = hasText || live.list.nextMoveAt > trueTime() ? null : live.list.thing;
                return (
                  thing && { own: thing.isOn ? ('off' as const) : ('on' as const), mayMove: choices.live!.mayMove }
                );
              },
              neighbourIds: this.node.transport.neighbours(),
            }
          : null,
      question: activity?.openQuestion() ?? null,
      textEdition: hasText && !isPaused ? (board?.edition ?? null) : null,
      classStep:
        round && step && board?.edition === round.edition
          ? {
              stepKey: `${round.number} ${step.label} ${sideOf(round, mesh.self)}`,
              hasWall: round.wall !== null,
              offers: () =>
                step.offers(round, {
                  id: mesh.self,
                  edits: board.records.map(({ edit }) => edit),
                  isPlugged: roomConnection.self.plugged,
                  classSize: mesh.classSize(),
                }),
            }
          : null,
      // To pull a node's plug is to take it off the network for a while.
      mayPullPlugs: mayPull(roomState) && !isPaused,
      isAnyPlugOut: roomState.pulls.length > 0,
      // Each student reads the screen several times a second, so this costly field is a getter.
      get leader() {
        return (choices.live && live?.leader) ?? null;
      },
    };
  }

  text(): string {
    const { board, tabBoard } = this.node;
    return board?.engine(tabBoard!.crdt)?.engine.value().text.get(TEXT_KEY) ?? '';
  }

  answer(text: string): void {
    this.node.activity?.answer(text);
  }

  edit(action: BoardAction): void {
    const { node, board } = this.node;
    try {
      node?.step(() => board?.edit(action));
    } catch (error) {
      // The board may be full. A real student would just go on.
      if (!(error instanceof EditRefused)) throw error;
    }
  }

  moveThing(kind: Intent['kind'], shared?: string): void {
    this.node.live?.list.tap(kind, shared);
  }

  setCut(id: NodeId, isCut: boolean): void {
    this.node.studentFaults.setCut(id, isCut);
  }

  pullPlug(id: NodeId): void {
    void this.node.studentFaults.unplug(id);
  }
}
