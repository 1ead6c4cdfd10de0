/** Makes an element that scrolls, but has nothing to focus, reachable by keyboard. */
export function scrollable(element: HTMLElement): () => void {
  const update = (): void => {
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = element;
    if (scrollWidth > clientWidth || scrollHeight > clientHeight) element.tabIndex = 0;
    else element.removeAttribute('tabindex');
  };
  const sizes = new ResizeObserver(update);
  const watch = (): void => {
    for (const each of [element, ...element.children]) sizes.observe(each);
  };
  // Its contents may arrive later.
  const contents = new MutationObserver(watch);
  contents.observe(element, { childList: true });
  watch();
  return () => {
    sizes.disconnect();
    contents.disconnect();
  };
}
