import { join } from 'node:path';
import { expect, test } from 'vitest';
import { submissionFrom } from '#cli/grader/handed-in/handed-in.ts';
import { LAB_CODE_FORMAT } from '#client/sandbox/own-code.ts';
import { tempFolder } from '../../support/temp-folder.ts';

const SAVED = { lab: 'undo-the-coffee', code: { 'saga.ts': '' } };

const handIn = (text: string) => submissionFrom(join(tempFolder({ 'ada.json': text }), 'ada.json'));

test('a lab’s file in another format gets a sentence instead of a mark', () => {
  expect(handIn(JSON.stringify({ ...SAVED, format: LAB_CODE_FORMAT })).solutions).toHaveLength(1);
  expect(handIn(JSON.stringify(SAVED))).toMatchObject({
    solutions: [],
    problem: { message: expect.stringContaining('another version of Netsplit'), isStudentsFault: false },
  });
});

test.each(['{', 'null', '{}'])('the file %s is no lab’s file in any format', (text) => {
  expect(handIn(text).problem).toMatchObject({ isStudentsFault: true });
});
