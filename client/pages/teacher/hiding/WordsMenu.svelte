<script lang="ts">
  import { tick } from 'svelte';
  import type { Hidden } from '#src/room/hidden.ts';
  import { hideAuthor, hideName, hideWords, showAuthor, showName, showWords, type Hiding } from '#src/room/hiding.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { TeacherActions } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import { shortcut } from '../../../ui/dom/shortcut.ts';
  import { pageZoom } from '../../../ui/dom/zoom.ts';
  import { clickedWords, WORDS_SELECTOR, type ClickedWords } from './clicked-words.ts';

  /**
   * Says who wrote the words that the teacher has clicked, anywhere on the page, and offers to hide them. The class
   * sees it, so it never repeats them.
   */
  interface Props {
    hidden: Hidden;
    nameOf: (id: NodeId) => string | undefined;
    /** Who first wrote these words, if their author has only restored them. */
    firstWriterOf: (by: NodeId, words: string) => NodeId | undefined;
    actions: Pick<TeacherActions, 'hide'>;
    /** False while a click belongs to a tool, such as the wall. */
    takesClicks: boolean;
  }
  const { hidden, nameOf, firstWriterOf, actions, takesClicks }: Props = $props();

  /** Between the menu and the words, and between the menu and the window's edge. */
  const GAP_PX = 8;

  /** A pointer that has moved further has dragged something. */
  const MAX_CLICK_PX = 5;

  let opened = $state.raw<{ readonly element: Element; readonly clicked: ClickedWords } | null>(null);
  let menu = $state<HTMLDialogElement>();
  let place = $state.raw({ left: 0, top: 0 });
  let problem = $state<string | null>(null);
  let pressed: PointerEvent | null = null;
  let focusBefore: Element | null = null;

  const nameOrSomebody = (id: NodeId) => nameOf(id) ?? 'Somebody who has left';

  async function open(element: Element, pointer?: MouseEvent): Promise<void> {
    const clicked = clickedWords(element, hidden);
    // The names in a puzzle's story are nobody's.
    if (clicked === null || (clicked.words === null && nameOf(clicked.by) === undefined)) return;
    if (opened === null) focusBefore = document.activeElement;
    opened = { element, clicked };
    problem = null;
    await tick();
    if (!menu) return;
    place = placeBeside(element, menu.getBoundingClientRect(), pointer);
    menu.querySelector('button')?.focus({ preventScroll: true });
  }

  /** Below the words if there's room, and otherwise above them. */
  function placeBeside(element: Element, { width, height }: DOMRect, pointer?: MouseEvent) {
    const words = element.getBoundingClientRect();
    const left = Math.min(pointer ? pointer.clientX - width / 2 : words.left, innerWidth - width - GAP_PX);
    const top = words.bottom + height + 2 * GAP_PX < innerHeight ? words.bottom + GAP_PX : words.top - GAP_PX - height;
    return { left: Math.max(GAP_PX, left) / pageZoom(), top: Math.max(GAP_PX, top) / pageZoom() };
  }

  function close(): void {
    const hadFocus = menu?.contains(document.activeElement);
    opened = null;
    if (hadFocus && focusBefore instanceof HTMLElement) focusBefore.focus({ preventScroll: true });
  }

  function onClick(event: MouseEvent): void {
    // The picture of the class captures the pointer, so only the press knows what was under it.
    const press = event.detail > 0 ? (pressed ?? event) : event;
    if (!(press.target instanceof Element) || event.composedPath().some((each) => each === menu)) return;
    const isDrag = Math.hypot(event.clientX - press.clientX, event.clientY - press.clientY) > MAX_CLICK_PX;
    const element = press.target.closest(WORDS_SELECTOR);
    const isForTool = !takesClicks && element instanceof SVGElement;
    if (!element || isDrag || isForTool) return close();
    // A note's words are part of the button that selects it.
    if (element.parentElement?.closest('button')) event.stopPropagation();
    void open(element, event.detail > 0 ? event : undefined);
  }

  /** Goes to the next or the previous words on the stage. Names come last. */
  function step(by: 1 | -1): void {
    const all = [...document.querySelectorAll(WORDS_SELECTOR)].filter((each) => each.getClientRects().length > 0);
    const inOrder = [true, false].flatMap((has) => all.filter((each) => each.hasAttribute('data-words') === has));
    const next = inOrder.at(((opened ? inOrder.indexOf(opened.element) : -1) + by) % inOrder.length);
    next?.scrollIntoView({ block: 'nearest' });
    if (next) void open(next);
  }

  function onKeydown(event: KeyboardEvent): void {
    // The clicker goes on to the next step, where these words are gone.
    if (event.key.startsWith('Page')) return close();
    const isInMenu = event.target instanceof Node && menu?.contains(event.target) === true;
    if (opened && event.key === 'Escape') close();
    else if (isInMenu && (event.key === 'ArrowRight' || event.key === 'a')) step(1);
    else if (isInMenu && event.key === 'ArrowLeft') step(-1);
    else if (shortcut(event) === 'a') step(1);
    else return;
    event.preventDefault();
  }

  async function change(hiding: Hiding): Promise<void> {
    problem = await actions.hide(hiding);
    if (problem === null) close();
  }

  $effect(() => {
    const element = opened?.element;
    element?.setAttribute('data-chosen', '');
    return () => element?.removeAttribute('data-chosen');
  });
