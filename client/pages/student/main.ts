import './arriving.css';
import { download, ownTurnInMs } from '../../platform/download.ts';
import { site } from '../../route.ts';
import { arrive, linkedTo, PAGE_MISSING_TEXT, settled } from '../../session/student/arrival.ts';
import { openConsole } from '../../session/student/console/console.ts';
import { studentDevice } from '../../session/connection/device.ts';
import { FETCH_AGAIN_SOON_MS, retryDownload } from '../../session/loading/fetch-again.ts';
import { StudentNode } from '../../session/student/student-node.ts';

/**
 * The tab is a node before it draws more than the few words in student.html, and the page loads when there's time for
 * it.
 */

const INPUT_EVENTS = ['pointermove', 'pointerdown', 'keydown'] as const;

function setText(id: 'arriving' | 'links', text: string): void {
  const element = document.getElementById(id);
  if (element) element.textContent = text;
}

/**
 * Loads files that the build has listed in the document, so that they're there even if the server dies. One at a time,
 * so that nothing else has to wait. Rejects if one of them doesn't arrive.
 */
async function fetchAhead(fileList: 'page' | 'follows'): Promise<void> {
  const files = document.querySelector<HTMLMetaElement>(`meta[name="${fileList}"]`);
  for (const path of files?.content.split(' ') ?? []) await download(path);
}

async function showPage(studentNode: StudentNode): Promise<void> {
  await retryDownload(studentNode.roomConnection.timers, FETCH_AGAIN_SOON_MS, () =>
    fetchAhead('page').catch((error: unknown) => {
      if (studentNode.roomConnection.phase.at === 'inside') setText('arriving', 'This tab is a node');
      setText('links', PAGE_MISSING_TEXT);
      throw error;
    }),
  );
  (await import('./page.ts')).showStudent(studentNode);
}

const route = site.routeOf(location);
if (route.page === 'student') {
  const studentNode = new StudentNode(route.code, studentDevice(route.code));
  studentNode.start();
  openConsole(studentNode);
  const touched = new Promise((resolve) => {
    for (const kind of INPUT_EVENTS) addEventListener(kind, resolve, { once: true });
  });
  await arrive(studentNode, {
    progress: (open, total) => setText('links', `${linkedTo(open, total)}.`),
    touched,
    linked: () => setText('arriving', `You are ${studentNode.roomConnection.self.name}`),
  });
  await showPage(studentNode);
  await settled(studentNode);
  setTimeout(() => void fetchAhead('follows').catch(() => {}), ownTurnInMs(studentNode.peers().length + 1));
} else {
  (await import('./page.ts')).showNotFound();
}
