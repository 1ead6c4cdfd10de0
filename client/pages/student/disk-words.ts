import type { DiskProblem } from '../../platform/storage/disk-problem.ts';

const AMNESIA_TEXT = 'A reload or a crash makes my node forget everything.';

/** The notice for each reason why the browser's storage, which is the node's disk, doesn't work. */
export const DISK_PROBLEM_TEXTS: { readonly [T in DiskProblem]: string } = {
  refused: `This browser stores nothing for this page; a private window may be why. ${AMNESIA_TEXT}`,
  blocked: `This browser did not open its storage in time. ${AMNESIA_TEXT}`,
  full: `This browser has no room left to store anything. ${AMNESIA_TEXT}`,
  format: 'Another version of Netsplit wrote my node’s disk, so my node starts with an empty one.',
  broken: `This browser’s storage failed. ${AMNESIA_TEXT}`,
};
