// @ts-check
// The search's own sentences. Chapters and guides have no program, so it reads one-line messages from the translation.
import { readFile } from "./site-search-files.js";

export const ENGLISH = {
  "site-search-results": "Search results",
  "site-search-count": "Results: { $n }",
  "site-search-loading": "Loading the lessons and chapters…",
  "site-search-none": "Nothing matches. Try other words, or the name of a system.",
  "site-search-failed": "Some pages couldn’t be loaded, so results can be missing. Check your connection.",
  "site-search-retry": "Try again",
  "site-search-lesson": "Lesson",
  "site-search-incident": "Incident",
  "site-search-chapter": "Chapter",
  "site-search-term": "Definition",
};

/** @typedef {typeof ENGLISH} Texts */

/** @param {string} language @returns {Promise<Texts>} */
export async function loadTexts(language) {
  const catalog = language === "en" ? "" : await readFile(`locales/${language}.ftl`).catch(() => "");
  const messages = [...(catalog ?? "").matchAll(/^(site-search-\w+) = (.+)/gm)];
  return { ...ENGLISH, ...Object.fromEntries(messages.map(([, id, text]) => [id, text])) };
}
