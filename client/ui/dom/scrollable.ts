/** A Svelte attachment that makes an element focusable while it overflows, so that the keyboard can scroll it. */
export function scrollable(element: HTMLElement): () => void {
  const update = (): void => {
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = element;
    if (scrollWidth > clientWidth || scrollHeight > clientHeight) element.tabIndex = 0;
    else element.removeAttribute('tabindex');
  };
  const resizeObserver = new ResizeObserver(update);
  const observeSizes = (): void => {
    for (const each of [element, ...element.children]) resizeObserver.observe(each);
  };
  // Children that are added later have to be observed, too.
  const childObserver = new MutationObserver(observeSizes);
  childObserver.observe(element, { childList: true });
  observeSizes();
  return () => {
    resizeObserver.disconnect();
    childObserver.disconnect();
  };
}
