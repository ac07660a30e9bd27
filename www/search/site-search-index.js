// @ts-check
// Ranks pages for a question, and picks each one's passage.
//
// The score is BM25 over a page's fields. A page gains if it has all rare words, and again if they share a passage.
// `tests/e2e/browser/finding.rs` counts how often a right page is among the first three, for model-labelled questions.
import { MiniSearch } from "./site-search-library.js";
import { isChinese, stemsOf, synonymsOf, wordsOf } from "./site-search-words.js";

/** @typedef {import("./site-search-pages.js").Page} Page */
/** @typedef {import("./site-search-pages.js").Passage} Passage */
/** @typedef {{ page: Page, passage?: Passage, stems: Set<string>, isDefinition: boolean }} Result */
/**
 * One word of a question.
 * @typedef {object} Clue
 * @property {Map<string, number>} stems The stems that count as this word, and how much.
 * @property {Map<number, number>} scores Each page's score, by its position in the index.
 * @property {number} weight Rare words weigh more.
 */

const RESULTS_MAX = 8;
/** Definitions are short and match easily, so they could crowd out the pages that explain. */
const TERMS_MAX = 2;
/** How many of the best pages are ranked again by their passages. */
const CANDIDATES = 24;
const BOOSTS = { title: 2.5, summary: 1.2, terms: 0.7, headings: 0.8, text: 2, spoilers: 0.7 };
/** A chapter mentions almost every word once, so a mere mention (`d`) counts less than by default. */
const BM25 = { k: 1.6, b: 0.7, d: 0.1 };
/** How much a stem counts if it isn't the one that was typed. */
const WEIGHTS = { synonym: 0.6, alias: 0.4, completion: 0.7, correction: 0.8, character: 0.25 };

export class Index {
  /** @type {Page[]} */
  #pages = [];
  /** @type {{ page: Page, names: string[][] }[]} */
  #terms = [];
  /** @type {WeakMap<Passage, Set<string>>} */
  #passageStems = new WeakMap();
  #engine = new MiniSearch({ fields: Object.keys(BOOSTS), tokenize: stemsOf, processTerm: (/** @type {string} */ stem) => stem });

  /** @param {Page} page */
  add(page) {
    const [summary, ...rest] = page.passages.map(({ text }) => text);
    const taught = page.kind === "lesson" ? this.#terms.filter(term => term.page.lessons?.some(id => page.id === `lesson/${id}`)) : [];
    const fields = {
      title: [page.title], summary: [summary], terms: [...page.names, ...taught.map(term => term.page.title)],
      // An ID often names the topic that a title only hints at.
      headings: [...page.headings, page.kind === "incident" ? "" : page.id.split("/")[1]], text: rest, spoilers: page.spoilers,
    };
    // Empty fields are added too. Otherwise, their average length would depend on the order in which files arrive.
    const filled = Object.entries(fields).map(([name, lines]) => [name, lines.join("\n")]);
    this.#engine.add({ id: this.#pages.push(page) - 1, ...Object.fromEntries(filled) });
    if (page.kind === "term") this.#terms.push({ page, names: page.names.map(stemsOf) });
  }

