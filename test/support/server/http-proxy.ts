import { spawn } from 'node:child_process';
import { once } from 'node:events';

/** It closes every connection that doesn't begin as HTTP does, as any real proxy for pages would. */
const PROXY = `const net = require('net');
const [host, port] = process.argv.slice(1);
const server = net.createServer((visitor) => {
  visitor.on('error', () => {}).once('data', (first) => {
    if (!/^[A-Z]+ /.test(first.toString('latin1'))) return visitor.end('HTTP/1.1 400 Bad Request\\r\\n\\r\\n');
    const upstream = net.connect(port, host).on('error', () => visitor.destroy());
    upstream.write(first);
    visitor.pipe(upstream).pipe(visitor);
  });
});
server.listen(0, host, () => console.log(server.address().port));`;

/** @param within a command prefix that runs it in a network namespace */
export async function startHttpProxy({ hostname, port }: URL, within: readonly string[] = []) {
  const [program, ...words] = [...within, process.execPath, '-e', PROXY, hostname, port];
  const child = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'] });
  const [ownPort] = (await once(child.stdout, 'data')) as [Buffer];
  return {
    origin: `http://${hostname}:${parseInt(String(ownPort))}`,
    async stop() {
      child.kill();
      await once(child, 'exit');
    },
  };
}
