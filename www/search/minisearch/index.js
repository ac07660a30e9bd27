// The parts of the libraries that the site search uses. To update them, run `npm ci && npm run build` in this folder.
export { default as MiniSearch } from "minisearch";
export { stemmer } from "stemmer";
