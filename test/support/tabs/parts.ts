import type { Locator, Page } from 'playwright-core';

/**
 * How a test finds what a page says, whatever the words are. Such a part has a `data-testid`, which may end in its
 * state, as in `verdict-lost`. Only the gallery's snapshot knows the sentences.
 */

/** A name, a number, or words that the test has put into the page. */
type Value = string | number;

export const escaped = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** The parts with this id whose text has these values, in this order. */
export function part(within: Page | Locator, id: string, ...values: readonly Value[]): Locator {
  const all = within.getByTestId(id);
  if (values.length === 0) return all;
  const patterns = values.map((value) => (typeof value === 'number' ? `(?<!\\d)${value}(?!\\d)` : escaped(value)));
  return all.filter({ hasText: new RegExp(patterns.join('[^]*')) });
}

/** Waits until such a part can be seen. */
export const sees = (within: Page | Locator, id: string, ...values: readonly Value[]): Promise<void> =>
  part(within, id, ...values)
    .filter({ visible: true })
    .first()
    .waitFor();

/** Finds words that the test itself has typed, or has read from a node or from the product's code. */
export const words = (within: Page | Locator, text: string | RegExp): Locator => within.getByText(text);
