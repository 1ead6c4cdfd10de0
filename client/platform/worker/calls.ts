/**
 * One-way remote procedure calls between a page and its worker, through a port. A call returns nothing, and calls on
 * one port arrive in order. Arguments are copied, except that ports are transferred. If the last argument is a
 * function, the other side can call it back once.
 *
 * This isn't Comlink, which answers every call: most of these carry a link's frames, and need no answer.
 */

type AllFunctions<Handlers> = { readonly [Name in keyof Handlers]: (...args: never[]) => void };

type Port = Pick<MessagePort, 'addEventListener'> & {
  postMessage(message: unknown, options: StructuredSerializeOptions): void;
  start?(): void;
};

interface CallMessage {
  readonly name: string;
  readonly args: readonly unknown[];
  readonly replyTo: MessagePort | null;
}

/** Calls the other side's handler of that name. */
export type Caller<Handlers extends AllFunctions<Handlers>> = <Name extends keyof Handlers & string>(
  name: Name,
  ...args: Parameters<Handlers[Name]>
) => void;

const isPort = (value: unknown): value is MessagePort => value instanceof MessagePort;

export function createCaller<Handlers extends AllFunctions<Handlers>>(port: Port): Caller<Handlers> {
  return (name, ...allArgs) => {
    const lastArg: unknown = allArgs.at(-1);
    const replyTo = typeof lastArg === 'function' ? replyPortFor(lastArg as (...answer: unknown[]) => void) : null;
    const args: unknown[] = replyTo ? allArgs.slice(0, -1) : allArgs;
    port.postMessage({ name, args, replyTo } satisfies CallMessage, { transfer: [...args, replyTo].filter(isPort) });
  };
}

export function handleCalls<Handlers extends AllFunctions<Handlers>>(port: Port, handlers: Handlers): void {
  port.addEventListener('message', ({ data: { name, args, replyTo } }: MessageEvent<CallMessage>) => {
    const replyArg = replyTo ? [(...answer: unknown[]) => replyTo.postMessage(answer, answer.filter(isPort))] : [];
    handlers[name as keyof Handlers](...([...args, ...replyArg] as never[]));
  });
  port.start?.();
}

function replyPortFor(callback: (...answer: unknown[]) => void): MessagePort {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }: MessageEvent<unknown[]>) => {
    port1.close();
    callback(...data);
  };
  return port2;
}
