import { showPage } from '../../views/page/show-page.ts';
import { lobby } from '../../session/connection/lobby.ts';
import { saveSimulatedSettings } from '../../session/simulated/settings.ts';
import { LobbyForm } from './lobby-form.svelte.ts';
import LobbyPage from './LobbyPage.svelte';

/** The entry point of the front page, and of the connection check at /check. */

if (location.pathname.startsWith('/check')) showPage((await import('./check/Check.svelte')).default, {});
else
  showPage(LobbyPage, {
    form: new LobbyForm({ ...lobby, addSimulatedStudents: saveSimulatedSettings }, (path) => location.assign(path)),
  });
