import { compileRaft } from '../compile.ts';
import { SandboxedChannel } from './sandboxed-channel.ts';
import type { RaftPlayRequest } from '../player-messages.ts';

export function playRaft({ code, self, group, others, persisted }: RaftPlayRequest, port: MessagePort): void {
  const channel = new SandboxedChannel(port);
  const { call, callWith, monotonic } = channel;
  channel.run(() =>
    compileRaft(code)({
      self,
      group,
      others,
      persisted,
      monotonic,
      random: () => Math.random(),
      after: (delay, callback) => callWith(callback, 'after', delay),
      persist: (fields) => {
        Object.assign(persisted, fields);
        call('persist', 0, fields);
      },
      ask: (to, type, body, onAnswer) => void callWith(onAnswer, 'ask', to, type, body),
      report: (report) => call('report', 0, report),
    }),
  );
}
