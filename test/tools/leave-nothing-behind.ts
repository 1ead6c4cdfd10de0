import { endStarted, markStarted } from './started-processes.js';

/** Vitest calls this before any test. Whatever ends the run, no browser or server that it has started stays behind. */
export default function leaveNothingBehind(): void {
  markStarted();
  process.on('exit', endStarted);
  // Vitest itself exits at SIGINT and SIGTERM. Without a listener, SIGHUP would skip the line above.
  process.on('SIGHUP', () => process.exit(1));
}
