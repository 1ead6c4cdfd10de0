<script lang="ts">
  import { tick } from 'svelte';
  import type { Hidden } from '#src/room/hidden.ts';
  import {
    hideAuthor,
    hideName,
    hideWords,
    showAuthor,
    showName,
    showWords,
    type HiddenChange,
  } from '#src/room/hiding.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { TeacherActions } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import { shortcut } from '../../../ui/dom/shortcut.ts';
  import { pageZoom } from '../../../ui/dom/zoom.ts';
  import { clickedWords, WORDS_SELECTOR, type ClickedWords } from './clicked-words.ts';

  /**
   * A pop-up menu for moderation. When the teacher clicks a student's name or words anywhere on the page, it says who
   * wrote them and offers to hide them. The class sees the menu, so it never displays the words themselves.
   */
  interface Props {
    hidden: Hidden;
    nameOf: (id: NodeId) => string | undefined;
    /** The original writer of words that were erased from the shared text board, if `author` has only restored them. */
    originalWriterOf: (author: NodeId, words: string) => NodeId | undefined;
    actions: Pick<TeacherActions, 'changeHidden'>;
  }
  const { hidden, nameOf, originalWriterOf, actions }: Props = $props();

  /** The gap between the menu and the words, and between the menu and the window's edge. */
  const GAP_PX = 8;

  /** A pointer that moves further than this between press and release has dragged, not clicked. */
  const MAX_CLICK_PX = 5;

  /** The words or name for which the menu is open. Null while it's closed. */
  let target = $state.raw<{ readonly element: Element; readonly clicked: ClickedWords } | null>(null);
  let menu = $state<HTMLDialogElement>();
  let position = $state.raw({ left: 0, top: 0 });
  let problem = $state<string | null>(null);
  let lastPointerDown: PointerEvent | null = null;
  let previousFocus: Element | null = null;

  const nameOrSomebody = (id: NodeId) => nameOf(id) ?? 'Somebody who has left';

  async function open(element: Element, pointer?: MouseEvent): Promise<void> {
    const clicked = clickedWords(element, hidden);
    // Some names on the page are fictional, and belong to no student.
    if (clicked === null || (clicked.words === null && nameOf(clicked.author) === undefined)) return;
    if (target === null) previousFocus = document.activeElement;
    target = { element, clicked };
    problem = null;
    await tick();
    if (!menu) return;
    position = positionBeside(element, menu.getBoundingClientRect(), pointer);
    menu.querySelector('button')?.focus({ preventScroll: true });
  }

  /** The menu goes below the words if there's room, and otherwise above them. */
  function positionBeside(element: Element, { width, height }: DOMRect, pointer?: MouseEvent) {
    const wordsRect = element.getBoundingClientRect();
    const left = Math.min(pointer ? pointer.clientX - width / 2 : wordsRect.left, innerWidth - width - GAP_PX);
    const top =
      wordsRect.bottom + height + 2 * GAP_PX < innerHeight
        ? wordsRect.bottom + GAP_PX
        : wordsRect.top - GAP_PX - height;
    return { left: Math.max(GAP_PX, left) / pageZoom(), top: Math.max(GAP_PX, top) / pageZoom() };
  }

  function close(): void {
    const hadFocus = menu?.contains(document.activeElement);
    target = null;
    if (hadFocus && previousFocus instanceof HTMLElement) previousFocus.focus({ preventScroll: true });
  }

  function onClick(event: MouseEvent): void {
    // The live class's picture captures the pointer, so only the pointerdown event has the real target. `detail` is 0
    // for a click from the keyboard, which has no pointerdown.
    const pressEvent = event.detail > 0 ? (lastPointerDown ?? event) : event;
    if (!(pressEvent.target instanceof Element) || event.composedPath().some((each) => each === menu)) return;
    const isDrag = Math.hypot(event.clientX - pressEvent.clientX, event.clientY - pressEvent.clientY) > MAX_CLICK_PX;
    const element = pressEvent.target.closest(WORDS_SELECTOR);
    if (!element || isDrag) return close();
    // Some words are inside a button. The click mustn't also press that button.
    if (element.parentElement?.closest('button')) event.stopPropagation();
    void open(element, event.detail > 0 ? event : undefined);
  }

  /** Opens the menu for the next or the previous visible words. Names come after all other words. */
  function openAdjacent(offset: 1 | -1): void {
    const visible = [...document.querySelectorAll(WORDS_SELECTOR)].filter((each) => each.getClientRects().length > 0);
    // Only the elements that show a name lack `data-words`.
    const inOrder = [true, false].flatMap((hasWords) =>
      visible.filter((each) => each.hasAttribute('data-words') === hasWords),
    );
    const next = inOrder.at(((target ? inOrder.indexOf(target.element) : -1) + offset) % inOrder.length);
    next?.scrollIntoView({ block: 'nearest' });
    if (next) void open(next);
  }

  function onKeydown(event: KeyboardEvent): void {
    // Page Up and Page Down are a presentation clicker's keys. They change the slide, so these words will be gone.
    if (event.key.startsWith('Page')) return close();
    const isInMenu = event.target instanceof Node && menu?.contains(event.target) === true;
    if (target && event.key === 'Escape') close();
    else if (isInMenu && (event.key === 'ArrowRight' || event.key === 'a')) openAdjacent(1);
    else if (isInMenu && event.key === 'ArrowLeft') openAdjacent(-1);
    else if (shortcut(event) === 'a') openAdjacent(1);
    else return;
    event.preventDefault();
  }

  async function changeHidden(change: HiddenChange): Promise<void> {
    problem = await actions.changeHidden(change);
    if (problem === null) close();
  }

  $effect(() => {
    const element = target?.element;
    element?.setAttribute('data-chosen', '');
    return () => element?.removeAttribute('data-chosen');
  });
