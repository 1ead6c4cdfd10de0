import { site } from '../../route.ts';
import FullPageNotice from '../../views/page/FullPageNotice.svelte';
import PageNotFound from '../../views/page/PageNotFound.svelte';
import { showPage } from '../../views/page/show-page.ts';
import Remote from './Remote.svelte';

/** The entry point of the remote control, for the teacher's phone. Its link carries its own key in the fragment. */

const { pathname } = location;
/** public/teacher-key.js has moved the key from the address to sessionStorage. */
const storedKey = sessionStorage.getItem(`netsplit.key ${pathname}`) ?? '';
// Its address has the same form as that of the teacher's page.
const route = site.routeOf({ pathname: pathname.replace(/\/remote\/?$/, '/teach'), hash: location.hash || storedKey });
// If a new link is opened in this tab, only the fragment changes, and the browser wouldn't load the page again.
addEventListener('hashchange', () => location.reload());

if (route.page === 'teacher') showPage(Remote, { code: route.code, key: route.key });
else if (route.page === 'keyless')
  showPage(FullPageNotice, {
    'data-testid': 'refusal-no-key',
    title: 'The remote’s key is missing',
    explanation: 'Press ‘Phone remote’ in your second window, and scan the QR code with this phone.',
  });
else showPage(PageNotFound, {});
