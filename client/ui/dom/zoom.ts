/** The CSS zoom of the whole page. tokens.css raises it in large windows, for pages shown on a projector. */
export function pageZoom(): number {
  return Number(getComputedStyle(document.documentElement).zoom) || 1;
}

/** Where the pointer is on an element, in layout pixels, whatever the zoom. */
export function pointOn(element: Element, event: MouseEvent): { x: number; y: number } {
  const bounds = element.getBoundingClientRect();
  let zoom = 1;
  for (let ancestor: Element | null = element; ancestor; ancestor = ancestor.parentElement)
    zoom *= Number(getComputedStyle(ancestor).zoom) || 1;
  return { x: (event.clientX - bounds.left) / zoom, y: (event.clientY - bounds.top) / zoom };
}
