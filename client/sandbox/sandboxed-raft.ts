import { compileRaft } from './compile.ts';
import { InsideLine } from './inside-line.ts';
import type { RaftPlayOrder } from './player-messages.ts';

export function playRaft({ code, self, group, others, persisted }: RaftPlayOrder, port: MessagePort): void {
  const line = new InsideLine(port);
  const { call, callWith, monotonic } = line;
  line.run(() =>
    compileRaft(code)({
      self,
      group,
      others,
      persisted,
      monotonic,
      random: () => Math.random(),
      after: (delay, callback) => callWith(callback, 'after', delay),
      persist: (some) => {
        Object.assign(persisted, some);
        call('persist', 0, some);
      },
      ask: (to, type, body, onAnswer) => void callWith(onAnswer, 'ask', to, type, body),
      report: (news) => call('report', 0, news),
    }),
  );
}
