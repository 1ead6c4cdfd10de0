import { untrack } from 'svelte';
import type { Press } from '#src/lesson/lead/press.ts';
import type { Plan, Item } from '#src/lesson/plan/plan.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { pageNetwork } from '../../platform/in-page/this-page.ts';
import { markDone } from '../../platform/storage/progress.ts';
import { CLASS_SIZES } from '../../session/simulated/settings.ts';
import { tabDevice } from '../../session/connection/device.ts';
import type { NewRoom } from '../../session/connection/lobby.ts';
import { openConsole } from '../../session/student/console/console.ts';
import { StudentNode } from '../../session/student/student-node.ts';
import { TeacherSession } from '../../session/teacher/teacher.svelte.ts';
import { achievementOf, isItemDone } from './achievements.ts';
import { addressOf } from '../../views/plan-editor/learn-address.ts';

/** After the learner's prediction, the round waits this long, so that a slip of the finger can be put right. */
const CHANGE_ANSWER_WITHIN_MS: Milliseconds = 1_500;

/**
 * Runs a whole class in one page, for somebody who takes the course alone: the learner's node, simulated students, and
 * a teacher's session without a page. Within a lab, this presses the teacher's ‘Next’ by itself, from the prediction to
 * the result. The learner presses ‘Next’ between the items of the lesson plan (its `steps`: labs, puzzles and so on).
 */
export class LearnerSession {
  readonly plan: Plan;
  readonly studentNode: StudentNode;
  readonly teacher: TeacherSession;
  problem = $state<string | null>(null);
  readonly itemIndex: number = $derived.by(() => Math.max(this.#planView?.itemIndex ?? -1, this.#firstIndex));
  readonly item: Item = $derived.by(() => this.plan.steps[this.itemIndex]!);
  /** Whether the first item has been opened. */
  readonly hasBegun: boolean = $derived.by(() => (this.#planView?.itemIndex ?? -1) >= 0);
  /** What the teacher's ‘Next’ would do now. Null while the class is joining, or a press is being carried out. */
  readonly nextButton = $derived.by(() => (this.hasBegun ? (this.teacher.snapshot.controls?.next ?? null) : null));
  /** Stored progress isn't reactive, so this reads it again with each snapshot. */
  readonly isItemDone = $derived.by(() => (void this.teacher.snapshot, isItemDone(this.item)));
  readonly #firstIndex: number;
  /** The teacher's progress in the plan. `itemIndex` is the current item's index, and -1 before the first. */
  readonly #planView = $derived.by(() => this.teacher.snapshot.plan);

  constructor(plan: Plan, firstIndex: number, { code, key }: NewRoom) {
    this.plan = plan;
    this.#firstIndex = firstIndex;
    this.studentNode = new StudentNode(code, tabDevice(code, /* storageName */ 'node', pageNetwork()));
    // Nothing about this class is stored, and without a projector a lab's result is shown all at once.
    this.teacher = new TeacherSession(code, key, { usesBrowserStorage: false, hasProjector: false });
  }

  /** Call this while a component is being set up, because it creates Svelte effects. */
  start(): void {
    this.teacher.start();
    this.studentNode.start();
    openConsole(this.studentNode);

    const isLearnerInRoom = $derived(this.teacher.snapshot.nodes.length > 0);
    let wasInRoom = false;
    $effect(() => {
      if (isLearnerInRoom && !wasInRoom) void this.#begin();
      wasInRoom ||= isLearnerInRoom;
    });

    // Presses ‘Next’ once the learner has answered the lab's question ('answers'), and then to begin its briefing
    // or its round. The learner goes through a briefing at their own pace.
    const isInBriefing = $derived(Boolean(this.teacher.snapshot.activity?.briefingSlide));
    const nextButtonKind = $derived(this.problem === null ? this.nextButton?.kind : undefined);
    const position = $derived(this.teacher.snapshot.controls?.position);
    const prediction = $derived(this.teacher.snapshot.activity?.answers.find(({ count }) => count > 0)?.text);
    $effect(() => {
      const hasPredicted = nextButtonKind === 'answers' && prediction !== undefined;
      if (isInBriefing || (!hasPredicted && nextButtonKind !== 'brief' && nextButtonKind !== 'play')) return;
      const kind = nextButtonKind;
      void position;
      const goOn = () => void this.#showProblemOf(this.teacher.perform(kind));
      const timer = setTimeout(goOn, hasPredicted ? CHANGE_ANSWER_WITHIN_MS : 0);
      return () => clearTimeout(timer);
    });

    $effect(() => {
      // A lab or question is done once it has a result, and ‘Next’ would go to the next item ('step').
      const isOver = this.teacher.snapshot.activity?.phase === 'result';
      if (isOver && nextButtonKind === 'step' && !this.isItemDone) markDone(achievementOf(this.item));
    });

    // Nothing is concurrent unless others add things, too.
    const isLive = $derived(this.teacher.snapshot.live !== null);
    $effect(() => {
      if (!isLive) return;
      untrack(() => void this.teacher.setSimulated({ alive: true }));
      return () => void this.teacher.setSimulated({ alive: false });
    });

    $effect(() => history.replaceState(null, '', addressOf({ plan: this.plan, itemIndex: this.itemIndex })));
  }

  stop(): void {
    this.studentNode.stop();
    this.teacher.stop();
  }

  async next(): Promise<void> {
    const { nextButton } = this;
    // The live class and examples of merging have no end, so they count as done when the learner moves on.
    const isEndless = 'example' in this.item || this.teacher.snapshot.live !== null;
    if (nextButton === null) return;
    if (nextButton.kind !== 'step' && !isEndless) return this.press('next');
    if ('watch' in this.item || isEndless) markDone(achievementOf(this.item));
    await this.skip();
  }

  /** Goes to the next item or, after the last one, to the plan's table of contents. */
  async skip(): Promise<void> {
    const command = { do: 'enter item', index: this.itemIndex + 1 } as const;
    if (command.index >= this.plan.steps.length) location.hash = addressOf({ plan: this.plan, itemIndex: null });
    // Ending the live class costs nobody else anything here, so it takes no second press.
    else await (this.teacher.snapshot.live ? this.#showProblemOf(this.teacher.perform(command)) : this.press(command));
  }

  press(button: Press['button']): Promise<void> {
    return this.#showProblemOf(this.teacher.press(button));
  }

  async #begin(): Promise<void> {
    const { teacher } = this;
    // By default, simulated students don't act by themselves, so every turn is the learner's.
    const simulatedJoined = teacher.setSimulated({ count: CLASS_SIZES.seminar });
    void teacher.change({ do: 'choose', choices: { studentsMayUnplug: true } });
    // A lab would add more simulated students if these hadn't joined yet. Questions and puzzles needn't wait for them.
    if ('lab' in this.item || 'watch' in this.item) await simulatedJoined;
    await this.#showProblemOf(teacher.teach(this.plan));
    if (this.problem === null)
      await this.#showProblemOf(teacher.perform({ do: 'enter item', index: this.#firstIndex }));
  }

  async #showProblemOf(pendingProblem: Promise<string | null>): Promise<void> {
    this.problem = null;
    this.problem = await pendingProblem;
  }
}
