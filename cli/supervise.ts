import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';

/**
 * The supervisor: runs the signaling server in a child process, and starts it again if it crashes or hangs. Rooms and
 * keys are stored, and browser tabs reconnect by themselves, so the lesson goes on.
 */

const HEARTBEAT_MS = 250;

/**
 * These take three seconds, and a new server two more to start, so a hang interrupts the service for five. Heartbeats
 * are counted instead of time, so that a laptop that has slept doesn't look like a server that hangs.
 */
const MAX_MISSED_HEARTBEATS = 12;

/** The first heartbeat may take a minute, for a start on an old laptop that is busy with something else. */
const MAX_MISSED_AT_START = 240;

/** A server that fails this often won't get better by another start. */
const MAX_FAILURES = 5;
const FAILURES_WITHIN_MS = 60_000;

/** A server that was told to stop is killed after this long. Unless it hangs, it tells its tabs in half a second. */
const STOP_WITHIN_MS = 1_500;

interface Heartbeat {
  /** The server's port. After a restart, the new server must use the same, because tabs reconnect there. */
  readonly port: number;
}

const GIVING_UP_TEXT =
  `It has failed ${MAX_FAILURES} times within a minute, so Netsplit gives up. Tabs that are linked go on without it, ` +
  'and your rooms are kept. Start it again when you have found the cause, and please report the errors above.';

/**
 * @param program the file of the `netsplit` command
 * @returns the exit code
 */
export async function supervise(program: string, args: readonly string[]): Promise<number> {
  let server: ChildProcess;
  let port: number | undefined;
  let isStopping = false;
  let failureTimes: number[] = [];

  const stop = (): void => {
    if (isStopping) return void server.kill('SIGKILL');
    isStopping = true;
    // This is a message and no signal: a terminal sends Ctrl+C to both processes, and a second signal would make the
    // server exit before it has told its tabs.
    server.send('stop', () => undefined);
    setTimeout(stop, STOP_WITHIN_MS).unref();
  };
  process.on('SIGINT', stop).on('SIGTERM', stop);

  for (;;) {
    const options = port === undefined ? args : [...args, '--port', String(port)];
    server = fork(program, ['start', ...options], { env: { ...process.env, NO_RESTART: '1' } });
    server.on('message', (heartbeat: Heartbeat) => (port = heartbeat.port));
    const failure = await waitForFailure(server);
    if (isStopping) return 0;
    // A server that exits before its first heartbeat has printed its help, or why it can't start.
    if (port === undefined && server.exitCode !== null) return server.exitCode;

    const now = performance.now();
    failureTimes = [...failureTimes.filter((time) => now - time < FAILURES_WITHIN_MS), now];
    const notice = `${new Date().toLocaleTimeString()}: The server ${failure}.`;
    if (failureTimes.length >= MAX_FAILURES) {
      console.error(`${notice} ${GIVING_UP_TEXT}`);
      return 1;
    }
    console.error(`${notice} Netsplit starts it again with the same rooms, and tabs reconnect by themselves.`);
  }
}

/** Waits until the server has ended, ends it if it hangs, and says which it was. */
async function waitForFailure(server: ChildProcess): Promise<string> {
  let heartbeatsLeft = MAX_MISSED_AT_START;
  let hasHung = false;
  server.on('message', () => (heartbeatsLeft = MAX_MISSED_HEARTBEATS));
  const watchdogTimer = setInterval(() => {
    if (--heartbeatsLeft > 0) return;
    hasHung = true;
    server.kill('SIGKILL');
  }, HEARTBEAT_MS);
  try {
    const [exitCode, signal] = await once(server, 'exit');
    return hasHung ? 'stopped responding' : `crashed (${signal ?? `exit code ${exitCode}`})`;
  } finally {
    clearInterval(watchdogTimer);
  }
}

/** In the server's process: sends heartbeats to the supervisor, if there is one, and never outlives it. */
export function reportToSupervisor(port: number, stop: () => void): void {
  if (process.send === undefined) return;
  const exitAsOrphan = () => process.exit(1);
  if (!process.connected) exitAsOrphan();
  process.on('disconnect', exitAsOrphan).on('message', (message) => message === 'stop' && stop());
  const sendHeartbeat = () => process.send!({ port } satisfies Heartbeat, undefined, undefined, () => undefined);
  sendHeartbeat();
  setInterval(sendHeartbeat, HEARTBEAT_MS);
}
