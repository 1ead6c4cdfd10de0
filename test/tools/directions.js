import manifest from '../../package.json' with { type: 'json' };

/**
 * Which folder may import which. ESLint checks it, through `directions-rule.js`.
 *
 * @typedef {object} Direction one kind of import that is forbidden
 * @property {string} comment what the reader of a violation should know
 * @property {string} from a pattern of the importing file's path
 * @property {string} [fromNot] what `from` leaves out
 * @property {string} to   a pattern of the imported file's path, or of the package's name
 * @property {string} [toNot] what `to` leaves out
 */

/** Later layers may import earlier ones. Within a layer everything is allowed except cycles. */
const TOP_LAYERS = [['src'], ['client', 'signaling'], ['cli'], ['test']];

const CORE_LAYERS = [['node'], ['room'], ['protocols'], ['lesson'], ['simulator'], ['course'], ['workshop']];

const NODE_LAYERS = [['clocks', 'trace'], ['runtime', 'wire'], ['network']];

const LESSON_LAYERS = [['lab-kit'], ['plan'], ['lead'], ['observer']];

const WORKSHOP_LAYERS = [['student-code'], ['projects']];

/** They only meet in `node-protocols.ts`. The store is built on Raft, and the board on gossip. */
const PROTOCOLS = ['membership', '(gossip|board)', 'timesync', '(raft|store)'];

const CLIENT_LAYERS = [['platform'], ['sandbox'], ['session'], ['views', 'demo'], ['pages']];

const SESSION_LAYERS = [
  ['connection', 'publishing'],
  ['loading'],
  ['student', 'observer'],
  ['simulated'],
  ['teacher', 'replay', 'remote'],
];

const PAGES = ['lobby', 'student', 'teacher', 'remote', 'plan', 'puzzles', 'playground', 'write', 'handbook'];

/** A replay is the teacher's page on a recording, and a learner has a student's page with the projector below it. */
const PAGE_LAYERS = [PAGES, ['replay', 'learn']];

/** npm packages that the core may use. They're pure, so they run anywhere. */
const CORE_PACKAGES = [
  // The template of a lecturer's lab imports the kit by this name.
  'netsplit',
  'valibot',
  '@msgpack/msgpack',
  'yjs',
  'yaml',
  'loro-crdt',
  '@automerge/automerge',
  '@noble/curves',
  '@noble/ed25519',
  '@noble/hashes',
];

/**
 * @param {string} parent with a slash at its end, or empty
 * @param {string[][]} layers
 * @returns {Direction[]}
 */
function oneWay(parent, layers) {
  return layers.slice(0, -1).map((layer, i) => {
    const higher = layers.slice(i + 1).flat();
    return {
      comment: 'a folder must not know what is built on it',
      from: `^${parent}(${layer.join('|')})/`,
      to: `^${parent}(${higher.join('|')})/`,
    };
  });
}

/**
 * @param {string} parent with a slash at its end, or empty
 * @param {string[]} folders
 * @param {string} comment
 * @returns {Direction[]}
 */
function strangers(parent, folders, comment) {
  return folders.map((folder) => ({
    comment,
    from: `^${parent}${folder}/`,
    to: `^${parent}(${folders.filter((other) => other !== folder).join('|')})/`,
  }));
}

/** @param {string[]} names */
function packages(names) {
  return `^(${names.join('|')})(/|$)`;
}

const OVER_THE_WIRE = 'the pages and the server only talk over the wire';

/** The one file that starts a server inside a page. */
const ROOMS_IN_PAGE = '^client/platform/signaling/rooms-in-page\\.ts$';

/** @type {Direction[]} */
export const DIRECTIONS = [
  {
    comment: 'the core knows neither the pages nor the server, so that it runs anywhere',
    from: '^src/',
    to: '^(client|signaling)/',
  },
  ...oneWay('', TOP_LAYERS),
  { comment: OVER_THE_WIRE, from: '^signaling/', to: '^client/' },
  { comment: OVER_THE_WIRE, from: '^client/', fromNot: ROOMS_IN_PAGE, to: '^signaling/' },
  { comment: OVER_THE_WIRE, from: ROOMS_IN_PAGE, to: '^signaling/', toNot: '^signaling/in-page/' },
  ...oneWay('src/', CORE_LAYERS),
  ...oneWay('src/node/', NODE_LAYERS),
  ...oneWay('src/lesson/', LESSON_LAYERS),
  ...oneWay('src/workshop/', WORKSHOP_LAYERS),
  {
    comment: 'only the course knows a lab by its name. What others need of it belongs in lab-kit',
    from: '^(src|client|signaling|cli)/',
    fromNot: '^src/course/',
    to: '^src/course/labs/',
  },
  {
    comment: 'merging knows nothing of links, of the room or of other protocols',
    from: '^src/protocols/merge/',
    to: '^src/(node/network|room|protocols)/',
    toNot: '^src/protocols/merge/',
  },
  ...strangers('src/protocols/', PROTOCOLS, 'protocols don’t know each other'),
  {
    comment: 'the board is built on gossip',
    from: '^src/protocols/gossip/',
    to: '^src/protocols/(board|merge)/',
  },
  {
    comment: 'the core only uses packages that run anywhere, and nothing of Node',
    from: '^src/',
    to: '^(?!src/)',
    toNot: packages(CORE_PACKAGES),
  },
  ...oneWay('client/', CLIENT_LAYERS),
  ...oneWay('client/session/', SESSION_LAYERS),
  ...strangers('client/session/', ['student', 'observer'], 'a node and an observer only talk over their link'),
  ...strangers(
    'client/session/',
    ['teacher', 'replay'],
    'a replay only has the file that the teacher’s page has saved',
  ),
  ...oneWay('client/pages/', PAGE_LAYERS),
  ...strangers('client/pages/', PAGES, 'one page must not load the code of another'),
  {
    comment: 'the elements of the design system only know Svelte',
    from: '^client/ui/',
    to: '^(?!client/ui/)',
    toNot: packages(['svelte', '@fontsource-variable']),
  },
  {
    comment: 'what a tab does must not depend on how it looks',
    from: '^client/(platform|session)/',
    to: '^client/(ui|views)/|\\.svelte$',
  },
  {
    comment: 'only client/platform knows simple-peer and socket.io',
    from: '^client/(?!platform/)',
    to: packages(['simple-peer', 'socket.io-client']),
  },
  {
    comment: 'a teacher’s first start installs no devDependencies',
    from: '^(src|client|signaling|cli)/',
    to: packages(Object.keys(manifest.devDependencies)),
  },
];
