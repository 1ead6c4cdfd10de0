import { type LobbyActions, LobbyForm } from '#client/pages/lobby/lobby-form.svelte.ts';
import { REFUSALS } from '#src/node/wire/refusals.ts';

const unknown = { ok: false, problem: REFUSALS['unknown-room'] } as const;
const actions: LobbyActions = {
  addSimulatedStudents: () => {},
  createRoom: () => Promise.resolve(unknown),
  findRoom: () => Promise.resolve(unknown),
};

function form(change: (form: LobbyForm) => void): () => LobbyForm {
  return () => {
    const made = new LobbyForm(actions, () => {});
    change(made);
    return made;
  };
}

export const LOBBIES: ReadonlyMap<string, () => LobbyForm> = new Map([
  ['start', form(() => {})],
  [
    'not-a-code',
    form((it) => {
      it.typedCode = 'k7-m0th';
      void it.join();
    }),
  ],
  [
    'no-such-room',
    form((it) => {
      it.typedCode = 'k7 mhta';
      void it.join();
    }),
  ],
  ['no-more-rooms', form((it) => (it.createProblem = REFUSALS['too-many-rooms']))],
]);
