import type { Browser, BrowserContext, CDPSession, Page } from 'playwright-core';
import { Student } from '../tabs/classroom.ts';
import { until } from '../until.ts';

/** The screen of an iPhone 12 to 14. */
export const PHONE_SCREEN = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/**
 * Chromium logs the first when it closes the WebSocket of a page that it freezes, and the second if the page sends
 * before it has been told. Neither is a fault of the page.
 */
const CLOSED_BY_FREEZING = /failed: Page entered Back-Forward Cache|WebSocket is already in CLOSING or CLOSED state/;

interface PhoneTab {
  readonly student: Student;
  readonly devtools: CDPSession;
}

/**
 * A Chromium context that behaves as a student's phone does. It needs no root, and ends with its browser. `IPhone`
 * adds what needs a network of its own.
 */
export class Phone {
  readonly #context: BrowserContext;
  /** The last one is in front. */
  readonly #tabs: PhoneTab[] = [];
  /** The word that the keyboard is composing. */
  #word = '';
  #slowdown = 1;

  protected constructor(context: BrowserContext) {
    this.#context = context;
  }

  /** It shows an empty tab, until it scans a code. */
  static async in(browser: Browser): Promise<Phone> {
    return new Phone(await browser.newContext(PHONE_SCREEN)).switchOn();
  }

  /** The tab in front. A second scan replaces it, so don't keep it. */
  get page(): Page {
    return this.student.page;
  }

  /** The console of the tab in front. */
  get student(): Student {
    return this.#front().student;
  }

  /** The errors of all tabs that it has had. */
  get errors(): string[] {
    return this.#tabs.flatMap(({ student }) => student.errors).filter((error) => !CLOSED_BY_FREEZING.test(error));
  }

  /**
   * Opens a link as the camera does: each scan gets a new tab, and the one before is frozen behind it. It doesn't wait
   * until the page has joined.
   */
  async scan(url: string): Promise<void> {
    if (this.page.url() !== 'about:blank') {
      await this.freeze();
      await this.#openTab();
    }
    await this.page.goto(url);
  }

