import type { BrowserContext } from 'playwright-core';
import { BrowserProcesses } from '../browsers/browser-processes.ts';
import { findOrInstall } from '../browsers/find-browser.js';
import { type Lan, type Traffic, whyNoLan } from '../browsers/lan.ts';
import { whyWithout } from '../server/programs.ts';
import { Phone, PHONE_SCREEN } from './phone.ts';

/** Null if this machine can have an `IPhone`, else the reason to skip a test. Installs Debian's nftables if need be. */
export function whyNoIPhone(): string | null {
  findOrInstall(['ip'], 'iproute2');
  findOrInstall(['nft'], 'nftables');
  return whyNoLan() ?? whyWithout('nft', 'ss');
}

/** Gives pages `chrome.benchmarking`. */
const NETWORK_CONTROLS = '--enable-net-benchmarking';

/** Twice as many requests at once as a browser has connections to one server. */
const USE_ALL_CONNECTIONS = `Promise.all(Array.from({ length: 12 }, async (_, i) => (await fetch('/health?' + i)).text()))`;

interface Hardware {
  readonly lan: Lan;
  readonly within: readonly string[];
  readonly processes: BrowserProcesses;
}

/**
 * A phone with a browser and a host of its own, which sleeps as an iPhone does. It needs root, and ends with its LAN.
 * Its engine is still Chromium: for Safari's, see `WebKit`.
 */
export class IPhone extends Phone {
  readonly #lan: Lan;
  readonly #within: readonly string[];
  readonly #processes: BrowserProcesses;
  #isLocked = false;

  private constructor(context: BrowserContext, { lan, within, processes }: Hardware) {
    super(context);
    this.#lan = lan;
    this.#within = within;
    this.#processes = processes;
  }

  static async on(lan: Lan): Promise<IPhone> {
    const { within } = lan.addHost();
    const processes = new BrowserProcesses();
    const browser = await lan.launch(within, { args: [processes.mark, NETWORK_CONTROLS], isWhole: true });
    const context = await browser.newContext(PHONE_SCREEN);
    const phone = new IPhone(context, { lan, within, processes });
    // A stopped browser can't close.
    lan.closeWith({ close: () => phone.#isLocked && processes.thaw() });
    return phone.switchOn();
  }

  /**
   * The page is hidden, and has a moment to say so. Then no code runs and no packet passes, and its sockets are dead
   * for good, although neither end is told. Don't use `page` until `unlock`: it wouldn't answer.
   *
   * @param keepsConnections the browser has all the idle connections that it may, and will try them for later downloads
   */
  async lock({ keepsConnections = false } = {}): Promise<void> {
    await this.hide();
    // The moment lasts for one round trip to the server.
    await this.page.evaluate(async () => void (await (await fetch('/health')).text()));
    if (keepsConnections) await this.page.evaluate(USE_ALL_CONNECTIONS);
    this.#lan.disconnect(this.#within);
    // Otherwise a later download would hang on a dead connection that Chromium has kept for reuse. The page still runs,
    // so this comes after the network has gone: from then on, it can't open another connection.
    if (!keepsConnections) await this.page.evaluate('chrome.benchmarking.closeConnections()');
    this.#isLocked = true;
    this.#processes.freeze();
    this.#lan.blackholeConnections(this.#within);
  }

  /** @param hasNewAddress the Wi-Fi has given it another address meanwhile */
  async unlock({ hasNewAddress = false } = {}): Promise<void> {
    if (hasNewAddress) this.#lan.changeAddress(this.#within);
    this.#lan.reconnect(this.#within);
    this.#processes.thaw();
    this.#isLocked = false;
    await this.show();
  }

  traffic(): Traffic {
    return this.#lan.trafficOf(this.#within);
  }
}
