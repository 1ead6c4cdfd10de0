import { DEFAULT_TASK } from '#src/lesson/board-scene/steps.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { checkedPlan, PlanProblem } from '#src/lesson/plan/check.ts';
import { kindOf, type Item, titleOf } from '#src/lesson/plan/plan.ts';
import type { Exercise, SomeOptions } from '#src/room/protocol-options.ts';
import type { RoomChange } from '#src/room/room-state.ts';
import type { ActivityLead } from '../activity/activity-lead.ts';
import type { SceneLead } from '../scene/scene-lead.ts';
import type { TaughtRoom } from '../taught-room.ts';
import { unstartedPlan, TAUGHT_PLANS, type TaughtPlan } from './taught-plans.ts';

type ActivityControls = Pick<ActivityLead, 'openWithoutWaiting' | 'ask' | 'close'>;

/**
 * In free play (an item with the field `watch`), the class explores a demonstration such as gossip. It needs two nodes
 * on each side of a partition. With fewer, simulated students join, so that a teacher can rehearse a plan alone.
 */
const MIN_NODES_FOR_FREE_PLAY = 4;

/**
 * Takes a class through a plan: the teacher's list of items for a lesson, such as labs and questions. It opens an item
 * by calling the same methods as the teacher's buttons, and only remembers which item is current. So the teacher can
 * step in at any time, even with another lab, and ‘Next’ still goes on with the plan.
 */
export class PlanLead {
  readonly #room: TaughtRoom;
  readonly #activityLead: ActivityControls;
  /** Runs the guided exercise on the board, the class's shared document. */
  readonly #sceneLead: SceneLead;
  readonly #onChange: () => void;
  #taughtPlan: TaughtPlan | null;
  #isStored = true;
  #isStoredPlanUnreadable: boolean;
  #unsubscribe: (() => void) | undefined;

  constructor(room: TaughtRoom, activityLead: ActivityControls, sceneLead: SceneLead, onChange: () => void) {
    this.#room = room;
    this.#activityLead = activityLead;
    this.#sceneLead = sceneLead;
    this.#onChange = onChange;
    this.#taughtPlan = room.usesBrowserStorage ? TAUGHT_PLANS.load(room.code) : null;
    this.#isStoredPlanUnreadable = room.usesBrowserStorage && TAUGHT_PLANS.hasOtherFormat(room.code);
  }

