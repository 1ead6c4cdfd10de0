<script lang="ts">
  import {
    GUESS_ANSWERS,
    disputeOf,
    guessesOf,
    offersFor,
    thingEdits,
    phraseOf,
  } from '#src/lesson/board-scene/edits.ts';
  import { ownResultPartsOf } from '#src/lesson/board-scene/own-result.ts';
  import { chipOf, resultPictureOf } from '#src/lesson/board-scene/picture.ts';
  import { CLOCK_AHEAD_MS, isOpen, sideOf, stepOf } from '#src/lesson/board-scene/steps.ts';
  import { questionOf, quoted } from '#src/lesson/board-scene/words.ts';
  import type { BoardAction } from '#src/protocols/merge/edit.ts';
  import { type BoardScene, MAX_THING_LENGTH } from '#src/room/board-scene.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { listed } from '#src/lesson/lab-kit/wording.ts';
  import type { StudentActions, StudentSnapshot } from '../../../../session/student/snapshot/student-snapshot.ts';
  import Button from '../../../../ui/Button.svelte';
  import SceneView from '../../../../views/board/scene/SceneView.svelte';
  import Things from '../../../../views/board/scene/Things.svelte';
  import { sceneWording } from '../../../../views/board/scene/wording.ts';
  import type { BoardActions, OpenBoard } from '../view-model.ts';
  import AfterPlug from './AfterPlug.svelte';

  /**
   * A student's part in the board's scene, a demonstration of merging that the teacher leads step by step. Students add
   * things to a shared list, are split into a blue and a pink side, predict the merge, and see it. The steps are
   * grouped into acts: 'together', 'split', 'dispute' (conflicting edits) and 'clock' (blue clocks are ahead).
   *
   * Inputs and buttons come first on the page, so that nothing above them grows and moves them.
   */
  interface Props {
    scene: BoardScene;
    snapshot: StudentSnapshot;
    actions: Pick<StudentActions, 'plug' | 'unplug'>;
    /** A snapshot of the board. Null until this node has the freshly wiped one (the edition) that the scene is on. */
    view: OpenBoard | null;
    boardActions: Pick<BoardActions, 'edit'>;
  }
  const { scene, snapshot, actions, view, boardActions }: Props = $props();
  const { self, peers, imposedFaults, hidden } = $derived(snapshot);
  /** `isApart` says whether the network is split between the two sides in this step. */
  const { name: step, act, isApart } = $derived(stepOf(scene));
  const side = $derived(sideOf(scene, self.id));
  const edits = $derived(view?.edits() ?? []);
  /** How to quote students' words and names, without those that the teacher has hidden. */
  const wording = $derived(sceneWording(hidden, (id) => view?.authorOf(id)?.name));
  /** For each button, the edits that it makes. Null while this student may not press it. */
  const offers = $derived(
    offersFor(scene, { id: self.id, edits, isPlugged: self.plugged, classSize: peers.length + 1 }),
  );
  /** The thing that the blue side removes and the pink side adds again, in the act 'dispute'. */
  const disputedText = $derived(scene.disputed ? quoted(scene.disputed, wording) : '');
  /** What the merge has left. Null until that has been worked out. */
  const result = $derived(resultPictureOf(scene, wording));
  const isAddStep = $derived(step === 'together' || step === 'split' || step === 'blue first' || step === 'pink last');

  let input: HTMLInputElement;
  /** Why the last edit was refused, and in which step. */
  let refusal = $state<{ readonly step: string; readonly sentence: string | null } | null>(null);

  function edit(newEdits: readonly BoardAction[]): boolean {
    refusal = { step, sentence: boardActions.edit(newEdits, scene.edition) };
    return refusal.sentence === null;
  }

  function add(event: SubmitEvent): void {
    event.preventDefault();
    if (view === null || offers.add === null) return;
    // This ends a word that the keyboard is still composing. Before that, the input mustn't be written to.
    input.blur();
    const text = input.value.trim();
    if (text === '') input.focus();
    else if (edit(offers.add(text))) input.value = '';
  }

  /** The things that were added in this act, each as a label in the colour of its author's side. */
  const chips = $derived(
    act === 'dispute'
      ? []
      : thingEdits(edits, act).map((thingEdit) => {
          const authorSide = act === 'together' ? null : sideOf(scene, thingEdit.author.node);
          return chipOf({ ...phraseOf(thingEdit), place: authorSide ?? 'together' }, wording);
        }),
  );

  const listStatus = $derived.by(() => {
    // An act is open for writing until its sides have merged.
    if (!isOpen(scene)) return { kind: 'over', sentence: 'This step is over.' };
    if (isApart && side === null)
      return { kind: 'no-side', sentence: 'The class is split. You get a side in a moment.' };
    if (imposedFaults.unpluggedBy !== null)
      return { kind: 'unplugged', sentence: `${imposedFaults.unpluggedBy} has pulled your plug. Write anyway.` };
    if (!self.plugged)
      return { kind: 'unplugged', sentence: 'You’re unplugged. Write anyway: it’s merged when you come back.' };
    // The steps 'blue first' and 'pink last' begin with the name of the side whose turn it is.
    if (act === 'clock' && !step.startsWith(side!))
      return side === 'pink'
        ? { kind: 'before-turn', sentence: 'Wait: the blue side writes first.' }
        : { kind: 'after-turn', sentence: 'Now it’s the pink side’s turn.' };
    if (act === 'clock' && side === 'blue')
      return {
        kind: 'clock-ahead',
        sentence: `Your clock is ${CLOCK_AHEAD_MS / 60_000} minutes ahead. Your side’s new list:`,
      };
    const confirmation = offers.add === null && view !== null ? 'Yours is in. ' : '';
    return isApart
      ? { kind: 'apart', sentence: `${confirmation}You only reach the ${side} side. It has added:` }
      : { kind: 'together', sentence: `${confirmation}The class’s list:` };
  });

  const namesOf = (ids: readonly NodeId[]) => listed(ids.map((id) => (id === self.id ? 'you' : wording.nameOf(id))));
