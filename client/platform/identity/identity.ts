import * as v from 'valibot';
import type { Admission } from '#src/room/control-plane.ts';
import type { Macs } from '#src/room/identity/macs.ts';
import { TicketSigner } from '#src/room/identity/tickets.ts';
import type { Signer } from '#src/node/runtime/environment.ts';
import { idOfKey, KeyPair, SECRET_KEY_BYTES } from '#src/node/runtime/key-pair.ts';
import type { Incarnation, NodeId } from '#src/node/vocabulary.ts';
import { fromBase64, toBase64 } from '#src/node/wire/base64.ts';
import { type Member, nameSchema, nodeIdSchema } from '#src/node/wire/signaling-messages.ts';
import type { Timers } from '../time/timers.ts';
import { randomBytes, randomHex } from '../random.ts';
import type { NodeStorage, PhoneStorage } from './phone-storage.ts';

/**
 * Who this tab is. A reload keeps it, so it counts as a crash and restart of the same node. A duplicated tab replaces
 * its copy with a new one, except on a phone, where the newest tab continues the node.
 */
export interface Identity {
  readonly id: NodeId;
  /** The secret key that its id follows from, in base64. It never leaves this browser. */
  readonly key: string;
  readonly incarnation: Incarnation;
  /** The name that the student has typed. Undefined until they do. */
  readonly chosenName: string | undefined;
  /** The animal's name that the tab goes by until then. */
  readonly givenName: string | undefined;
}

/** Each node or observer of a page stores its identity under a key of its own. */
const storageKey = (storageName: string): string => `netsplit.${storageName}`;
const CHANNEL = 'netsplit.identity';

/** How long to wait for another tab to say that it has this id. Even a hidden tab answers within milliseconds. */
const PROBE_MS = 120;

const KEY_BASE64_LENGTH = Math.ceil((SECRET_KEY_BYTES * 4) / 3);

const storedSchema = v.object({
  id: nodeIdSchema,
  key: v.pipe(v.string(), v.length(KEY_BASE64_LENGTH)),
  incarnation: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
  chosenName: v.optional(nameSchema),
  givenName: v.optional(nameSchema),
});

/** A message between the tabs of this browser: `ask` whether an id is in use, or answer that it's `held`. */
type Probe = { readonly ask: NodeId; readonly instance: string } | { readonly held: NodeId };

/** Sorts after every real instance, so a probe with it only asks whether the id is in use, and never wins it. */
const NO_INSTANCE = 'z';

/** Holds an identity while the page is open, signs with its key, and tells duplicated tabs that it's in use. */
export class IdentityHolder implements Signer {
  readonly storage: NodeStorage;
  readonly #phone: PhoneStorage | undefined;
  #storageName: string;
  #identity: Identity;
  #keys: KeyPair | undefined;
  /** Null until the server has admitted this tab. */
  #signer: TicketSigner | null = null;
  #macsClass: typeof Macs | null = null;
  #macs: Macs | undefined;
  /** A random id of this page load. It breaks the tie if two tabs claim the same identity at once. */
  #instance = randomHex(8);
  #channel = new BroadcastChannel(CHANNEL);
  #onClaimLost: (() => void) | undefined;

  /** The next incarnation of the stored identity, or a new one. Call `claim` before anybody else hears of it. */
  constructor(storageName: string, phone?: PhoneStorage) {
    this.#phone = phone;
    this.storage = phone ?? sessionStorage;
    const stored = load(this.storage, storageName);
    this.#storageName = storageName;
    this.#identity = stored ? { ...stored, incarnation: stored.incarnation + 1 } : newIdentity();
    this.#channel.onmessage = (event: MessageEvent<Probe>) => this.#onProbe(event.data);
  }

  /** If another tab has the stored identity, this one gets a new one. On a phone, the other tab steps back instead. */
  async claim(timers: Timers): Promise<void> {
    this.#phone?.takeOver();
    const isHeld = !this.#phone && this.#identity.incarnation > 1 && (await this.#probe(timers));
    if (isHeld) this.#keys = undefined;
    this.#save(isHeld ? newIdentity() : this.#identity);
  }

  get identity(): Identity {
    return this.#identity;
  }