  /** Follows the teacher's other tabs, such as one on the laptop's own screen that shows the speaker's notes. */
  start(): void {
    if (this.#room.usesBrowserStorage)
      this.#unsubscribe = TAUGHT_PLANS.subscribe(this.#room.code, (taught) => {
        this.#taughtPlan = taught;
        this.#isStoredPlanUnreadable &&= taught === null;
        this.#onChange();
      });
  }

  /** Resumes opening the item that a reload interrupted. That's safe to repeat, however far the page had got. */
  async finishOpeningItem(): Promise<void> {
    await this.#room.observer.roomConnection.whenAdmitted;
    if (this.#taughtPlan?.enteringIndex !== undefined) await this.openItem(this.#taughtPlan.enteringIndex);
  }

  stop(): void {
    this.#unsubscribe?.();
  }

  get taughtPlan(): TaughtPlan | null {
    return this.#taughtPlan;
  }

  /** Says that the stored plan can't be read, until another plan replaces it. */
  get storageProblem(): string | null {
    return this.#isStoredPlanUnreadable
      ? 'Another version of Netsplit stored this room’s plan, so it can’t be continued. Choose the plan again.'
      : null;
  }

  /** False if a reload would lose the plan. */
  get isStored(): boolean {
    return this.#isStored;
  }

  /** Chooses the plan to teach, without starting it. Null removes it. An invalid plan throws, and changes nothing. */
  async use(input: unknown): Promise<void> {
    try {
      this.#setAndStore(input === null ? null : unstartedPlan(await checkedPlan(input, CATALOGUE)));
    } catch (error) {
      throw error instanceof PlanProblem ? new Error(`bad-plan: ${error.sentence}`) : error;
    }
  }

  /** Replaces the plan with a changed version of it, and stays at the same item if that's still there. */
  async revise(input: unknown): Promise<void> {
    const before = this.#taughtPlan;
    await this.use(input);
    const { plan } = this.#taughtPlan!;
    if (before === null || before.itemIndex < 0 || before.itemIndex >= before.plan.steps.length) return;
    const current = before.plan.steps[before.itemIndex]!;
    const isCurrent = (item: Item) =>
      titleOf(item, CATALOGUE) === titleOf(current, CATALOGUE) && kindOf(item) === kindOf(current);
    const distance = (index: number) => Math.abs(index - before.itemIndex);
    const [nearestIndex] = plan.steps
      .flatMap((item, index) => (isCurrent(item) ? index : []))
      .sort((a, b) => distance(a) - distance(b));
    const itemIndex = nearestIndex ?? Math.min(before.itemIndex, plan.steps.length) - 1;
    this.#setAndStore({ ...before, plan, itemIndex });
  }

  /** Merges the conflicting edits of the example that the class is looking at. */
  async mergeExample(): Promise<void> {
    const { exercise } = this.#room.observer.roomState.choices;
    if (exercise) await this.#setOptions({ exercise: { ...exercise, kind: 'merged example' } });
  }

  /** Opens an item, or nothing if the index is outside the plan. If that fails, the plan stays where it was. */
  async openItem(index: number): Promise<void> {
    if (this.#taughtPlan === null) return;
    const { plan, itemIndex } = this.#taughtPlan;
    // The intention is stored first, as in a write-ahead log, so that a reload can't leave the plan behind the class.
    this.#setAndStore({ plan, itemIndex, enteringIndex: index });
    try {
      await this.#open(plan.steps[index], plan.steps[itemIndex], index < itemIndex);
    } catch (error) {
      // A reload also makes the item fail, by closing the socket, and then the intention must stay stored. Waiting for
      // a timer tells the two apart: a page that is unloading never runs it.
      await new Promise<void>((resolve) => this.#room.observer.roomConnection.timers.after(0, resolve));
      this.#setAndStore({ plan, itemIndex });
      throw error;
    }
    this.#setAndStore({ plan, itemIndex: index });
    // An open lab only hides an earlier item's demonstration (`watching`) and exercise, so they're cleared.
    const { lesson: activity, watching, exercise } = this.#room.observer.roomState.choices;
    if (activity?.lab && (watching || exercise)) await this.#setOptions({ watching: null, exercise: null });
  }

  async #open(item: Item | undefined, previousItem: Item | undefined, isGoingBack: boolean): Promise<void> {
    // A partition left over from free play would spoil the next lab.
    if (previousItem && 'watch' in previousItem) await this.#changeRoom({ do: 'heal' });
    if (item && 'lab' in item) await this.#activityLead.openWithoutWaiting(item.lab, item.settings);
    else if (item && 'question' in item) await this.#activityLead.ask(item);
    else {
      const freePlay = item && 'watch' in item ? item : null;
      if (freePlay?.watch === 'board')
        await this.#sceneLead.open({ task: freePlay.task ?? DEFAULT_TASK, restartsIfOver: !isGoingBack });
      else await this.#setOptions({ watching: freePlay?.watch ?? null, exercise: exerciseOf(item) });
      await this.#activityLead.close(freePlay ? MIN_NODES_FOR_FREE_PLAY : 0);
    }
  }

  #setOptions(choices: SomeOptions): Promise<void> {
    return this.#changeRoom({ do: 'choose', choices });
  }

  async #changeRoom(change: RoomChange): Promise<void> {
    const refusal = await this.#room.commands.changeRoom(change);
    if (refusal) throw new Error(`${refusal.code}: ${refusal.message}`);
  }

  #setAndStore(taught: TaughtPlan | null): void {
    this.#taughtPlan = taught;
    this.#isStoredPlanUnreadable = false;
    this.#isStored = !this.#room.usesBrowserStorage || TAUGHT_PLANS.save(this.#room.code, taught);
    this.#onChange();
  }
}

/** An exercise is what each student works on alone: a puzzle, or an example of conflicting edits. */
function exerciseOf(item: Item | undefined): Exercise | null {
  if (item && 'puzzle' in item) return { kind: 'puzzle', name: item.puzzle };
  return item && 'example' in item ? { kind: 'example', name: item.example } : null;
}
