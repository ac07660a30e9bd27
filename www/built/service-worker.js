// Keeps a copy of the site for offline use.
//
// Programs are in a folder that's named after their content, so they come from the cache. Everything else comes from the
// network if possible, so a reload gets the newest release. An open page names its release in each request, and only gets
// that one's files. `crates/tools/offline` fills in the next line.
const { programs, files, languages, release, hashes } = SITE;
const root = self.registration.scope;
const cacheName = root + programs + release;
const PROGRAMS = /^app-[0-9a-f]+\//;
// How long to wait for a slow network before using the cached copy, in milliseconds.
const TIMEOUT = 3000;
// After a timeout, copies are used right away until this time.
let slowUntil = 0;

const pathOf = url => url.slice(root.length).replace(/[?#].*/, "");
// One version can have a program in parts, and another as a whole.
const coreOf = path => path.replace(/_(home|lesson|rest)\.wasm$/, "_bg.wasm");
// The site search reads the page with all chapters, so that one is stored like a lesson's text.
const isGuide = path => path.endsWith("/") && files.includes(path) && path !== "chapters/all/";
const languageOf = path => languages.find(code => path.split(/[/.]/).at(-2) === code || path === `chapters-${code}/all/`);
// Other sites on the same host have caches too.
const olderCaches = async () => (await caches.keys())
  .filter(name => name !== cacheName && name.startsWith(root) && PROGRAMS.test(pathOf(name)));
const storedIn = async name => (await (await caches.open(name)).keys()).map(request => pathOf(request.url));

// Whether a response is this release's version of a file. The host can have another release by now.
async function isOwn(path, response) {
  if (response?.status !== 200 || !files.includes(path)) return false;
  if (PROGRAMS.test(path)) return true;
  if (!hashes[path]) return (await response.clone().text()).includes(release);
  const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", await response.clone().arrayBuffer()), 0, 8);
  return Array.from(hash, byte => byte.toString(16).padStart(2, "0")).join("") === hashes[path];
}

async function store(isWanted) {
  const cache = await caches.open(cacheName), stored = await storedIn(cacheName);
  const missing = files.filter(path => isWanted(path) && !stored.includes(path));
  await Promise.all(missing.map(async path => {
    // Most files are the same as in the release before.
    const earlier = await caches.match(root + path, { ignoreVary: true });
    if (await isOwn(path, earlier)) return cache.put(root + path, earlier);
    const response = await (PROGRAMS.test(path) ? fetch(root + path) : fetch(`${root}${path}?release=${release}`, { cache: "no-cache" }));
    if (!await isOwn(path, response)) throw new Error(`The host has another version of ${root}${path}.`);
    return cache.put(root + path, response);
  }));
}

// Stores everything except translations, the guides, the workshop, the instructors' tools and the workers' programs.
// Those are only stored if an older version had them.
self.addEventListener("install", event => event.waitUntil((async () => {
  const before = (await Promise.all((await olderCaches()).map(storedIn))).flat().map(path => path.replace(PROGRAMS, programs));
  const isNew = !await caches.has(cacheName);
  try {
    const isOptional = path => PROGRAMS.test(path) ? /engine-|workshop|split_tools/.test(path) : languageOf(path) || isGuide(path);
    await store(path => !isOptional(path) || before.includes(coreOf(path)));
  } catch (why) {
    if (isNew) await caches.delete(cacheName);
    throw why;
  }
  await self.skipWaiting();
})()));

// The previous version stays, because an open page may still need its programs.
self.addEventListener("activate", event => event.waitUntil((async () => {
  await Promise.all((await olderCaches()).slice(0, -1).map(name => caches.delete(name)));
  await self.clients.claim();
})()));

self.addEventListener("message", event => event.waitUntil((async () => {
  // The page only knows a worker's start script. `engine.js?zab` stands for `engine-zab.js` and `engine-zab_bg.wasm`.
  const isLoaded = path => event.data.some(url => (root + path).startsWith(url.replace("engine.js?", "engine-")));
  const isInLanguage = path => event.data.includes(`${root}locales/${languageOf(path)}.ftl`);
  // If this fails, the answer says that the copy isn't complete.
  await store(path => event.data === "all" || isLoaded(path) || isInLanguage(path)).catch(() => {});
  const stored = await storedIn(cacheName);
  event.ports[0].postMessage({ programs: root + programs, release, complete: files.every(path => stored.includes(path)) });
})()));

self.addEventListener("fetch", event => {
  const { url, method, mode } = event.request, path = pathOf(url);
  if (method !== "GET" || !url.startsWith(root)) return;
  const wanted = new URL(url).searchParams.get("release");
  if (PROGRAMS.test(path)) event.respondWith(program(event, path));
  else if (mode === "navigate") event.respondWith(networkFirst(download(event, path), () => copyOfPage(path, new URL(url))));
  else event.respondWith(networkFirst(download(event, path, wanted), () => copyOf(path, wanted ?? release)));
});

async function copyOf(path, wanted = release) {
  const name = (await caches.keys()).find(name => name.startsWith(root) && name.endsWith(`/${wanted}`));
  return name && caches.match(root + path, { cacheName: name, ignoreVary: true });
}

// The start page can show the glossary and the lessons, so their own pages aren't stored.
async function copyOfPage(path, { hash, search }) {
  const page = path.replace(/index\.html$/, "");
  if (!/^(glossary|lessons\/[a-z0-9-]+)\/$/.test(page)) return await copyOf(page) ?? chapterAmongAll(page, hash);
  const route = page === "glossary/" ? `#/${page}${hash.slice(1)}` : `#/${page.replace("lessons/", "lesson/")}${search}`;
  return Response.redirect(root + (hash.startsWith("#/") ? hash : route));
}

// A search result can lead to a chapter that was never opened.
async function chapterAmongAll(page, hash) {
  const [, folder, id] = /^(chapters[\w-]*)\/([\w-]+)\/$/.exec(page) ?? [];
  if (!id || !files.includes(page) || !await copyOf(`${folder}/all/`)) return undefined;
  return Response.redirect(`${root}${folder}/all/#${id}-${hash.slice(1) || "problem"}`);
}

async function program(event, path) {
  const response = await caches.match(root + path, { ignoreVary: true }) ?? await download(event, path);
  // Without a URL of its own, the response keeps the request's query, which names an engine's family.
  return new Response(response.body, response);
}

// Looks for the copy last, because it can have been stored in the meantime.
async function networkFirst(fresh, findCopy) {
  const isSlow = Date.now() < slowUntil;
  const late = new Promise(done => setTimeout(done, isSlow ? 0 : TIMEOUT, "late"));
  const first = await Promise.race([fresh.catch(() => "failed"), late]);
  if (first === "late" && !isSlow) slowUntil = Date.now() + 10 * TIMEOUT;
  return first.status < 500 ? first : await findCopy() ?? fresh;
}

// Fails if the page wants a release that the host no longer has, unless the file is still the same.
async function download(event, path, wanted) {
  const response = await fetch(event.request);
  if (await isOwn(path, response)) {
    const copy = response.clone();
    event.waitUntil(caches.open(cacheName).then(cache => cache.put(root + path, copy)).catch(() => {}));
    if (wanted === release) return response;
  }
  if (!wanted || wanted === await (await fetch(`${root}release.txt`, { cache: "no-cache" })).text()) return response;
  event.waitUntil(self.registration.update().catch(() => {}));
  throw new Error("The host has another release.");
}
