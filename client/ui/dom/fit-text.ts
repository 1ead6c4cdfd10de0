import type { Attachment } from 'svelte/attachments';

/**
 * Gives a box the largest font size at which its content fits into it, and again whenever the box or its content changes
 * size. The box must have one child, and a size that doesn't depend on it.
 */
export function fitText(minPx: number, maxPx: number): Attachment<HTMLElement> {
  return (box) => {
    const content = box.firstElementChild as HTMLElement;
    function fit(): void {
      for (let px = maxPx; px >= minPx; px--) {
        box.style.fontSize = `${px}px`;
        if (content.offsetHeight <= box.clientHeight && content.scrollWidth <= box.clientWidth) return;
      }
    }
    // In the next frame, because an observer mustn't resize what it observes.
    let frame = 0;
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(fit);
    });
    observer.observe(box);
    observer.observe(content);
    fit();
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  };
}
