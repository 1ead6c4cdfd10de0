import { setTimeout as delay } from 'node:timers/promises';
import { errors, type Locator } from 'playwright-core';
import { Random } from '#src/node/runtime/random.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Phone } from '../../support/phones/phone.ts';
import { until } from '../../support/until.ts';
import type { ClassWatch } from './class-watch.ts';
import { inSeconds } from './report.ts';
import { BOARD } from '../../support/tabs/controls.ts';

/** These times are guesses at people, not measurements. */
const LOOK_EVERY_MS: Milliseconds = 1_000;
/** From seeing a button to touching the place where it was. */
const REACH_MS: Milliseconds = 400;
const BETWEEN_LETTERS_MS: Milliseconds = 200;
/** A student who has seen no effect by then believes that the tap was lost. */
const COUNTS_WITHIN_MS: Milliseconds = 5_000;

/** How much slower than this machine an old phone is. */
const OLD_PHONE_SLOWDOWN = 4;

/** The words of each student. No simulated student uses any of them, so they can be found on the board. */
const WORDS = {
  android: ['zebras', 'juggle', 'mangoes', 'yaks', 'knit', 'mittens', 'llamas', 'paint', 'fences'],
  sleepy: ['geckos', 'borrow', 'ladders', 'moles', 'polish', 'trumpets', 'herons', 'fold', 'napkins'],
  slow: ['snails', 'deliver', 'parcels', 'sloths', 'whistle', 'tangos', 'toads', 'count', 'pebbles'],
} as const;
const WORDS_IN_A_SENTENCE = 3;

export type PhoneKind = keyof typeof WORDS;
export const PHONE_KINDS = Object.keys(WORDS) as readonly PhoneKind[];

export interface Naps {
  readonly awakeMs: Milliseconds;
  readonly asleepMs: Milliseconds;
}

interface Surroundings {
  readonly watch: Pick<ClassWatch, 'hasAnnotation'>;
  /** Differs whenever the teacher has moved on, which is when a student writes something new. Null if nobody should. */
  position(): string | null;
  reportLostTap(sentence: string): void;
  /** A prediction, or a step of a protocol, has counted. */
  reportInput(input: 'votes' | 'moves'): void;
}

declare global {
  interface Window {
    /** What the last tap landed on. */
    testTapped?: Element | null;
  }
}

/**
 * A student who does by touch what the page asks, and checks that it counted. The `android` phone composes its words,
 * the `sleepy` one freezes now and then, and the `slow` one is old.
 */
export class PhoneStudent {
  readonly kind: PhoneKind;
  readonly phone: Phone;
  readonly id: NodeId;
  isAsleep = false;
  readonly #random: Random;
  #sentences = 0;
  #lastPosition: string | null = null;

  private constructor(kind: PhoneKind, phone: Phone, id: NodeId) {
    this.kind = kind;
    this.phone = phone;
    this.id = id;
    this.#random = new Random(kind);
  }

  static async join(kind: PhoneKind, phone: Phone, url: string): Promise<PhoneStudent> {
    if (kind === 'slow') await phone.slowDown(OLD_PHONE_SLOWDOWN);
    await phone.page.addInitScript(() =>
      addEventListener('click', ({ target }) => (window.testTapped = target as Element), { capture: true }),
    );
    await phone.scan(url);
    await phone.student.is('joined');
    phone.page.setDefaultTimeout(COUNTS_WITHIN_MS);
    return new PhoneStudent(kind, phone, (await phone.student.call('self')).id!);
  }

