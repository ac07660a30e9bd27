// Connects the page to the service worker. `crates/apps/web/src/widgets/offline.rs` shows the state.
const site = window.quorumSite;
// The browser drops a first service worker whose installation fails. The next one continues with the files that it has stored.
async function register() {
  const registration = await navigator.serviceWorker.register(`${site.root}service-worker.js`), worker = registration.installing;
  while (!registration.active && worker?.state === "installing") await new Promise(done => { worker.onstatechange = done; });
  if (worker?.state === "redundant") throw new Error("The site couldn’t be stored.");
  return navigator.serviceWorker.ready;
}
// Without HTTPS, there are no service workers, so the rest of this script never runs.
const registration = await (navigator.serviceWorker ? quorumKeepTrying(register) : new Promise(() => {}));

function report(news) {
  Object.assign(site.offline, news);
  dispatchEvent(new Event("quorum-offline"));
}

// Asks the service worker to store the files that start with these URLs, or "all" files. A browser stops a service worker that
// works for long, so this asks again until there's an answer.
const store = urls => new Promise(done => {
  const ask = () => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => { clearInterval(timer); done(data); };
    registration.active.postMessage(urls, [port2]);
  };
  const timer = setInterval(ask, 20_000);
  ask();
});

// A learner has to be able to continue in an earlier edition.
function neededForWork() {
  try {
    return Object.keys(localStorage).flatMap(key => {
      const [, kind, id, edition = 1] = key.split(".");
      return ["progress", "work"].includes(kind) ? `${site.root}lessons/editions/${edition}/${id}.json` : [];
    });
  } catch { return []; }
}

// On a first visit, some files were loaded before there was a service worker.
async function tryToStoreLoaded() {
  const loaded = performance.getEntriesByType("resource").map(entry => entry.name.replace(/\?(release=.*|\d+)$/, ""));
  const { complete, failed, release } = await store(loaded.concat(site.guide ?? [], site.needed ?? [], neededForWork()));
  if (complete || !["downloading", "failed"].includes(site.offline.state)) report({ state: complete ? "complete" : "partial" });
  report({ outdated: await isOutdated(release) });
  if (failed) throw new Error("A file couldn’t be stored.");
}

// Only the latest call keeps trying.
let calls = 0;
function storeLoaded() {
  const call = ++calls;
  return quorumKeepTrying(async () => call === calls && tryToStoreLoaded());
}

// If the page and the service worker differ, either can be the older one.
async function isOutdated(release) {
  if (release === site.release) return false;
  const isChecked = await registration.update().then(() => true, () => false);
  return isChecked && !registration.installing && !registration.waiting && (await store([])).release !== site.release;
}

site.offline = {
  storeLoaded,
  async downloadAll() {
    if (site.offline.state === "downloading") return;
    report({ state: "downloading" });
    report({ state: (await store("all")).complete ? "complete" : "failed" });
  },
};
navigator.serviceWorker.addEventListener("controllerchange", storeLoaded);
// The lessons of a language are stored once the reader has chosen it.
new MutationObserver(storeLoaded).observe(document.documentElement, { attributeFilter: ["lang"] });
// Before the reader leaves, this stores the editions of any progress that they have imported.
document.addEventListener("visibilitychange", () => document.hidden ? storeLoaded() : registration.update().catch(() => {}));
storeLoaded();
