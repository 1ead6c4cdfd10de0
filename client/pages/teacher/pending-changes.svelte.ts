/**
 * Optimistic updates of values that the server owns: a form shows a change at once, before the server has confirmed it.
 * A rejected value stays in its input, with the reason, until another one is set. It isn't sent again, so it can't
 * block later changes.
 */
export class PendingChanges<Values extends object> {
  /** Why the server rejected the latest change. */
  problem = $state<string | null>(null);
  #pending = $state.raw<Partial<Values> | null>(null);
  readonly #readConfirmed: () => Values;
  readonly #send: (values: Partial<Values>) => Promise<string | null>;

  /** The server's values, with the unconfirmed changes applied. */
  readonly current: Values = $derived.by(() => ({ ...this.#readConfirmed(), ...this.#pending }));
  readonly isSaving = $derived(this.#pending !== null && this.problem === null);

  /** @param send returns null, or a sentence that says why the values were rejected */
  constructor(readConfirmed: () => Values, send: (values: Partial<Values>) => Promise<string | null>) {
    this.#readConfirmed = readConfirmed;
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

  /** Forgets the unconfirmed changes. Call it when the form begins to edit something else, such as another link. */
  discard(): void {
    this.#pending = null;
    this.problem = null;
  }
}