  /** Takes part until `signal` ends the lesson, and rejects then. */
  async attend(surroundings: Surroundings, naps: Naps, signal: AbortSignal): Promise<never> {
    for (;;) {
      const sleepAt = this.kind === 'sleepy' ? performance.now() + naps.awakeMs : Infinity;
      while (performance.now() < sleepAt) {
        await delay(LOOK_EVERY_MS, null, { signal });
        await this.#doWhatIsAsked(surroundings).catch((error: unknown) => {
          if (error instanceof LostTap) surroundings.reportLostTap(`The ${this.kind} phone ${error.message}`);
          // What the student was looking for has gone before they reached for it.
          else if (!(error instanceof errors.TimeoutError)) throw error;
        });
      }
      await this.phone.freeze();
      this.isAsleep = true;
      await delay(naps.asleepMs, null, { signal });
      await this.phone.thaw();
      this.isAsleep = false;
    }
  }

  async #doWhatIsAsked({ watch, position, reportInput }: Surroundings): Promise<void> {
    const { page, student } = this.phone;
    const lab = await student.run((net) => net.lab.state());
    const since = Date.now();
    const reachesTeacher = (label: string, kind: string, fields: object) =>
      counts(
        () => watch.hasAnnotation(this.id, kind, fields, since),
        `tapped ‘${label}’, and the teacher’s page didn’t know it ${inSeconds(COUNTS_WITHIN_MS)} later.`,
      );
    const button = (label: string) => page.locator('.answers').getByRole('button', { name: label, exact: true });

    if (lab?.phase === 'ask' && lab.chosen === null) {
      const text = this.#oneOf(lab.answers);
      await this.#tap(button(text), text);
      await reachesTeacher(text, 'answered', { text });
      return reportInput('votes');
    }

    const now = position();
    const area = page.locator('.board textarea:visible').first();
    if (now !== null && now !== this.#lastPosition) {
      const add = page.locator('form:has(#thing)').getByRole('button', { name: BOARD.add, disabled: false });
      const offers = await page.locator('.own .answers button:enabled').all();
      if (offers.length > 0 || (await add.isVisible())) {
        this.#lastPosition = now;
        if (offers.length === 0) return this.#addThing(add).then(() => reportInput('moves'));
        const offer = this.#oneOf(offers);
        return this.#tap(offer, await offer.innerText()).then(() => reportInput('moves'));
      }
      if (await area.isVisible()) {
        this.#lastPosition = now;
        return this.#write(area);
      }
    }

    const [asked] = lab?.choices ?? [];
    if (asked === undefined) return;
    const { label, value } = this.#oneOf(asked.from);
    await this.#tap(button(label), label);
    await reachesTeacher(label, 'chose', { question: asked.question, choice: JSON.stringify(value), isByNode: false });
    reportInput('moves');
  }

  /** A sentence at the end of the text that a lab offers. */
  async #write(area: Locator): Promise<void> {
    const { page } = this.phone;
    const all = WORDS[this.kind];
    const first = (this.#sentences++ * WORDS_IN_A_SENTENCE) % all.length;
    const words = all.slice(first, first + WORDS_IN_A_SENTENCE);

    await this.#tap(area, 'the text');
    await page.keyboard.press('Control+End');
    // A classmate may erase a word a moment later, so it counts as soon as it has been seen on the board.
    const missing = new Set<string>(words);
    const areAllSeen = async () => {
      for (const word of await this.#wordsOnBoard()) missing.delete(word);
      return missing.size === 0;
    };
    for (const word of words) {
      await this.#type(` ${word}`);
      await areAllSeen();
    }
    const lost = () => `typed ‘${words.join(' ')}’, and ‘${[...missing].join('’, ‘')}’ didn’t reach the board whole.`;
    await counts(areAllSeen, lost).finally(() => this.phone.commit());
  }

  /** In a class lab. The last word is still being composed when the finger comes down on ‘Add’. */
  async #addThing(add: Locator): Promise<void> {
    const thing = WORDS[this.kind][this.#sentences++ % WORDS[this.kind].length]!;
    await this.#tap(this.phone.page.locator('#thing'), 'the input');
    await this.#type(thing);
    await this.#tap(add, BOARD.add);
    await this.phone.commit();
    await counts(async () => (await this.#wordsOnBoard()).includes(thing), `added ‘${thing}’, and the list lacks it.`);
  }

  async #wordsOnBoard(): Promise<string[]> {
    const fields = await this.phone.student.run((net) => net.board.state('crdt'));
    // A classmate's sentence may follow a last word without a space. It begins with a capital letter.
    return Object.values(fields)
      .flat()
      .join(' ')
      .split(/[^a-z-]+/);
  }

  async #type(text: string): Promise<void> {
    for (const letter of text) {
      // A phone's keyboard closes with its field. This one would go on, and press the page's shortcuts.
      if (!(await this.phone.page.evaluate(() => document.activeElement?.matches('input, textarea'))))
        throw new LostTap(`was typing ‘${text.trim()}’ when its keyboard closed.`);
      await (this.kind === 'android' ? this.phone.compose(letter) : this.phone.page.keyboard.type(letter));
      await delay(BETWEEN_LETTERS_MS);
    }
  }

  /** Playwright's own tap follows a target that moves. A finger comes down where the target was a moment ago. */
  async #tap(target: Locator, label: string): Promise<void> {
    const element = (await target.first().elementHandle())!;
    const place = await element.evaluate((aimed) => {
      window.testTapped = null;
      const middle = () => {
        const { x, y, width, height } = aimed.getBoundingClientRect();
        return [x + width / 2, y + height / 2] as const;
      };
      if (!aimed.contains(document.elementFromPoint(...middle())))
        aimed.scrollIntoView({ block: 'center', behavior: 'instant' });
      return aimed.isConnected ? middle() : null;
    });
    if (place === null) throw new errors.TimeoutError(`‘${label}’ has gone.`);
    await delay(REACH_MS);
    await this.phone.page.touchscreen.tap(...place);
    const miss = await element.evaluate((aimed) => {
      const tapped = window.testTapped ?? null;
      if (aimed.contains(tapped)) return null;
      const control = tapped?.closest('button, a, input, textarea');
      const hit = control ? `‘${control.ariaLabel ?? control.textContent?.trim()}’` : 'nothing';
      if (aimed.matches(':disabled')) return 'it had been disabled';
      return `it had ${aimed.isConnected ? 'moved' : 'gone'}, and the finger hit ${hit}`;
    });
    await element.dispose();
    if (miss !== null) throw new LostTap(`aimed at ‘${label}’, but ${miss}.`);
  }

  #oneOf<Item>(items: readonly Item[]): Item {
    return items[this.#random.below(items.length)]!;
  }
}

/** Its message continues ‘The phone…’. */
class LostTap extends Error {}

async function counts(hasCounted: () => boolean | Promise<boolean>, otherwise: string | (() => string)): Promise<void> {
  await until(hasCounted, { what: 'a tap to count', deadlineMs: COUNTS_WITHIN_MS, everyMs: REACH_MS }).catch(() => {
    throw new LostTap(typeof otherwise === 'string' ? otherwise : otherwise());
  });
}
