import * as v from 'valibot';
import type { Admission } from '#src/room/control-plane.ts';
import type { Macs } from '#src/room/identity/macs.ts';
import { TicketSigner } from '#src/room/identity/tickets.ts';
import type { Signer } from '#src/node/runtime/environment.ts';
import { idOfKey, KeyPair, SECRET_KEY_BYTES } from '#src/node/runtime/key-pair.ts';
import type { Incarnation, NodeId } from '#src/node/vocabulary.ts';
import { fromBase64, toBase64 } from '#src/node/wire/base64.ts';
import { type RoomMember, nameSchema, nodeIdSchema } from '#src/node/wire/signaling-messages.ts';
import type { Timers } from '../time/timers.ts';
import { randomBytes, randomHex } from '../random.ts';
import type { NodeStorage, PhoneStorage } from './phone-storage.ts';

/**
 * The identity of this tab's node: its id, its key and its name. A reload keeps it, so a reload counts as a crash and
 * restart of the same node. A duplicated tab gets a new identity, except on a phone, where the newest tab continues the
 * node.
 */
export interface Identity {
  readonly id: NodeId;
  /** The secret key, in base64. The id is derived from its public key. The secret never leaves this browser. */
  readonly key: string;
  /** Rises by one with each restart of the node. */
  readonly incarnation: Incarnation;
  /** The name that the student has typed. Undefined until they do. */
  readonly chosenName: string | undefined;
}

/** A page can hold several identities, such as those of simulated students. Each has a `storageName` of its own. */
const storageKey = (storageName: string): string => `netsplit.${storageName}`;
const CHANNEL_NAME = 'netsplit.identity';

/** How long to wait for another tab to say that it has this id. Even a hidden tab answers within milliseconds. */
const PROBE_TIMEOUT_MS = 120;

const KEY_BASE64_LENGTH = Math.ceil((SECRET_KEY_BYTES * 4) / 3);

const storedSchema = v.object({
  id: nodeIdSchema,
  key: v.pipe(v.string(), v.length(KEY_BASE64_LENGTH)),
  incarnation: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
  chosenName: v.optional(nameSchema),
});

/** A message between the tabs of this browser: `ask` whether an id is in use, or answer that it's `held`. */
type IdentityProbe = { readonly ask: NodeId; readonly pageLoadId: string } | { readonly held: NodeId };

/** Sorts after every real `pageLoadId`, which is hexadecimal. So a probe with it only asks, and never wins the id. */
const LOSING_PAGE_LOAD_ID = 'z';

/**
 * Holds an identity while the page is open, signs with its key, and tells duplicated tabs that it's in use. Signatures
 * come with a ticket: the server's certificate that this key belongs to a member of the room.
 */
export class IdentityHolder implements Signer {
  readonly storage: NodeStorage;
  readonly #phoneStorage: PhoneStorage | undefined;
  #storageName: string;
  #identity: Identity;
  #keys: KeyPair | undefined;
  /** Null until the server has admitted this tab. */
  #signer: TicketSigner | null = null;
  #macsClass: typeof Macs | null = null;
  #macs: Macs | undefined;
  /** A random id of this page load. It breaks the tie if two tabs claim the same identity at once. */
  #pageLoadId = randomHex(8);
  #channel = new BroadcastChannel(CHANNEL_NAME);
  /** Only set while this tab is waiting for answers to its probe. */
  #onClaimLost: (() => void) | undefined;

  /**
   * Takes the next incarnation of the stored identity, or a new identity. Call `claim` before the id is sent anywhere.
   *
   * @param phoneStorage only given on a phone or tablet, where all tabs share one identity
   */
  constructor(storageName: string, phoneStorage?: PhoneStorage) {
    this.#phoneStorage = phoneStorage;
    this.storage = phoneStorage ?? sessionStorage;
    const stored = loadIdentity(this.storage, storageName);
    this.#storageName = storageName;
    this.#identity = stored ? { ...stored, incarnation: stored.incarnation + 1 } : newIdentity();
    this.#channel.onmessage = (event: MessageEvent<IdentityProbe>) => this.#onProbe(event.data);
  }

  /** If another tab holds the identity, this tab makes a new one. On a phone, the other tab stops its node instead. */
  async claim(timers: Timers): Promise<void> {
    this.#phoneStorage?.takeOver();
    const isTaken = !this.#phoneStorage && this.#identity.incarnation > 1 && (await this.#isTakenByOtherTab(timers));
    if (isTaken) this.#keys = undefined;
    this.#save(isTaken ? newIdentity() : this.#identity);
  }

  get identity(): Identity {
    return this.#identity;
  }

