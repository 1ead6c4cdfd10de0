import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import { LessonLead } from './lesson/lesson-lead.ts';
import {
  type ClassPosition,
  type Command,
  type Direction,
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

/** What leads a class: through a lab, the board's scene and a plan. It makes the moves that `moves.ts` has chosen. */
export class Leads {
  readonly lesson: LessonLead;
  readonly scene: SceneLead;
  readonly plan: PlanLead;
  readonly #room: TaughtRoom;
  readonly #changed: () => void;
  /** Moves are made one after the other, because each depends on where the last has led. */
  readonly #queue = new TaskQueue();
  #movesInProgress = 0;

  constructor(room: TaughtRoom, changed: () => void) {
    this.#room = room;
    this.#changed = changed;
    this.lesson = new LessonLead(room, changed);
    this.scene = new SceneLead(room, changed, () => this.plan.taught !== null);
    this.plan = new PlanLead(room, this.lesson, this.scene, changed);
  }

  start(): void {
    this.lesson.start();
    this.scene.start();
    this.plan.start();
    if (this.plan.taught?.entering !== undefined) this.#enqueue(() => this.plan.finishEntering()).catch(reportError);
  }

  stop(): void {
    this.lesson.stop();
    this.scene.stop();
    this.plan.stop();
  }

  planView(): PlanView | null {
    const { taught, isStored } = this.plan;
    return taught && { plan: taught.plan, at: taught.at, isBusy: this.#movesInProgress > 0, isStored };
  }

  storageProblems(): readonly string[] {
    return [this.plan.storageProblem, this.lesson.storageProblem].filter((problem) => problem !== null);
  }

  moves(): Moves {
    return moves(this.#position());
  }

  /** @param seen the move that the teacher was offered. If it's no longer on offer, nothing happens */
  move(direction: Direction, seen?: Move): Promise<void> {
    return this.#make((position) => {
      const move = moves(position)[direction];
      return move !== null && (seen === undefined || isSameMove(move, seen)) ? move : null;
    });
  }

  nextFromConsole(): Promise<void> {
    return this.#make(nextForConsole);
  }

  goToStep(index: number): Promise<void> {
    return this.#enqueue(() => this.plan.enter(index));
  }

  #position(): ClassPosition {
    return { network: this.#room.observer.network, plan: this.plan.taught, lesson: this.lesson.view() };
  }

  #make(choose: (position: ClassPosition) => Move | null): Promise<void> {
    return this.#enqueue(async () => {
      await this.lesson.loadOpenLab();
      const move = choose(this.#position());
      if (move !== null) await this.#carryOut(move.command);
    });
  }

  #carryOut(command: Command): Promise<void> {
    const { lesson, scene, plan } = this;
    switch (command.do) {
      case 'next phase':
        return lesson.next();
      case 'previous phase':
        return lesson.back();
      case 'choose for them':
        return lesson.chooseForThem();
      case 'unfold':
        return lesson.unfold(command.by);
      case 'open lab':
        return lesson.open(command.name);
      case 'close lab':
        return lesson.close();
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
      case 'enter step':
        return plan.enter(command.index);
    }
  }

  #enqueue(move: () => Promise<void>): Promise<void> {
    this.#movesInProgress += 1;
    this.#changed();
    return this.#queue.add(move).finally(() => {
      this.#movesInProgress -= 1;
      this.#changed();
    });
  }
}
