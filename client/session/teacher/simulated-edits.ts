import { MAX_POSITION, type BoardAction } from '#src/merge/edit.ts';
import { USUAL_KEYS } from '../default-board-fields.ts';

const SENTENCES = [
  'The exam is on Monday. ',
  'Bring a pencil. ',
  'It’s in room 10. ',
  'There will be cake. ',
  'Be there at nine. ',
  'Books are allowed. ',
  'Raft won’t come up. ',
  'We meet afterwards. ',
];

/** What a simulated student writes when the teacher asks for the nth time. */
export function simulatedEdits(nth: number): BoardAction[] {
  return [{ do: 'type', key: USUAL_KEYS.text, position: MAX_POSITION, text: SENTENCES[nth % SENTENCES.length]! }];
}
