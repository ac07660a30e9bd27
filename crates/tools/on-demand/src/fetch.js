// @ts-check
/**
 * The loader below downloads code with this, and not with the browser's `fetch`.
 * @param {URL} url
 * @returns {Promise<Response>}
 */
export async function fetch(url) {
  // That code can call any function of the player, so it waits for all of the player's parts (crates/tools/split).
  const parts = /** @type {{ hurry: () => void, complete?: Promise<void> }} */ (Reflect.get(window, "quorumParts"));
  parts.hurry();
  const { ok, status, body } = await window.fetch(url);
  if (!ok) throw new Error(`${url}: the server answered ${status}`);
  await parts.complete;
  // Some hosts don't know this type.
  return new Response(body, { headers: { "Content-Type": "application/wasm" } });
}
