// Browser features that `browser.rs` uses: compression, files, the clipboard and pictures.

// Sends bytes through a stream. Returns null if more than `max_bytes` come out, because a small link can decompress to
// a huge file.
async function pipe_bytes(stream, bytes, max_bytes) {
  const reader = new Blob([bytes]).stream().pipeThrough(stream).getReader();
  const parts = [];
  let length = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return new Uint8Array(await new Blob(parts).arrayBuffer());
    length += value.length;
    if (length > max_bytes) {
      reader.cancel();
      return null;
    }
    parts.push(value);
  }
}

export const can_pack = () => typeof CompressionStream === "function" && typeof DecompressionStream === "function";
export const deflate = async bytes => pipe_bytes(new CompressionStream("deflate-raw"), bytes, Infinity);
export const inflate = async (bytes, max_bytes) => pipe_bytes(new DecompressionStream("deflate-raw"), bytes, max_bytes);

const FILES_MAX = 50_000, TOTAL_BYTES_MAX = 500 << 20;

// Adds the files in a folder and its subfolders to `found`, as [path, file]. Skips junk, as `is_junk` in `hand_ins.rs` does.
async function add_entry(entry, found) {
  if (/^([.~]|(__macosx|thumbs\.db|desktop\.ini)$)/i.test(entry.name) || found.length > FILES_MAX) return;
  if (entry.isFile) return found.push([entry.fullPath.slice(1), await new Promise(entry.file.bind(entry))]);
  // Each call returns only some of the entries.
  const reader = entry.createReader(), next = () => new Promise(reader.readEntries.bind(reader));
  for (let some = await next(); some.length; some = await next()) for (const inner of some) await add_entry(inner, found);
}

async function dropped(transfer) {
  // The browser empties the list once the event is over, so this runs before the first await.
  const items = [...transfer.items].filter(item => item.kind === "file").map(item => [item.webkitGetAsEntry?.(), item.getAsFile()]);
  const found = [];
  for (const [entry, file] of items) {
    if (entry?.isDirectory) await add_entry(entry, found);
    else if (file) found.push([file.name, file]);
  }
  return found;
}

// Reads dropped or picked files as [path, the first `max_bytes` bytes, file].
export async function read_files(source, max_bytes) {
  const files = source.items ? await dropped(source) : [...source].map(file => [file.name, file]);
  if (files.length > FILES_MAX || files.reduce((sum, [, file]) => sum + file.size, 0) > TOTAL_BYTES_MAX) throw new RangeError("too many files");
  return Promise.all(files.map(async ([path, file]) => [path, await bytes_of(file.slice(0, max_bytes)), file]));
}

/** @type {(file: Blob) => Promise<Uint8Array>} */
const bytes_of = async file => new Uint8Array(await file.arrayBuffer());

/**
 * The message for the worker in `crates/apps/workers/files`.
 * @type {(kind: string, paths: string[], files: (Blob | string)[]) => Promise<object>}
 */
export const files_request = async (kind, paths, files) =>
  ({ kind, paths, contents: await Promise.all(files.map(file => bytes_of(new Blob([file])))) });

/** @type {(page: Element | undefined) => void} */
export const show_fault = page => page?.querySelector(".cycle, .history .faulty")?.scrollIntoView({ block: "nearest", inline: "center" });

/**
 * WebKit deletes a frame's storage when it quits, and a tab's after a week without a visit:
 * https://webkit.org/tracking-prevention/. Its promise to keep it only covers a full disk, so it doesn't count.
 * @returns {"frame" | "week" | undefined}
 */
export function storage_risk() {
  if (!navigator.vendor.startsWith("Apple") || navigator.standalone) return undefined;
  return top === self ? "week" : "frame";
}

let hasAskedToKeep = false;

export function keep_storage() {
  if (!hasAskedToKeep) navigator.storage?.persist?.().catch(() => {});
  hasAskedToKeep = true;
}

export function select_text(field) {
  field?.focus();
  field?.select();
}

// Reading positions now would force a layout. A new `ResizeObserver` is called right after the next one.
export function after_layout(element, run) {
  new ResizeObserver(([{ contentRect }], observer) => {
    // The element is hidden, so wait until it's shown.
    if (!contentRect.width) return;
    observer.disconnect();
    run();
  }).observe(element);
}

export const keep_in_view = (list, selector) => list && after_layout(list, () => {
  const outer = list.getBoundingClientRect(), inner = list.querySelector(selector)?.getBoundingClientRect();
  if (inner && (inner.top < outer.top || inner.bottom > outer.bottom)) list.scrollTop += inner.top - outer.top - outer.height / 3;
});

export const has_files = transfer => Boolean(transfer?.types?.includes("Files"));

export const copy = async text => navigator.clipboard.writeText(text);

// Stores the recording that the error screen offers to save if the engine breaks.
export const keep = json => { window.quorumBlackBox = json; };

export const save_text = (name, text) => quorumDownload(name, new Blob([text], { type: "application/octet-stream" }));

