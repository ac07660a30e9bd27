// Starts a built page. It runs right before the page's text, which stays until the live page is ready.
(page => {
  const text = document.getElementById("static");
  const root = new URL(page.root, location).href;
  const release = document.querySelector("meta[name=quorum-release]").content;
  const site = window.quorumSite = {
    root, release, files: page.files, programs: root + page.programs, pages: page.pages, started: new Map(),
    summaries: page.hasSummaries ? ["en", ...page.languages] : [],
    // With the query, neither a cache nor the service worker answers with another release's file.
    fetch: (file, options) => quorumFetch(`${root}${file}?release=${release}`, options),
  };
  // The address changes without a reload, which would break relative links.
  for (const link of document.querySelectorAll("link")) link.setAttribute("href", link.href);

  // The same choice as `pick` in `crates/text/catalog/src/language.rs`.
  const wanted = navigator.languages.flatMap(tag => [tag, tag.split("-")[0]]);
  try { wanted.unshift(localStorage.getItem("quorum.language")); } catch {}
  const language = wanted.find(code => code === "en" || page.languages.includes(code)) ?? "en";

  // The text is wrong for another route, another language or layout, or a lesson that the student has begun.
  const isElsewhere = () => /^#\/./.test(location.hash) || (location.hash === "#/" && page.path !== "");
  const isStarted = () => {
    try {
      const stored = kind => Object.keys(localStorage)
        .filter(key => `${key}.`.startsWith(`quorum.${kind}.${page.lesson}.`)).map(key => JSON.parse(localStorage[key]));
      return stored("progress").some(progress => progress?.done.length > 0) || stored("work").some(work => work?.name);
    } catch { return false; }
  };
  const startsAtBeginning = !isElsewhere() && !isStarted() && !/[?&](step|edition|lecture|handout|answer-key|embed-\w+)\b/.test(location.search);
  const isEmbedded = /[?&]embed\b/.test(location.search), looksAsBuilt = startsAtBeginning && !isEmbedded;
  const leaveFirstScreen = looksAsBuilt ? showFirstScreen(text, language) : undefined;
  if (!looksAsBuilt || language !== "en" && !leaveFirstScreen) text.remove();
  addEventListener("hashchange", () => { if (isElsewhere()) text.remove(); });

  // A first visit starts with a small program. The offline copy only has the full one, which then costs no download.
  const needsFull = isElsewhere() || navigator.serviceWorker?.controller || /[?&](edition|handout|answer-key)\b/.test(location.search);
  site.program = needsFull ? "full" : page.program;

  // Resolves to the function that starts one of the page's programs.
  site.load = async (name, progress) => {
    const file = `${site.programs}page-${name}`;
    const [module, bindings] = await Promise.all([quorumCompile(`${file}_bg.wasmz`, progress), quorumImport(`${file}.js`)]);
    return () => (window.wasmBindings = bindings).default({ module_or_path: module });
  };

  if (language !== "en") {
    // A short translation is enough at first. The program notices that, and asks for the whole one later.
    const file = `locales/${language}.ftl`;
    const download = site.fetch(site.program !== "full" && startsAtBeginning && page.engine && page.engine !== "node" ? `locales/first/${page.engine}.${language}.txt` : file);
    site.started.set(file, download);
    download.then(response => response.clone().text()).then(quorumTranslate, () => site.started.delete(file));
  }

  // Downloads wait for the first paint, so that they can't delay it. A tab in the background is never painted.
  site.painted = new Promise(done => {
    new PerformanceObserver(done).observe({ type: "paint", buffered: true });
    setTimeout(done, text.isConnected ? 1000 : 0);
  });

  // Stands in for a worker, because it takes a new one to download the start script again. Until the handle has handlers,
  // `missed` has the worker's last event.
  site.startWorker = script => {
    let worker, isStopped, early = [];
    const handle = {
      postMessage(message) { early?.push(message); worker.postMessage(message); },
      terminate() { isStopped = true; worker?.terminate(); },
    };
    const pass = event => {
      event.preventDefault();
      if (handle.onmessage) handle[`on${event.type}`](event);
      else handle.missed = event;
    };
    quorumRetry(() => isStopped || new Promise((_, fail) => {
      worker = new Worker(site.programs + script);
      early.forEach(message => worker.postMessage(message));
      worker.onmessage = worker.onerror = event => {
        // Only a failed download causes a plain event.
        if (early && event.constructor === Event) return fail();
        early = undefined;
        pass(event);
      };
    })).catch(() => pass(new Event("error")));
    return handle;
  };

  // The loader calls this once the page's program is on its way.
  site.startDownloads = () => {
    if (isElsewhere()) return;
    if (page.engine) site.started.set(`engine.js?${page.engine}`, site.startWorker(`engine.js?${page.engine}`));
    // A lesson's English text is the fallback for its translation. The program for games reads one compiled file instead.
    const compiled = file => file.replace(/\/(lesson\.json|en\.md)$/, `/${language}.bin`);
    const files = (site.program === "play" ? page.files.map(compiled) : page.files)
      .flatMap(file => [file.replace(/\/en\.(md|json)$/, `/${language}.$1`), file.replace("/en.json", `/${language}.json`)]);
    for (const file of new Set(["locales/languages.json", ...files])) {
      const download = site.fetch(file, { priority: "low" });
      download.catch(() => site.started.delete(file));
      site.started.set(file, download);
    }
  };

  const live = new Promise(done => addEventListener("DOMContentLoaded", () => {
    new MutationObserver((_, observer) => {
      // If the full program takes over, it gets a new element.
      const app = document.getElementById("app");
      if (!app.firstElementChild || app.querySelector("[data-loading]")) return;
      observer.disconnect();
      leaveFirstScreen?.(app);
      const early = text.querySelector("[data-site-search]:focus"), field = app.querySelector(".search-place input");
      text.remove();
      // A question that was typed meanwhile moves to the live field.
      if (early && field) Object.assign(field, { value: early.value }).focus();
      done();
    }).observe(document.body, { childList: true, subtree: true, attributeFilter: ["data-loading"] });
  }));
  // A first visit draws and plays before it downloads anything else, and stores the site after that.
  const pause = ms => () => new Promise(done => setTimeout(done, site.program === "full" ? 0 : ms));
  site.settled = live.then(pause(300));
  // The site also works without a service worker.
  site.settled.then(pause(2000)).then(() => quorumKeepTrying(() => quorumImport(`${site.programs}offline.js`)));
})(PAGE);
