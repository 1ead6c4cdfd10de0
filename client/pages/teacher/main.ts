import { site } from '../../route.ts';
import { showPage } from '../../views/page/show-page.ts';
import PageNotFound from '../../views/page/PageNotFound.svelte';
import MissingKey from './MissingKey.svelte';
import Teacher from './Teacher.svelte';

/** The entry point of the teacher's page. The Teach link carries the teacher's secret key in its fragment. */

const { pathname } = location;
/** public/teacher-key.js has moved the teacher's key from the address to sessionStorage. */
const storedKey = sessionStorage.getItem(`netsplit.key ${pathname}`) ?? '';
const route = site.routeOf({ pathname, hash: location.hash || storedKey });
// If the Teach link is opened in this tab, only the fragment changes, and the browser wouldn't load the page again.
addEventListener('hashchange', () => location.reload());

if (route.page === 'teacher') showPage(Teacher, { code: route.code, key: route.key });
else if (route.page === 'keyless') showPage(MissingKey, { code: route.code });
else showPage(PageNotFound, {});