</script>

<svelte:window
  onpointerdowncapture={(event) => (lastPointerDown = event)}
  onclickcapture={onClick}
  onkeydowncapture={onKeydown}
/>

{#if target}
  {const { author, words, hiddenPhrases } = $derived(target.clicked)}
  {const name = $derived(nameOrSomebody(author))}
  {const originalWriter = $derived(words === null ? undefined : originalWriterOf(author, words))}
  <dialog open aria-label="Who wrote this" bind:this={menu} style:left="{position.left}px" style:top="{position.top}px">
    <p role="status">
      {#if words === null}This is <b>{name}</b>.
      {:else if originalWriter}<b>{nameOrSomebody(originalWriter)}</b> wrote this, and {name}’s node restored it.
      {:else}<b>{name}</b> wrote this.<span class="visually-hidden">{target.element.textContent}</span>{/if}
    </p>
    {#if hidden.authors.includes(author)}
      <Button onclick={() => changeHidden(showAuthor(author))}>Show all that {name} wrote</Button>
    {:else}
      {#if words === null && hidden.names.some((each) => each.by === author)}
        <Button onclick={() => changeHidden(showName(author))}>Show the name again</Button>
      {:else if words === null}
        <Button onclick={() => changeHidden(hideName(author, name))}>Hide this name</Button>
      {:else if hiddenPhrases.length > 0}
        <Button onclick={() => changeHidden(showWords(hiddenPhrases))}>Show these words again</Button>
      {:else}
        <Button onclick={() => changeHidden(hideWords(author, words))}>Hide these words</Button>
      {/if}
      {#if !originalWriter}
        <Button onclick={() => changeHidden(hideAuthor(author, nameOf(author)))}>Hide all that {name} writes</Button>
      {/if}
    {/if}
    {#if problem}<p class="alarm small" role="alert">{problem}</p>{/if}
    <p class="muted small">← → other words · Esc closes</p>
  </dialog>
{/if}

<style>
  dialog {
    position: fixed;
    inset: auto;
    z-index: 10;
    display: grid;
    gap: var(--gap-2);
    width: max-content;
    max-width: min(26rem, 100 * var(--vw) - 16px);
    margin: 0;
    padding: var(--gap-3) var(--gap-4);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius-large);
    background: var(--surface-raised);
    color: var(--text);
  }

  [role='status'] {
    font-size: var(--size-large);
  }

  /* Words can be anywhere on the page, also in a slide's picture, whose names otherwise let clicks through. */
  :global(.stage-layout [data-by]) {
    cursor: pointer;
  }

  :global(.stage-layout text[data-by][data-by]) {
    pointer-events: auto;
  }

  :global([data-chosen]) {
    background: var(--selection);
    /* This outline is only visible in forced-colours mode, which draws no backgrounds. */
    outline: 2px solid transparent;
  }

  :global(text[data-chosen]) {
    outline-color: var(--focus);
  }
</style>
