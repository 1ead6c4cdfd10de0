import './arriving.css';
import { download, ownTurnInMs } from '../../platform/download.ts';
import { site } from '../../route.ts';
import { arrive, linkedTo, PAGE_MISSING_TEXT, settled } from '../../session/student/arrival.ts';
import { openConsole } from '../../session/student/console/console.ts';
import { studentDevice } from '../../session/connection/device.ts';
import { StudentNode } from '../../session/student/student-node.ts';

/**
 * The tab is a node before it draws more than the few words in student.html, and the page loads when there's time for
 * it.
 */

const RETRY_MS = 2_000;

const INPUT_EVENTS = ['pointermove', 'pointerdown', 'keydown'] as const;

function setText(id: 'arriving' | 'links', text: string): void {
  const element = document.getElementById(id);
  if (element) element.textContent = text;
}

/**
 * Loads files that the build has listed in the document, so that they're there even if the server dies. One at a time,
 * so that nothing else has to wait. @returns whether all of them have arrived
 */
async function fetchAhead(fileList: 'page' | 'follows'): Promise<boolean> {
  const files = document.querySelector<HTMLMetaElement>(`meta[name="${fileList}"]`);
  try {
    for (const path of files?.content.split(' ') ?? []) await download(path);
    return true;
  } catch {
    return false;
  }
}

async function showPage(studentNode: StudentNode): Promise<void> {
  while (!(await fetchAhead('page'))) {
    if (studentNode.roomConnection.phase.at === 'inside') setText('arriving', 'This tab is a node');
    setText('links', PAGE_MISSING_TEXT);
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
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
  setTimeout(() => void fetchAhead('follows'), ownTurnInMs(studentNode.peers().length + 1));
} else {
  (await import('./page.ts')).showNotFound();
}
