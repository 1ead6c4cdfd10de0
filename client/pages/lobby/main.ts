import { showPage } from '../../views/page/show-page.ts';
import { lobby } from '../../session/connection/lobby.ts';
import { saveClassmates } from '../../session/simulated/settings.ts';
import { LobbyForm } from './lobby-form.svelte.ts';
import LobbyPage from './LobbyPage.svelte';

if (location.pathname.startsWith('/check')) showPage((await import('./check/Check.svelte')).default, {});
else
  showPage(LobbyPage, {
    form: new LobbyForm({ ...lobby, bringClassmates: saveClassmates }, (path) => location.assign(path)),
  });
