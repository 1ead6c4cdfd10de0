/**
 * Changes to something that the server owns, until it has confirmed them. A rejected value stays in its field, with the
 * reason, until another one is set. It isn't sent again, so it can't block later changes.
 */
export class PendingChanges<Values extends object> {
  problem = $state<string | null>(null);
  #pending = $state.raw<Partial<Values> | null>(null);
  readonly #base: () => Values;
  readonly #send: (values: Partial<Values>) => Promise<string | null>;

  /** The server's values, with the unconfirmed changes applied. */
  readonly shown: Values = $derived.by(() => ({ ...this.#base(), ...this.#pending }));
  readonly isSaving = $derived(this.#pending !== null && this.problem === null);

  /** @param send returns null, or a sentence that says why the values were rejected */
  constructor(base: () => Values, send: (values: Partial<Values>) => Promise<string | null>) {
    this.#base = base;
    this.#send = send;
  }

  async set(values: Partial<Values>): Promise<void> {
    const requested = this.problem === null ? { ...this.#pending, ...values } : values;
    this.problem = null;
    this.#pending = requested;
    const problem = await this.#send(requested);
    this.problem = problem;
    // Values that were set in the meantime are sent separately.
    if (problem === null && this.#pending === requested) this.#pending = null;
  }

  /** Call this when another link or node is selected. */
  discard(): void {
    this.#pending = null;
    this.problem = null;
  }
}
