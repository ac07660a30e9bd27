// The parts of the libraries that the site search uses.
export { default as MiniSearch } from "minisearch";
export { stemmer } from "stemmer";
