// Only part of pages from `cargo xtask serve`. Reloads the page after a change, and says when a part is still being
// built.
const box = Object.assign(document.createElement("p"), { id: "still-building", hidden: true });
box.setAttribute("role", "status");
box.style = "position:fixed;z-index:99;inset:auto 0 16px;margin:auto;width:fit-content;max-width:90vw;padding:8px 16px;"
  + "border:1px solid var(--line-strong);border-radius:8px;background:var(--surface);color:var(--ink)";
document.body.append(box);
for (let version = "", build; ;) {
  try {
    const news = await (await fetch(`serve-progress?${version}`)).json();
    if (build !== undefined && news.build !== build) location.reload();
    ({ version, build } = news);
    box.hidden = !news.awaited.length;
    box.textContent = "This part is still being built. It opens as soon as it’s ready.";
  } catch { await new Promise(wait => setTimeout(wait, 1000)); }
}
