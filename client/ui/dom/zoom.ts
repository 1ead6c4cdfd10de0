/** The CSS zoom of the whole page: see tokens.css. */
export function pageZoom(): number {
  return Number(getComputedStyle(document.documentElement).zoom) || 1;
}

/** Where the pointer is on an element, in layout pixels, whatever the zoom. */
export function pointOn(element: Element, event: MouseEvent): { x: number; y: number } {
  const frame = element.getBoundingClientRect();
  let zoom = 1;
  for (let each: Element | null = element; each; each = each.parentElement)
    zoom *= Number(getComputedStyle(each).zoom) || 1;
  return { x: (event.clientX - frame.left) / zoom, y: (event.clientY - frame.top) / zoom };
}
