/**
 * Calls between a page and its worker, through a port. A call returns nothing, and calls on one port arrive in order.
 * Its arguments are copied, except that a port is handed over, and that a function in the last place can be called
 * back once.
 */

type Calls<Handlers> = { readonly [Name in keyof Handlers]: (...args: never[]) => void };

type Port = Pick<MessagePort, 'addEventListener'> & {
  postMessage(message: unknown, options: StructuredSerializeOptions): void;
  start?(): void;
};

interface Call {
  readonly name: string;
  readonly args: readonly unknown[];
  readonly replyTo: MessagePort | null;
}

export type Caller<Handlers extends Calls<Handlers>> = <Name extends keyof Handlers & string>(
  name: Name,
  ...args: Parameters<Handlers[Name]>
) => void;

const isPort = (value: unknown): value is MessagePort => value instanceof MessagePort;

export function callerOf<Handlers extends Calls<Handlers>>(port: Port): Caller<Handlers> {
  return (name, ...given) => {
    const last: unknown = given.at(-1);
    const replyTo = typeof last === 'function' ? replyPortFor(last as (...answer: unknown[]) => void) : null;
    const args: unknown[] = replyTo ? given.slice(0, -1) : given;
    port.postMessage({ name, args, replyTo } satisfies Call, { transfer: [...args, replyTo].filter(isPort) });
  };
}

export function handleCalls<Handlers extends Calls<Handlers>>(port: Port, handlers: Handlers): void {
  port.addEventListener('message', ({ data: { name, args, replyTo } }: MessageEvent<Call>) => {
    const reply = replyTo ? [(...answer: unknown[]) => replyTo.postMessage(answer, answer.filter(isPort))] : [];
    handlers[name as keyof Handlers](...([...args, ...reply] as never[]));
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
