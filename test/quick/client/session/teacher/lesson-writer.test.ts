import { expect, test } from 'vitest';
import { fitForLink } from '#client/session/teacher/lesson-writer.ts';
import { MAX_LINK_MESSAGE_BYTES } from '#src/node/wire/link-messages.ts';
import { NO_RESULT } from '#src/room/activity/activity.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';

const LARGE = 'x'.repeat(MAX_LINK_MESSAGE_BYTES);

test('LEAD-1 without the server, nodes get a result that is too large for a link without its ‘What if?’', () => {
  const fitted = (recorded: string, result: string) =>
    fitForLink({ ...INITIAL_ROOM_STATE, recorded, result: { ...NO_RESULT, result } });
  expect(fitted('small', 'Ours.')).toMatchObject({ recorded: 'small', result: { result: 'Ours.' } });
  expect(fitted(LARGE, 'Ours.')).toMatchObject({ recorded: null, result: { result: 'Ours.' } });
  expect(fitted(LARGE, LARGE)).toBeUndefined();
});