  get keys(): KeyPair {
    return (this.#keys ??= new KeyPair(fromBase64(this.#identity.key)!));
  }

  /** Takes the server's ticket, which this tab needs to sign and to check signatures. A tab's ticket never changes. */
  admitted({ ticket, issuerKey }: Admission): void {
    this.#signer ??= new TicketSigner(this.keys, ticket, issuerKey);
  }

  /** The public key with which the server signs the tickets of this room. */
  get issuerKey(): string {
    return this.#admittedSigner().issuerKey;
  }

  /** Call it before `authenticate` and `hasAuthenticated`. Their library is too large for a tab's first load. */
  async loadMacs(): Promise<void> {
    this.#macsClass = (await import('#src/room/identity/macs.ts')).Macs;
  }

  /** Whether the server has admitted that member to this room. */
  hasTicket({ id, ticket }: Member): boolean {
    return ticket !== undefined && this.#admittedSigner().open(id, fromBase64(ticket)!) !== null;
  }

  sign(text: string): Uint8Array {
    return this.#admittedSigner().sign(text);
  }

  hasSigned(id: NodeId, text: string, proof: Uint8Array): boolean {
    return this.#admittedSigner().hasSigned(id, text, proof);
  }

  authenticate(to: NodeId, text: string): Uint8Array {
    return this.#loadedMacs().authenticate(to, text);
  }

  hasAuthenticated(id: NodeId, text: string, proof: Uint8Array): boolean {
    return this.#loadedMacs().hasAuthenticated(id, text, proof);
  }

  setChosenName(chosenName: string): void {
    this.#save({ ...this.#identity, chosenName });
  }

  setGivenName(givenName: string): void {
    this.#save({ ...this.#identity, givenName });
  }

  /** Begins the next incarnation. */
  renew(): void {
    this.#save({ ...this.#identity, incarnation: this.#identity.incarnation + 1 });
  }

  release(): void {
    this.#channel.close();
  }

  /** Whether some tab of this browser is that node now. */
  static isHeld(id: NodeId, timers: Timers): Promise<boolean> {
    return new Promise((resolve) => {
      const channel = new BroadcastChannel(CHANNEL);
      const settle = (held: boolean): void => {
        channel.close();
        resolve(held);
      };
      const cancel = timers.after(PROBE_MS, () => settle(false));
      channel.onmessage = ({ data }: MessageEvent<Probe>) => {
        if (!('held' in data) || data.held !== id) return;
        cancel();
        settle(true);
      };
      channel.postMessage({ ask: id, instance: NO_INSTANCE } satisfies Probe);
    });
  }

  forget(): void {
    this.storage.removeItem(storageKey(this.#storageName));
  }

  /** Only a reload continues this node from now on. A phone's next scan makes a new one. */
  leaveToThisTab(): void {
    this.#phone?.leaveToThisTab(storageKey(this.#storageName));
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

  #probe(timers: Timers): Promise<boolean> {
    return new Promise((resolve) => {
      const settle = (held: boolean): void => {
        this.#onClaimLost = undefined;
        resolve(held);
      };
      this.#onClaimLost = () => settle(true);
      timers.after(PROBE_MS, () => settle(false));
      this.#channel.postMessage({
        ask: this.#identity.id,
        instance: this.#instance,
      } satisfies Probe);
    });
  }

  /** A tab that already holds the id keeps it. If two are still asking, the lower instance gets it. */
  #onProbe(probe: Probe): void {
    const { id } = this.#identity;
    if ('held' in probe) {
      if (probe.held === id) this.#onClaimLost?.();
    } else if (probe.ask === id) {
      if (this.#onClaimLost && probe.instance < this.#instance) this.#onClaimLost();
      else this.#channel.postMessage({ held: id } satisfies Probe);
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
    givenName: undefined,
  };
}

function load(storage: NodeStorage, storageName: string): Identity | undefined {
  const text = storage.getItem(storageKey(storageName));
  if (text === null) return undefined;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  const parsed = v.safeParse(storedSchema, value);
  return parsed.success ? { chosenName: undefined, givenName: undefined, ...parsed.output } : undefined;
}
