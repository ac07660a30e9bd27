// Connects the page to the service worker. `crates/apps/web/src/components/offline.rs` shows the state.
const site = window.quorumSite;
const registration = await navigator.serviceWorker.register(`${site.root}service-worker.js`);
await navigator.serviceWorker.ready;

function report(news) {
  Object.assign(site.offline, news);
  dispatchEvent(new Event("quorum-offline"));
}

// Asks the service worker to store these URLs, or "all" files.
const store = urls => new Promise(done => {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }) => done(data);
  registration.active.postMessage(urls, [port2]);
});

// An author has to be able to open those offline.
function hasDrafts() {
  try { return Object.keys(localStorage).some(key => key.startsWith("quorum.draft.")); } catch { return false; }
}

// On a first visit, some files were loaded before there was a service worker.
async function storeLoaded() {
  const loaded = performance.getEntriesByType("resource").map(entry => entry.name.replace(/\?release=.*/, ""));
  const { complete, release } = await store(loaded.concat(site.guide ?? [], site.needed ?? [], hasDrafts() ? `${site.programs}on-demand/split_tools` : []));
  if (complete || !["downloading", "failed"].includes(site.offline.state)) report({ state: complete ? "complete" : "partial" });
  report({ outdated: await isOutdated(release) });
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
document.addEventListener("visibilitychange", () => { if (!document.hidden) registration.update().catch(() => {}); });
storeLoaded();
