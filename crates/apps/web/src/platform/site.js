// Where the site's files are. `www/built/start.js` says so.
const site = window.quorumSite;

// Returns a download or a worker that was started while the page's program was still loading.
function take(name) {
  const started = site.started.get(name);
  site.started.delete(name);
  return started;
}

export const root = () => site.root;
/** @param {string} name */
export const program_file = name => site.programs + name;
export const has_page = path => site.pages.includes(path);
export const has_summaries = language => site.summaries.includes(language);
export const is_page_of = lesson => site.files.includes(`lessons/${lesson}/lesson.json`);
export const fetch_file = path => take(path) ?? site.fetch(path);
// Only a development server's pages have no release.
export const is_in_development = () => !site.release;

export function start_worker(script) {
  const worker = take(script) ?? site.startWorker(script);
  if (worker.missed) queueMicrotask(() => worker[`on${worker.missed.type}`](worker.missed));
  return worker;
}

// A worker can still report an error after it was stopped, when the page has already freed its handlers.
export function stop_worker(worker) {
  worker.onmessage = worker.onerror = event => event.preventDefault();
  worker.terminate();
}

export function navigate(address) {
  if (address === location.href) return;
  history.pushState(null, "", address);
  announce_address();
}

export const announce_address = () => { dispatchEvent(new PopStateEvent("popstate")); };
export const history_note = () => typeof history.state === "string" ? history.state : undefined;
/** @param {string} note */
export const set_history_note = note => history.replaceState(note, "");

export const replace_address = address => history.replaceState(null, "", address);

/** @param {string} step */
export const replace_linked_step = step => replace_address(location.href.replace(/([?&]step=)[^&#]*/, `$1${step}`));

export function clicked_link(event) {
  const link = event.target.closest?.("a[href]:not([target], [download])");
  const special = event.defaultPrevented || event.button || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
  // The host may no longer have this version's engines, so the next lesson loads the new version.
  const reloads = has_update() && link?.href !== site.root;
  return special || reloads ? undefined : link?.href;
}

/** @param {string} script The start script of a worker that the offline copy should have, though it hasn't run yet. */
export function store_program(script) {
  site.needed = [...site.needed ?? [], site.programs + script];
  site.offline?.storeLoaded();
}

export const saves_data = () => Boolean(navigator.connection?.saveData);
export const offline_state = () => site.offline?.state;
export const has_update = () => Boolean(site.offline?.outdated);
export const download_all = () => { site.offline.downloadAll(); };
export const share_translation = text => window.quorumTranslate(text);
export const page_has_settled = () => site.settled;

// Resolves to the function that starts it.
export const load_full_program = () => site.load("full").then(start => (name, unfinished) => {
  site.started.set(`unfinished ${name}`, unfinished);
  // The first program's listeners are on the old element.
  const app = document.getElementById("app");
  app.replaceWith(app.cloneNode());
  start().catch(window.quorumBootFailed);
});
/** @param {string} name */
export const take_unfinished = name => take(`unfinished ${name}`);

const stage = () => document.querySelector(".scene, .by-hand .gameboard");
const exporter = () => quorumImport(`${site.programs}stage-export.js`);
export const has_stage = () => stage() !== null;
/** @param {string} name @param {"png" | "svg"} format */
export const save_stage = async (name, format) => quorumDownload(name, await (await exporter()).picture(stage(), format));
/** @param {string} name */
export const save_keepsake = async name => quorumDownload(name, await (await exporter()).picture(document.querySelector(".keepsake"), "png"));

export async function film_stage() {
  const film = new (await exporter()).Film(stage());
  // Yew can run effects one frame after their render.
  const drawn = () => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
  return { add: ms => drawn().then(() => film.add(ms)), save: name => quorumDownload(name, film.finish()) };
}

// Loads `www/workshop` and draws it into `root`. Returns a function that removes it. `handle` is in `timed/lesson/workshop.rs`.
export function open_workshop(root, lesson, step, shared, isHosted, failed, handle) {
  let isOpen = true;
  const call = what => (text, id) => isOpen ? handle(what, text, id) : "";
  const page = {
    lesson, step, shared, isHosted, fetchFile: fetch_file, startWorker: start_worker,
    say: call("say"), setCode: call("set-code"), watch: call("watch"), tested: call("tested"),
    showEvent: call("show-event"), unsaved: call("unsaved"), solutionShown: () => call("solution-shown")(""),
    saveText: (name, text) => call("save-text")(text, name), bug: () => call("bug")(""),
    isAssigned: () => call("is-assigned")("") === "true",
  };
  const opened = quorumImport(`${site.programs}workshop.js`).then(module => module.open(root, page)).catch(() => { root.textContent = failed; });
  return () => {
    isOpen = false;
    opened.then(close => close?.());
  };
}