</script>

<svelte:window
  onpointerdowncapture={(event) => (pressed = event)}
  onclickcapture={onClick}
  onkeydowncapture={onKeydown}
/>

{#if opened}
  {@const { by, words, phrases } = opened.clicked}
  {@const name = nameOrSomebody(by)}
  {@const firstWriter = words === null ? undefined : firstWriterOf(by, words)}
  <dialog open aria-label="Who wrote this" bind:this={menu} style:left="{place.left}px" style:top="{place.top}px">
    <p role="status">
      {#if words === null}This is <b>{name}</b>.
      {:else if firstWriter}<b>{nameOrSomebody(firstWriter)}</b> wrote this, and {name}’s node restored it.
      {:else}<b>{name}</b> wrote this.<span class="unseen">{opened.element.textContent}</span>{/if}
    </p>
    {#if hidden.authors.includes(by)}
      <Button onclick={() => change(showAuthor(by))}>Show all that {name} wrote</Button>
    {:else}
      {#if words === null && hidden.names.some((each) => each.by === by)}
        <Button onclick={() => change(showName(by))}>Show the name again</Button>
      {:else if words === null}
        <Button onclick={() => change(hideName(by, name))}>Hide this name</Button>
      {:else if phrases.length > 0}
        <Button onclick={() => change(showWords(phrases))}>Show these words again</Button>
      {:else}
        <Button onclick={() => change(hideWords(by, words))}>Hide these words</Button>
      {/if}
      {#if !firstWriter}
        <Button onclick={() => change(hideAuthor(by, nameOf(by)))}>Hide all that {name} writes</Button>
      {/if}
    {/if}
    {#if problem}<p class="alarm small" role="alert">{problem}</p>{/if}
    <p class="dim small">← → other words · Esc closes</p>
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
    border: 1px solid var(--mark);
    border-radius: var(--radius-large);
    background: var(--raised);
    color: var(--ink);
  }

  [role='status'] {
    font-size: var(--size-large);
  }

  /* Words can be anywhere on the page, also in the picture of the class, whose names otherwise let clicks through. */
  :global(.staged [data-by]) {
    cursor: pointer;
  }

  :global(.staged text[data-by][data-by]) {
    pointer-events: auto;
  }

  :global([data-chosen]) {
    background: var(--selection);
    /* It's only seen with forced colours, which have no backgrounds. */
    outline: 2px solid transparent;
  }

  :global(text[data-chosen]) {
    outline-color: var(--focus);
  }
</style>