  /** @param {string} question @returns {Result[]} */
  search(question) {
    const clues = this.#cluesOf(question), stems = new Set(clues.flatMap(clue => [...clue.stems.keys()]));
    const total = sum(clues.map(clue => clue.weight));
    const scored = this.#pages.map((page, at) => {
      const coverage = sum(clues.map(clue => clue.scores.has(at) ? clue.weight : 0)) / total;
      return { page, score: sum(clues.map(clue => clue.scores.get(at) ?? 0)) * coverage };
    });
    const candidates = best(scored).slice(0, CANDIDATES).map(({ page, score }) => {
      // Words that share a passage are more likely to be about the question.
      const found = best(page.passages.map(passage => ({ passage, score: this.#weightIn(passage, clues) })));
      // A list of sources says what a page is about, but answers nothing.
      const passage = found.find(({ passage }) => !passage.isCitation)?.passage ?? page.passages[0];
      return { page, passage, score: score * (1 + (found[0]?.score ?? 0) / total) };
    });

    const defined = this.#definedBy(question, clues);
    /** @type {Result[]} */
    const results = defined ? [{ page: defined, passage: defined.passages[0], stems, isDefinition: true }] : [];
    for (const { page, passage } of best(candidates)) {
      const isCrowded = page.kind === "term" && results.filter(other => other.page.kind === "term").length === TERMS_MAX;
      if (!isCrowded && results.every(other => other.page.id !== page.id)) results.push({ page, passage, stems, isDefinition: false });
    }
    return results.slice(0, RESULTS_MAX);
  }

  /** @param {string} question @returns {Clue[]} */
  #cluesOf(question) {
    const words = wordsOf(question), typed = words.map(word => word.stem);
    // A question that uses another name for a term also asks for its usual name.
    const aliases = this.#terms.filter(({ names }) => names.some(name => name.length === 1 && typed.includes(name[0]) && !isChinese(name[0])));
    const unique = words.filter((word, at) => typed.lastIndexOf(word.stem) === at);
    const clues = unique.map(word => {
      const isCharacter = word.stem.length === 1 && isChinese(word.stem);
      return this.#clue(this.#readings(word, word.end === question.length), isCharacter ? WEIGHTS.character : 1);
    });
    const implied = new Set(aliases.flatMap(({ names }) => names[0]).filter(stem => !typed.includes(stem)));
    return [...clues, ...[...implied].map(stem => this.#clue(new Map([[stem, 1]]), WEIGHTS.alias))].filter(clue => clue.scores.size);
  }

  /**
   * The stems that a word can stand for.
   * @param {import("./site-search-words.js").Word} word
   * @param {boolean} isUnfinished
   */
  #readings({ stem, text }, isUnfinished) {
    const readings = new Map([[stem, 1]]);
    for (const other of synonymsOf(stem)) readings.set(other, WEIGHTS.synonym);
    if (isChinese(stem) || this.#find(stem).length > (isUnfinished ? 2 : 0)) return readings;
    const similar = (/** @type {string} */ start, /** @type {object} */ options) => this.#find(start, options).flatMap(found => found.terms);
    const completions = isUnfinished ? similar(text, { prefix: true }) : [];
    for (const other of completions) if (!readings.has(other)) readings.set(other, WEIGHTS.completion);
    if (completions.length || readings.size > 1 || this.#find(stem).length || text.length < 4) return readings;
    // Swapping two letters is one typo, although it takes two edits.
    const swapped = Array.from(text.slice(1), (next, at) => text.slice(0, at) + next + text[at] + text.slice(at + 2));
    const attempts = [
      () => swapped.flatMap(stemsOf).filter(other => this.#find(other).length),
      () => similar(stem, { fuzzy: 1 }),
      // A typo in the ending keeps the stemmer from removing it.
      () => Array.from({ length: 5 }, (_, cut) => text.slice(0, -1 - cut)).filter(start => start.length > 5 && this.#find(start).length),
      () => text.length > 6 ? similar(stem, { fuzzy: 2 }) : [],
    ];
    for (const attempt of attempts) if (readings.size === 1) for (const other of attempt()) readings.set(other, WEIGHTS.correction);
    return readings;
  }

  /** @param {Map<string, number>} stems @param {number} importance @returns {Clue} */
  #clue(stems, importance) {
    const scores = new Map();
    for (const [stem, weight] of stems) {
      for (const { id, score } of this.#find(stem)) scores.set(id, Math.max(scores.get(id) ?? 0, score * weight * importance));
    }
    return { stems, scores, weight: importance * Math.log(1 + this.#pages.length / (scores.size || 1)) };
  }

  /** @param {string} stem @param {object} [options] @returns {{ id: number, score: number, terms: string[] }[]} */
  #find(stem, options) {
    return this.#engine.search(stem, { boost: BOOSTS, bm25: BM25, tokenize: () => [stem], ...options });
  }

  /** @param {Passage} passage @param {Clue[]} clues */
  #weightIn(passage, clues) {
    const own = this.#passageStems.get(passage) ?? new Set(stemsOf(passage.text));
    this.#passageStems.set(passage, own);
    return sum(clues.map(({ stems, weight }) => weight * Math.max(0, ...[...stems].map(([stem, share]) => own.has(stem) ? share : 0))));
  }

  /**
   * The term whose name is all that a question has, apart from stop words.
   * @param {string} question
   * @param {Clue[]} clues
   */
  #definedBy(question, clues) {
    const typed = stemsOf(question);
    const share = (/** @type {string} */ word, /** @type {string} */ stem) => {
      const weight = word === stem ? 1 : clues.find(clue => clue.stems.get(word) === 1)?.stems.get(stem) ?? 0;
      return weight > WEIGHTS.synonym ? weight : 0;
    };
    const match = (/** @type {string[]} */ name) => name.length && name.length === typed.length
      ? Math.min(...typed.map((word, at) => share(word, name[at])))
      : 0;
    // Two terms can have the same stem, like "commit" and "committed".
    const isQuoted = (/** @type {Page} */ page) => question.toLowerCase().includes(page.title.toLowerCase());
    const scored = this.#terms.map(({ page, names }) => ({
      page, score: Math.max(...names.map(match)) * (isQuoted(page) ? 1 + page.title.length : 1),
    }));
    return best(scored).at(0)?.page;
  }
}

/** @param {number[]} numbers */
const sum = numbers => numbers.reduce((total, number) => total + number, 0);

/**
 * The items that have a score, with the highest first.
 * @template {{ score: number }} T
 * @param {T[]} items
 */
const best = items => items.filter(item => item.score > 0).sort((one, other) => other.score - one.score);
