/** An attachment that reports whether its element is in the viewport, so that hidden elements needn't be drawn. */
export function inSight(onChange: (isVisible: boolean) => void): (element: HTMLElement) => () => void {
  return (element) => {
    const observer = new IntersectionObserver(([entry]) => onChange(entry!.isIntersecting));
    observer.observe(element);
    return () => observer.disconnect();
  };
}
