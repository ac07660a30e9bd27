// @ts-check
// Draws one result. Anyone can write a lesson, so text from files never becomes markup.
import { isChinese, wordsOf } from "./site-search-words.js";

/** How many characters of a passage are shown. Chinese characters are twice as wide, so they count twice. */
const PASSAGE_MAX = 170;

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children
 */
export function element(tag, attributes, ...children) {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, value);
  created.append(...children);
  return created;
}

/**
 * Where the stems are in a text. Matches that touch are joined.
 * @param {string} text
 * @param {Set<string>} stems
 */
function matchesIn(text, stems) {
  const words = wordsOf(text).filter(word => stems.has(word.stem));
  // Single Chinese characters match almost everywhere.
  const longer = words.filter(word => word.text.length > 1);
  /** @type {{ start: number, end: number }[]} */
  const matches = [];
  for (const { start, end } of longer.length ? longer : words) {
    const last = matches.at(-1);
    if (last && start <= last.end) last.end = end;
    else matches.push({ start, end });
  }
  return matches;
}

/**
 * The part of a long text that has the most matches.
 * @param {string} text
 * @param {Set<string>} stems
 */
function excerpt(text, stems) {
  const length = isChinese(text) ? PASSAGE_MAX / 2 : PASSAGE_MAX;
  if (text.length <= length) return text;
  const matches = matchesIn(text, stems);
  const count = (/** @type {number} */ from) => matches.filter(({ start, end }) => start >= from && end <= from + length).length;
  const sentences = [...text.matchAll(/[.?!:] |[。？！：]/g)].map(end => end.index + end[0].length);
  const start = [0, ...sentences, ...matches.map(match => match.start)].reduce((best, from) => count(from) > count(best) ? from : best);
  const part = text.slice(start, start + length);
  return (start ? "…" : "") + (start + length < text.length ? `${part.replace(/ [\w’]*$/, "")}…` : part);
}

/** @param {string} text @param {Set<string>} stems */
function marked(text, stems) {
  const parts = [];
  let at = 0;
  for (const { start, end } of matchesIn(text, stems)) {
    parts.push(text.slice(at, start), element("mark", {}, text.slice(start, end)));
    at = end;
  }
  return [...parts, text.slice(at)];
}

/**
 * @param {import("./site-search-index.js").Result} result
 * @param {import("./site-search-texts.js").Texts} texts
 */
export function drawResult({ page, passage = { text: "" }, stems, isDefinition }, texts) {
  const kind = [texts[`site-search-${page.kind}`], passage.heading].filter(Boolean).join(" · ");
  const text = isDefinition ? [passage.text] : marked(excerpt(passage.text, stems), stems);
  const link = element(
    "a", { href: page.href + (passage.anchor ?? ""), "data-page": page.id },
    element("b", {}, page.title), " ", element("small", {}, kind), " ", element("span", {}, ...text),
  );
  return element("li", isDefinition ? { class: "site-search-definition" } : {}, link);
}