// The styles that a drawing needs outside of the page. A child inherits all of them but the last two.
const INHERITED = ["color", "fill", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray", "stroke-linecap", "stroke-linejoin",
  "font-family", "font-size", "font-weight", "letter-spacing", "text-anchor", "paint-order", "visibility"];
const OWN = { opacity: "1", display: "inline" };

// Copies a drawing with its styles, without what's outside of `left` and `right`.
function styled(element, parent, left, right) {
  const bounds = element.getBoundingClientRect();
  if (parent && (bounds.right < left || bounds.left > right)) return null;
  const copy = element.cloneNode(false), style = getComputedStyle(element);
  for (const name of copy.getAttributeNames()) if (/^(class|style|data-|aria-)/.test(name)) copy.removeAttribute(name);
  const set = (name, value) => copy.setAttribute(name, value.replace(/url\("(#.+?)"\)/, "url($1)"));
  for (const name of INHERITED) {
    const value = style.getPropertyValue(name);
    if (value !== parent?.getPropertyValue(name)) set(name, value);
  }
  for (const [name, usual] of Object.entries(OWN)) if (style.getPropertyValue(name) !== usual) set(name, style.getPropertyValue(name));
  // A computed style doesn't change while this runs, but it's live, so each level reads its own.
  for (const child of element.childNodes) {
    const inner = child.nodeType === Node.TEXT_NODE ? child.cloneNode() : child instanceof Element && styled(child, style, left, right);
    if (inner) copy.append(inner);
  }
  return copy;
}

// Copies the shapes from the page's sprite that a drawing refers to, with their colors.
function symbols(drawing) {
  const probe = document.body.appendChild(document.createElement("i"));
  const color = name => { probe.style.color = `var(${name})`; return getComputedStyle(probe).color; };
  const text = new XMLSerializer().serializeToString(drawing);
  const ids = new Set([...text.matchAll(/(?:href="|url\()#([\w-]+)/g)].map(([, id]) => id));
  const found = [...ids].map(id => document.getElementById(id)).filter(Boolean).map(symbol => {
    const copy = symbol.cloneNode(true);
    for (const part of [copy, ...copy.querySelectorAll("*")])
      for (const { name, value } of [...part.attributes]) part.setAttribute(name, value.replace(/var\((--[\w-]+)\)/g, (_, name) => color(name)));
    return copy;
  });
  probe.remove();
  return found;
}

// The visible part of the space-time diagram as one drawing: names at the left, lanes beside them.
function diagram(area) {
  const make = (name, attributes) => {
    const element = document.createElementNS("http://www.w3.org/2000/svg", name);
    for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
    return element;
  };
  const [names, sheet] = area.querySelectorAll(":scope > svg, .diagram-paper > svg");
  const frame = area.querySelector(".diagram-scroll").getBoundingClientRect();
  const [side, height] = [names.getBoundingClientRect().width, sheet.getBoundingClientRect().height];
  const [width, pad] = [side + frame.width, 12];
  const whole = make("svg", { width: width + 2 * pad, height: height + 2 * pad, viewBox: `${-pad} ${-pad} ${width + 2 * pad} ${height + 2 * pad}` });
  whole.append(make("rect", { x: -pad, y: -pad, width: width + 2 * pad, height: height + 2 * pad, fill: getComputedStyle(document.querySelector(".middle") ?? document.body).backgroundColor }));
  for (const [drawing, x, part, from] of [[names, 0, side, 0], [sheet, side, frame.width, frame.left - sheet.getBoundingClientRect().left]]) {
    const bounds = drawing === sheet ? frame : names.getBoundingClientRect();
    const copy = styled(drawing, null, bounds.left, bounds.right);
    for (const [key, value] of Object.entries({ x, width: part, height, viewBox: `${from} 0 ${part} ${height}` })) copy.setAttribute(key, value);
    whole.append(copy);
  }
  const defs = make("defs", {});
  defs.append(...symbols(whole));
  whole.prepend(defs);
  return whole;
}

// Downloads the visible part of the space-time diagram.
export async function save_diagram(area, name, as_picture) {
  const drawing = diagram(area);
  const file = new Blob([new XMLSerializer().serializeToString(drawing)], { type: "image/svg+xml" });
  if (!as_picture) return quorumDownload(`${name}.svg`, file);
  const image = new Image();
  image.src = URL.createObjectURL(file);
  await image.decode();
  const canvas = document.createElement("canvas"), scale = 2;
  canvas.width = drawing.getAttribute("width") * scale;
  canvas.height = drawing.getAttribute("height") * scale;
  canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
  URL.revokeObjectURL(image.src);
  canvas.toBlob(picture => quorumDownload(`${name}.png`, picture), "image/png");
}

let ruler;

export function char_width(character, size, bold) {
  ruler ??= { pen: document.createElement("canvas").getContext("2d"), font: getComputedStyle(document.body).fontFamily };
  ruler.pen.font = `${bold ? 600 : 400} ${size}px ${ruler.font}`;
  return ruler.pen.measureText(character).width;
}
