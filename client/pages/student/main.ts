import './arriving.css';
import { download, staggerDelayMs } from '../../platform/download.ts';
import { site } from '../../route.ts';
import { whenReadyToDraw, linkCountText, PAGE_MISSING_TEXT, whenSettled } from '../../session/student/arrival.ts';
import { openConsole } from '../../session/student/console/console.ts';
import { studentDevice } from '../../session/connection/device.ts';
import { DOWNLOAD_RETRY_MS, URGENT_DOWNLOAD_RETRY_MS, retryDownload } from '../../session/loading/retry-download.ts';
import { StudentNode } from '../../session/student/student-node.ts';

/**
 * The entry point of a student's tab. It starts the node and opens its links first, and meanwhile only shows the few
 * words in index.html. The full page loads afterwards, because drawing it would slow down the joining.
 */

const INPUT_EVENTS = ['pointermove', 'pointerdown', 'keydown'] as const;

/** Writes index.html's heading ('arriving') or the line below it ('links'). */
function setText(id: 'arriving' | 'links', text: string): void {
  const element = document.getElementById(id);
  if (element) element.textContent = text;
}

/**
 * Downloads files into the browser's cache, so that they're there even if the server dies. It takes one at a time, so
 * that nothing else has to wait, and rejects if one doesn't arrive.
 *
 * @param fileList the name of the <meta> element that lists them: 'page' has those of the full page, and
 * 'follows' those that the full page imports later
 */
async function prefetch(fileList: 'page' | 'follows'): Promise<void> {
  const listElement = document.querySelector<HTMLMetaElement>(`meta[name="${fileList}"]`);
  for (const path of listElement?.content.split(' ') ?? []) await download(path);
}

/** Downloads the full page, again and again if need be, and shows it. */
async function showPage(studentNode: StudentNode): Promise<void> {
  await retryDownload(studentNode.roomConnection.timers, URGENT_DOWNLOAD_RETRY_MS, () =>
    prefetch('page').catch((error: unknown) => {
      const isInRoom = studentNode.roomConnection.phase.status === 'inside';
      if (isInRoom) setText('arriving', 'This tab is a node');
      setText('links', PAGE_MISSING_TEXT);
      throw error;
    }),
  );
  (await import('./page.ts')).showStudent(studentNode);
}

/** Downloads what every lesson needs, and from then on what the teacher's plan and the live class need. */
async function fetchWhatFollows(studentNode: StudentNode): Promise<void> {
  await retryDownload(studentNode.roomConnection.timers, DOWNLOAD_RETRY_MS, () => prefetch('follows'));
  (await import('./fetch-page-ahead.ts')).fetchPageAhead(studentNode);
}

const route = site.routeOf(location);
if (route.page === 'student') {
  const studentNode = new StudentNode(route.code, studentDevice(route.code));
  studentNode.start();
  // This provides `window.netsplit`, for the browser's developer console.
  openConsole(studentNode);
  const firstInput = new Promise((resolve) => {
    for (const kind of INPUT_EVENTS) addEventListener(kind, resolve, { once: true });
  });
  // Waits until the links are open and nobody else is joining, or until the student wants to use the page.
  await whenReadyToDraw(studentNode, {
    onProgress: (open, total) => setText('links', `${linkCountText(open, total)}.`),
    whenTouched: firstInput,
    onLinked: () => setText('arriving', `You are ${studentNode.roomConnection.self.name}`),
  });
  await showPage(studentNode);
  // Once nobody is joining any more, each tab waits for a random time, so that the class doesn't download all at once.
  await whenSettled(studentNode);
  setTimeout(() => void fetchWhatFollows(studentNode), staggerDelayMs(studentNode.peers().length + 1));
} else {
  (await import('./page.ts')).showNotFound();
}