  get keys(): KeyPair {
    return (this.#keys ??= new KeyPair(fromBase64(this.#identity.key)!));
  }

  /** Takes the server's ticket, which this tab needs to sign and to check signatures. A tab's ticket never changes. */
  setTicket({ ticket, issuerKey }: Admission): void {
    this.#signer ??= new TicketSigner(this.keys, ticket, issuerKey);
  }

  /** The public key with which the server signs the tickets of this room. */
  get issuerKey(): string {
    return this.#admittedSigner().issuerKey;
  }

  /**
   * Loads the code for message authentication codes (MACs), which is too large for a tab's first download. Call it
   * before `authenticate` and `hasAuthenticated`.
   */
  async loadMacs(): Promise<void> {
    this.#macsClass = (await import('#src/room/identity/macs.ts')).Macs;
  }

  /** Whether the member has a valid ticket, which proves that the server has admitted it to this room. */
  hasTicket({ id, ticket }: RoomMember): boolean {
    // `splitTicket` verifies the ticket, and returns null unless it's that node's.
    return ticket !== undefined && this.#admittedSigner().splitTicket(id, fromBase64(ticket)!) !== null;
  }

  sign(text: string): Uint8Array {
    return this.#admittedSigner().sign(text);
  }

  hasSigned(id: NodeId, text: string, proof: Uint8Array): boolean {
    return this.#admittedSigner().hasSigned(id, text, proof);
  }

  /** Makes a MAC, which only the node `to` can check. */
  authenticate(to: NodeId, text: string): Uint8Array {
    return this.#loadedMacs().authenticate(to, text);
  }

  hasAuthenticated(id: NodeId, text: string, proof: Uint8Array): boolean {
    return this.#loadedMacs().hasAuthenticated(id, text, proof);
  }

  setChosenName(chosenName: string): void {
    this.#save({ ...this.#identity, chosenName });
  }

  /** Begins the next incarnation. */
  renew(): void {
    this.#save({ ...this.#identity, incarnation: this.#identity.incarnation + 1 });
  }

  /** Stops telling other tabs that the id is in use. */
  release(): void {
    this.#channel.close();
  }

  /** Whether an open tab of this browser is using this id. */
  static isHeld(id: NodeId, timers: Timers): Promise<boolean> {
    return new Promise((resolve) => {
      const channel = new BroadcastChannel(CHANNEL_NAME);
      const settle = (held: boolean): void => {
        channel.close();
        resolve(held);
      };
      const cancel = timers.after(PROBE_TIMEOUT_MS, () => settle(false));
      channel.onmessage = ({ data }: MessageEvent<IdentityProbe>) => {
        if (!('held' in data) || data.held !== id) return;
        cancel();
        settle(true);
      };
      channel.postMessage({ ask: id, pageLoadId: LOSING_PAGE_LOAD_ID } satisfies IdentityProbe);
    });
  }

  /** Deletes the stored identity, so that the next page load is a new node. */
  forget(): void {
    this.storage.removeItem(storageKey(this.#storageName));
  }

  /** Hides the identity from a phone's other tabs. A reload still continues this node, but a new tab doesn't. */
  stopSharing(): void {
    this.#phoneStorage?.stopSharing(storageKey(this.#storageName));
  }

  #admittedSigner(): TicketSigner {
    if (this.#signer === null) throw new Error('this tab has no ticket yet');
    return this.#signer;
  }

  #loadedMacs(): Macs {
    if (this.#macsClass === null) throw new Error('this tab has not loaded the code for MACs');
    const { id, key } = this.#identity;
    return (this.#macs ??= new this.#macsClass(id, fromBase64(key)!, this.#admittedSigner()));
  }

  #save(identity: Identity): void {
    this.#identity = identity;
    this.storage.setItem(storageKey(this.#storageName), JSON.stringify(identity));
  }

  /** Sends a probe. Resolves to true if another tab holds this id, or wins the tie for it. */
  #isTakenByOtherTab(timers: Timers): Promise<boolean> {
    return new Promise((resolve) => {
      const settle = (held: boolean): void => {
        this.#onClaimLost = undefined;
        resolve(held);
      };
      this.#onClaimLost = () => settle(true);
      timers.after(PROBE_TIMEOUT_MS, () => settle(false));
      this.#channel.postMessage({
        ask: this.#identity.id,
        pageLoadId: this.#pageLoadId,
      } satisfies IdentityProbe);
    });
  }

  /** A tab that already holds the id keeps it. If two are still asking, the lower `pageLoadId` gets it. */
  #onProbe(probe: IdentityProbe): void {
    const { id } = this.#identity;
    if ('held' in probe) {
      if (probe.held === id) this.#onClaimLost?.();
    } else if (probe.ask === id) {
      if (this.#onClaimLost && probe.pageLoadId < this.#pageLoadId) this.#onClaimLost();
      else this.#channel.postMessage({ held: id } satisfies IdentityProbe);
    }
  }
}

function newIdentity(): Identity {
  const key = randomBytes(SECRET_KEY_BYTES);
  return {
    id: idOfKey(new KeyPair(key).publicKey),
    key: toBase64(key),
    incarnation: 1,
    chosenName: undefined,
  };
}

function loadIdentity(storage: NodeStorage, storageName: string): Identity | undefined {
  const text = storage.getItem(storageKey(storageName));
  if (text === null) return undefined;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  const parsed = v.safeParse(storedSchema, value);
  return parsed.success ? { chosenName: undefined, ...parsed.output } : undefined;
}
