/** Runs in a page before its own code, and drops server messages that start and end like this. */
export function dropServerMessages({ starts, ends }: { starts: string; ends: string }): void {
  const Real = window.WebSocket;
  window.WebSocket = class extends Real {
    constructor(...given: ConstructorParameters<typeof Real>) {
      super(...given);
      this.addEventListener('message', (event: MessageEvent<unknown>) => {
        const { data } = event;
        if (typeof data === 'string' && data.startsWith(starts) && data.endsWith(ends))
          event.stopImmediatePropagation();
      });
    }
  };
}
