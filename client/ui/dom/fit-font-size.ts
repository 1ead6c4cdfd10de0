import type { Attachment } from 'svelte/attachments';

/**
 * Gives a box the largest font size at which its content fits into it, and again whenever the box or its content
 * changes size. The box must have one child, and a size that doesn't depend on that child.
 */
export function fitFontSize(minFontPx: number, maxFontPx: number): Attachment<HTMLElement> {
  return (box) => {
    const content = box.firstElementChild as HTMLElement;
    function fit(): void {
      for (let px = maxFontPx; px >= minFontPx; px--) {
        box.style.fontSize = `${px}px`;
        if (content.offsetHeight <= box.clientHeight && content.scrollWidth <= box.clientWidth) return;
      }
    }
    // Fitting waits for the next frame, because a `ResizeObserver` mustn't resize what it observes.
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
