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
// The status for a file of a release that the host no longer has. A page doesn't ask for it again.
const GONE = 410;
// After a timeout, copies are used right away until this time.
let slowUntil = 0;
// How many files are stored at a time. A host can refuse a burst of requests, and a class often shares one address.
const DOWNLOADS_MAX = 4;
// The end of the last call of `store`.
let storing = Promise.resolve();

const pathOf = url => url.slice(root.length).replace(/[?#].*/, "");
// The site search reads the page with all chapters, so that one is stored like a lesson's text.
const isGuide = path => path.endsWith("/") && files.includes(path) && path !== "chapters/all/";
const isEdition = path => path.startsWith("lessons/editions/");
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

async function storeFile(cache, path) {
  // Most files are the same as in the release before.
  const earlier = await caches.match(root + path, { ignoreVary: true });
  if (await isOwn(path, earlier)) return cache.put(root + path, earlier);
  const response = await (PROGRAMS.test(path) ? quorumFetch(root + path) : quorumFetch(`${root}${path}?release=${release}`, { cache: "no-cache" }));
  if (!await isOwn(path, response)) throw new Error(`The host has another version of ${root}${path}.`);
  return cache.put(root + path, response);
}

// Calls take turns. If one fails, the files that it has stored stay for the next one.
function store(isWanted) {
  const stored = storing.then(async () => {
    const cache = await caches.open(cacheName), present = new Set(await storedIn(cacheName));
    const missing = files.filter(path => isWanted(path) && !present.has(path));
    // Each loop ends at its first failure. So one bad file doesn't stop the others, but a host that's down isn't asked for all.
    const outcomes = await Promise.allSettled(Array.from({ length: DOWNLOADS_MAX }, async () => {
      while (missing.length) await storeFile(cache, missing.shift());
    }));
    for (const outcome of outcomes) if (outcome.status === "rejected") throw outcome.reason;
  });
  storing = stored.catch(() => {});
  return stored;
}

// An older cache's files, by their paths in this release. A learner can be halfway through a lesson that this release
// replaces, so each lesson is also listed as an earlier edition.
async function inheritedFrom(name) {
  const cache = await caches.open(name), paths = await storedIn(name);
  const editions = await Promise.all(paths.map(async path => {
    const [, id] = /^lessons\/([^/]+)\/lesson\.json$/.exec(path) ?? [];
    if (!id) return [];
    const lesson = await (await cache.match(root + path, { ignoreVary: true })).json().catch(() => {});
    return `lessons/editions/${(lesson?.["earlier-editions"]?.length ?? 0) + 1}/${id}.json`;
  }));
  // An older cache can have an edition as a folder, and programs that aren't compressed.
  const inThisRelease = path => isEdition(path) ? path.replace(/\/lesson\.json$/, ".json")
    : path.replace(PROGRAMS, programs).replace(/\.wasm$/, ".wasmz");
  return paths.map(inThisRelease).concat(editions.flat());
}

// Stores everything except translations, earlier editions, the guides, the workshop and the workers' programs.
// Those are only stored if an older version had them.
self.addEventListener("install", event => event.waitUntil((async () => {
  const before = new Set((await Promise.all((await olderCaches()).map(inheritedFrom))).flat());
  const isOptional = path => PROGRAMS.test(path) ? /engine-|workshop/.test(path) : languageOf(path) || isEdition(path) || isGuide(path);
  await store(path => path !== "" && (!isOptional(path) || before.has(path)));
  // The start page comes last, so a cache without it is from an installation that has failed.
  await store(path => path === "");
  await self.skipWaiting();
})()));

// The previous version stays, because an open page may still need its programs.
self.addEventListener("activate", event => event.waitUntil((async () => {
  const older = await olderCaches(), starts = await Promise.all(older.map(cacheName => caches.match(root, { cacheName, ignoreVary: true })));
  const previous = older.findLast((_, at) => starts[at]);
  await Promise.all(older.filter(name => name !== previous).map(name => caches.delete(name)));
  await self.clients.claim();
})()));

self.addEventListener("message", event => event.waitUntil((async () => {
  // The page only knows a worker's start script. `engine.js?zab` stands for `engine-zab.js` and `engine-zab_bg.wasmz`.
  const isLoaded = path => event.data.some(url => (root + path).startsWith(url.replace("engine.js?", "engine-")));
  const isInLanguage = path => event.data.includes(`${root}locales/${languageOf(path)}.ftl`);
  const failed = await store(path => event.data === "all" || isLoaded(path) || isInLanguage(path)).then(() => false, () => true);
  const stored = new Set(await storedIn(cacheName));
  event.ports[0].postMessage({ programs: root + programs, release, failed, complete: files.every(path => stored.has(path)) });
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
  return first.status && first.status !== GONE && !quorumIsBusy(first) ? first : await findCopy() ?? fresh;
}

// Refuses if the page wants a release that the host no longer has, unless the file is still the same.
async function download(event, path, wanted) {
  const response = await fetch(event.request);
  if (await isOwn(path, response)) {
    const copy = response.clone();
    event.waitUntil(caches.open(cacheName).then(cache => cache.put(root + path, copy)).catch(() => {}));
    if (wanted === release) return response;
  }
  if (!wanted || quorumIsBusy(response)) return response;
  const current = await fetch(`${root}release.txt`, { cache: "no-cache" });
  if (quorumIsBusy(current)) return current;
  if (wanted === await current.text()) return response;
  event.waitUntil(self.registration.update().catch(() => {}));
  return new Response("The host has another release.", { status: GONE });
}
