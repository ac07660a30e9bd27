// @ts-check
// Only part of pages from `cargo xtask serve`. Reloads the page after a change, and says what the server is doing.
const WORDS = {
  en: {
    start: "Building Quorum Lab. The first time takes a few minutes, and then this page opens by itself.",
    page: "Compiling your change. The page reloads when it’s ready.",
    part: "This part is still being built. It opens as soon as it’s ready.",
    failed: "The build failed. It starts again when you save a file.",
  },
  zh: {
    start: "正在构建 Quorum Lab。第一次需要几分钟，完成后页面会自动打开。",
    page: "正在编译你的修改，完成后页面会自动刷新。",
    part: "这一部分还在构建，完成后会自动打开。",
    failed: "构建失败。保存文件后会重新构建。",
  },
};
const box = Object.assign(document.createElement("p"), { id: "still-building", hidden: true });
box.setAttribute("role", "status");
box.style = "position:fixed;z-index:99;inset:auto 0 16px;margin:auto;width:fit-content;max-width:80vw;padding:8px 16px;"
  + "border:1px solid GrayText;border-radius:8px;background:Canvas;color:CanvasText;font-family:system-ui;white-space:pre-wrap";
const isWaitingPage = document.body.id === "waiting";
if (isWaitingPage) box.style.bottom = "50%";
document.body.append(box);

/** @param {{ is_compiling: boolean, awaited: string[], failure: string | null }} news */
function describe({ is_compiling, awaited, failure }) {
  const language = isWaitingPage ? navigator.language : document.documentElement.lang;
  const words = language.startsWith("zh") ? WORDS.zh : WORDS.en;
  if (failure) return `${words.failed}\n${failure}`;
  if (isWaitingPage) return words.start;
  return is_compiling ? words.page : awaited.length ? words.part : "";
}

// A change can come between the page and its first request, so the page says which build it's from.
const build = document.querySelector("meta[name=quorum-build]")?.getAttribute("content");
for (let version = ""; ;) {
  try {
    const news = await (await fetch(`/serve-progress?${version}`)).json();
    if (news.build !== build) {
      location.reload();
      break;
    }
    version = news.version;
    box.textContent = describe(news);
    box.hidden = !box.textContent;
  } catch { await new Promise(wait => setTimeout(wait, 1000)); }
}
export {};