</script>

<div class="own">
  <header class="flex-row">
    <p class="truncate">
      <b>{self.name}</b>{#if side && scene.step > 0}<b data-testid="own-side-{side}" class={side}>&nbsp;· {side} side</b
        >{/if}
    </p>
    <Button disabled={imposedFaults.unplugged} onclick={() => (self.plugged ? actions.unplug() : actions.plug())}>
      {self.plugged ? 'Unplug me' : 'Plug me in'}
    </Button>
  </header>

  <!-- In other steps, the form is hidden but not removed, so that a half-typed word is still there afterwards. -->
  <form hidden={!isAddStep} onsubmit={add}>
    <h2><label for="thing">{scene.task}</label></h2>
    <div class="flex-row">
      <input id="thing" bind:this={input} maxlength={MAX_THING_LENGTH} autocomplete="off" enterkeyhint="send" />
      <Button look="main" type="submit" disabled={view === null || offers.add === null}>Add</Button>
    </div>
  </form>

  {#if isAddStep}
    <p data-testid="own-list-{listStatus.kind}" role="status">{listStatus.sentence}</p>
    <Things {chips} ownId={self.id} />
  {:else if step === 'predict' || step === 'predict again'}
    {@const { headline, why } = questionOf(act, disputedText)}
    {@const ownGuess = guessesOf(edits, act).get(self.id)}
    <h2>{headline}</h2>
    <p>{why}</p>
    <div class="answers">
      {#each GUESS_ANSWERS[act] as answer, nth (answer)}
        <Button
          aria-pressed={nth === ownGuess}
          disabled={view === null || offers.guess === null}
          onclick={() => nth === ownGuess || edit(offers.guess!.choose(nth))}>{answer}</Button
        >
      {/each}
    </div>
    <p class="muted" role="status">
      {ownGuess === undefined ? 'Choose one.' : isOpen(scene) ? 'You can change it until the sides meet.' : ''}
    </p>
  {:else if step === 'disagree'}
    <!-- Each side can also write a name to the register ‘captain’, which makes a second conflict. -->
    {@const { removers, adders, captains } = disputeOf(edits, scene.disputed!.text)}
    {@const sideEditors = side === 'blue' ? removers : adders}
    {@const sideCaptains = captains.filter((id) => sideOf(scene, id) === side)}
    <h2>You are split again, and the sides disagree.</h2>
    <div class="answers">
      <Button disabled={offers.disagree === null} onclick={() => edit(offers.disagree!)}
        >{side === 'blue' ? `Remove ${disputedText}` : `Add ${disputedText} again`}</Button
      >
      <Button disabled={view === null || offers.becomeCaptain === null} onclick={() => edit(offers.becomeCaptain!)}
        >Make me captain</Button
      >
    </div>
    <div role="status">
      <p>
        {sideEditors.length === 0
          ? 'One of you can do it for your side.'
          : `It was ${side === 'blue' ? 'removed' : 'added again'} by ${namesOf(sideEditors)}.`}
      </p>
      {#if sideCaptains.length > 0}<p>Your side’s captain: {namesOf(sideCaptains)}.</p>{/if}
    </div>
  {:else if result === null}
    <h2 role="status">The wall is down, and the two sides are meeting again…</h2>
  {:else}
    {#each ownResultPartsOf(scene, self.id, edits, wording) as { headline, why }, nth (nth)}
      <div class="stack">
        {#if headline}<h2>{headline}</h2>{/if}
        {#if why}<p>{why}</p>{/if}
      </div>
    {/each}
    <div class="class"><SceneView picture={result} ownId={self.id} /></div>
  {/if}
  {#if view}
    {#key scene.edition}<AfterPlug {view} {self} {wording} isShown={step === 'together'} />{/key}
  {/if}
  {#if refusal?.step === step && refusal.sentence}<p class="alarm" role="alert">{refusal.sentence}</p>{/if}
</div>

<style>
  .own {
    display: flex;
    flex-direction: column;
    gap: var(--gap-3);
    max-width: 40rem;
    margin-inline: auto;
    padding: 0 var(--gap-5) var(--gap-5);
    font-size: var(--size-large);
  }

  header {
    position: sticky;
    top: 0;
    z-index: 1;
    justify-content: space-between;
    padding-block: var(--gap-2);
    border-bottom: 1px solid var(--border-subtle);
    background: var(--surface);
  }

  header :global(button) {
    min-width: 7.2em;
    font-size: var(--size-text);
  }

  .blue {
    color: var(--hue-blue);
  }

  .pink {
    color: var(--hue-pink);
  }

  h2 {
    color: var(--text);
    font-size: 1.55rem;
    font-weight: 700;
    letter-spacing: -0.01em;
  }

  form h2 {
    margin-bottom: var(--gap-3);
  }

  input {
    flex: 1;
    min-width: 0;
    min-height: var(--touch-target-size);
    padding-inline: var(--gap-3);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  .answers {
    display: grid;
    gap: var(--gap-3);
  }

  .answers :global(button) {
    min-height: 58px;
    text-align: start;
    white-space: normal;
  }

  .class {
    margin-top: var(--gap-2);
    padding-top: var(--gap-4);
    border-top: 1px solid var(--border-subtle);
    font-size: var(--size-text);
  }
</style>