  /**
   * Types into the focused field as Android's keyboard does: each word is a composition, which the next space commits.
   * So a last word without a space stays uncommitted, until `commit`.
   *
   * @param afterLetter runs in the middle of the composition, for whatever should happen meanwhile
   */
  async compose(text: string, afterLetter?: () => Promise<unknown>): Promise<void> {
    for (const letter of text) {
      if (letter === ' ') {
        await this.commit();
        await this.#devtools.send('Input.insertText', { text: letter });
      } else {
        const word = (this.#word = (await this.openWord()) + letter);
        const caret = word.length;
        await this.#devtools.send('Input.imeSetComposition', {
          text: word,
          selectionStart: caret,
          selectionEnd: caret,
        });
        await afterLetter?.();
      }
    }
  }

  /**
   * Commits the word that is being composed, if there is one.
   *
   * @param correction what autocorrect makes of the word
   */
  async commit(correction?: string): Promise<void> {
    const word = await this.openWord();
    this.#word = '';
    if (word !== '') await this.#devtools.send('Input.insertText', { text: correction ?? word });
  }

  /** The word that is being composed. A keyboard forgets it when its field loses the focus, even for a moment. */
  async openWord(): Promise<string> {
    if (this.#word !== '' && (await this.page.evaluate(() => window.testHasLeftWord))) this.#word = '';
    return this.#word;
  }

  /** The student looks at another app. The page still runs, though its timers are throttled. */
  async hide(): Promise<void> {
    await this.#setVisibility('hidden');
  }

  async show(): Promise<void> {
    await this.#setVisibility('visible');
  }

  /**
   * As Android treats a tab in the background: the page is hidden and runs no code, but its data channels stay open.
   * Newer versions of Chromium close its WebSockets.
   */
  async freeze(): Promise<void> {
    await this.hide();
    await this.#devtools.send('Page.setWebLifecycleState', { state: 'frozen' });
  }

  async thaw(): Promise<void> {
    await this.#devtools.send('Page.setWebLifecycleState', { state: 'active' });
    await this.show();
  }

  /** The tab of the first scan runs and is seen again. `page` stays that of the latest scan. */
  async thawFirstTab(): Promise<void> {
    const { student, devtools } = this.#tabs[0]!;
    await devtools.send('Page.setWebLifecycleState', { state: 'active' });
    await this.#setVisibility('visible', { student, devtools });
  }

  /** Closes the page's IndexedDB connections, as Safari does in the background. The data stays, and can be reopened. */
  async loseDatabases(): Promise<void> {
    await this.page.evaluate(() => window.testLoseDatabases!());
  }

  /** The main thread of this tab, and of later ones, runs this many times slower. An old phone is about 4. */
  async slowDown(factor: number): Promise<void> {
    this.#slowdown = factor;
    await this.#devtools.send('Emulation.setCPUThrottlingRate', { rate: factor });
  }

  protected async switchOn(): Promise<this> {
    await this.#context.addInitScript(keepDatabases);
    await this.#context.addInitScript(watchWords);
    await this.#openTab();
    return this;
  }

  async #openTab(): Promise<void> {
    const page = await this.#context.newPage();
    this.#tabs.push({ student: new Student(page), devtools: await this.#context.newCDPSession(page) });
    this.#word = '';
    await this.slowDown(this.#slowdown);
  }

  get #devtools(): CDPSession {
    return this.#front().devtools;
  }

  #front(): PhoneTab {
    return this.#tabs.at(-1)!;
  }

  async #setVisibility(state: DocumentVisibilityState, { student, devtools } = this.#front()): Promise<void> {
    await keepVisible(student.page, state === 'visible');
    const { windowId } = await devtools.send('Browser.getWindowForTarget');
    const windowState = state === 'visible' ? 'normal' : 'minimized';
    await devtools.send('Browser.setWindowBounds', { windowId, bounds: { windowState } });
    const read = () => student.page.evaluate(() => document.visibilityState);
    await until(async () => (await read()) === state, { what: `a page that is ${state}` }, read);
  }
}

/** The part of Playwright's insides that leads to its own DevTools session with a page. */
interface PlaywrightInsides {
  readonly _connection: {
    toImpl(page: Page): { delegate: { _mainFrameSession: { _client: Pick<CDPSession, 'send'> } } };
  };
}

/**
 * Playwright keeps every page focused and visible, and Chromium silently refuses to freeze a visible page. Only the
 * session that switched this on can switch it off, and Playwright has no public way to that session.
 */
async function keepVisible(page: Page, enabled: boolean): Promise<void> {
  const { delegate } = (page as unknown as PlaywrightInsides)._connection.toImpl(page);
  await delegate._mainFrameSession._client.send('Emulation.setFocusEmulationEnabled', { enabled });
}

declare global {
  interface Window {
    testLoseDatabases?(): void;
    /** Whether a field has lost the focus since the latest composition began. */
    testHasLeftWord?: boolean;
  }
}

/** Runs in each page before its own code. */
function watchWords(): void {
  addEventListener('compositionstart', () => (window.testHasLeftWord = false), { capture: true });
  addEventListener('focusout', () => (window.testHasLeftWord = true), { capture: true });
}

/** Runs in each page before its own code, and remembers the databases that it opens. */
function keepDatabases(): void {
  const databases = new Set<IDBDatabase>();
  const { open } = IDBFactory.prototype;
  const { close } = IDBDatabase.prototype;
  IDBFactory.prototype.open = function (...given) {
    const request = open.apply(this, given);
    request.addEventListener('success', () => databases.add(request.result));
    return request;
  };
  IDBDatabase.prototype.close = function () {
    databases.delete(this);
    close.call(this);
  };
  window.testLoseDatabases = () => {
    for (const database of [...databases]) {
      database.close();
      // Browsers only send this event if the page didn't close the database itself.
      database.dispatchEvent(new Event('close'));
    }
  };
}
