import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import { ActivityLead } from './activity/activity-lead.ts';
import {
  type ClassPosition,
  type MoveCommand,
  type MoveDirection,
  isSameMove,
  type Move,
  type Moves,
  moves,
  nextForConsole,
} from './moves.ts';
import { PlanLead } from './plan/plan-lead.ts';
import type { PlanView } from './plan/plan-view.ts';
import { SceneLead } from './scene/scene-lead.ts';
import type { TaughtRoom } from './taught-room.ts';

/**
 * Holds the three leads, each of which takes the class through one thing: an activity (a lab or a question), the
 * board's scene (a guided exercise on the class's shared document), or a plan (the lesson's list of items). A move is
 * what ‘Next’ or ‘Back’ does: `moves.ts` chooses and describes moves, and this class carries them out.
 */
export class Leads {
  readonly activity: ActivityLead;
  readonly scene: SceneLead;
  readonly plan: PlanLead;
  readonly #room: TaughtRoom;
  readonly #onChange: () => void;
  /** Moves are made one after the other, because each depends on where the last has led. */
  readonly #moveQueue = new TaskQueue();
  #movesInProgress = 0;

  constructor(room: TaughtRoom, onChange: () => void) {
    this.#room = room;
    this.#onChange = onChange;
    this.activity = new ActivityLead(room, onChange);
    this.scene = new SceneLead(room, onChange, () => this.plan.taughtPlan !== null);
    this.plan = new PlanLead(room, this.activity, this.scene, onChange);
  }

  start(): void {
    this.activity.start();
    this.scene.start();
    this.plan.start();
    // The page was reloaded while it was opening an item of the plan.
    if (this.plan.taughtPlan?.enteringIndex !== undefined)
      this.#enqueue(() => this.plan.finishOpeningItem()).catch(reportError);
  }

  stop(): void {
    this.activity.stop();
    this.scene.stop();
    this.plan.stop();
  }

  planView(): PlanView | null {
    const { taughtPlan, isStored } = this.plan;
    return (
      taughtPlan && {
        plan: taughtPlan.plan,
        itemIndex: taughtPlan.itemIndex,
        isBusy: this.#movesInProgress > 0,
        isStored,
      }
    );
  }

  storageProblems(): readonly string[] {
    return [this.plan.storageProblem, this.activity.storageProblem].filter((problem) => problem !== null);
  }

  moves(): Moves {
    return moves(this.#position());
  }

  /** @param offered the move that the page showed to the teacher. If another one is due by now, nothing happens */
  move(direction: MoveDirection, offered?: Move): Promise<void> {
    return this.#makeMove((position) => {
      const move = moves(position)[direction];
      return move !== null && (offered === undefined || isSameMove(move, offered)) ? move : null;
    });
  }

  nextFromConsole(): Promise<void> {
    return this.#makeMove(nextForConsole);
  }

  goToItem(index: number): Promise<void> {
    return this.#enqueue(() => this.plan.openItem(index));
  }

  #position(): ClassPosition {
    return { roomState: this.#room.observer.roomState, plan: this.plan.taughtPlan, activity: this.activity.view() };
  }

  #makeMove(choose: (position: ClassPosition) => Move | null): Promise<void> {
    return this.#enqueue(async () => {
      await this.activity.loadOpenLab();
      const move = choose(this.#position());
      if (move !== null) await this.#carryOut(move.command);
    });
  }

  #carryOut(command: MoveCommand): Promise<void> {
    const { activity, scene, plan } = this;
    switch (command.do) {
      case 'next phase':
        return activity.next();
      case 'previous phase':
        return activity.back();
      case 'choose for them':
        return activity.chooseForThem();
      case 'unfold':
        return activity.unfold(command.stepOffset);
      case 'open lab':
        return activity.open(command.name);
      case 'close lab':
        return activity.close();
      case 'open scene':
        return scene.open();
      case 'next in scene':
        return scene.next();
      case 'previous in scene':
        return scene.back();
      case 'show free board':
        return scene.showFreeBoard();
      case 'merge example':
        return plan.mergeExample();
      case 'enter item':
        return plan.openItem(command.index);
    }
  }

  #enqueue(move: () => Promise<void>): Promise<void> {
    this.#movesInProgress += 1;
    this.#onChange();
    return this.#moveQueue.add(move).finally(() => {
      this.#movesInProgress -= 1;
      this.#onChange();
    });
  }
}
