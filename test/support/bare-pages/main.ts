const PAGES = {
  'disk-shelf': () => import('./disk-shelf.ts'),
  'same-trace': () => import('./same-trace.ts'),
  'store-then-send': () => import('./store-then-send.ts'),
  transport: () => import('./transport.ts'),
};

export type PageName = keyof typeof PAGES;

await PAGES[new URLSearchParams(location.search).get('page') as PageName]();
document.title = 'ready';
