//! Compares the parts of the site with their limits in `www/built/budget.json`.

use super::files::{Files, gzipped_size};
use anyhow::{Context, Result};
use std::collections::BTreeMap;

/// The gzipped size of the files whose paths start with one of `prefixes`, in kilobytes.
pub fn kilobytes(site: &Files, prefixes: &[String]) -> usize {
    let counts = |path: &str| prefixes.iter().any(|prefix| path.starts_with(prefix));
    let sizes = site.0.iter().filter(|(path, _)| counts(path)).map(|(_, content)| gzipped_size(content));
    sizes.sum::<usize>().div_ceil(1000)
}

/// The files that opening `part` downloads, without their extensions. The chunks have code that it shares with other parts.
/// wasm-split's `loader` lists them at the end of the part's definition.
pub fn files_on_demand(loader: &str, part: &str) -> impl Iterator<Item = String> {
    let definition = loader.split_once(&format!("__wasm_split_load_{part}")).map_or("", |(_, rest)| rest);
    let list = definition.split_once(']').and_then(|(start, _)| start.rsplit_once('[')).map_or("", |(_, list)| list);
    let chunks = list.split(',').filter_map(|name| name.trim().strip_prefix("__")).map(str::to_owned);
    chunks.chain([format!("split_{part}"), "loader".to_owned()])
}

/// Prints each part's size next to its limit. Returns a sentence for each part that's too large. A part without a limit
/// of its own has the limit of the longest pattern that matches, such as `engine-*`.
pub fn report(sizes: &[(&str, usize)], budget: &str) -> Result<Vec<String>> {
    let limits: BTreeMap<String, usize> = serde_json::from_str(budget).context("www/built/budget.json")?;
    let mut problems = Vec::new();
    println!("KB gzipped  limit");
    for (part, size) in sizes {
        let patterns = part.rmatch_indices('-').map(|(dash, _)| format!("{}-*", &part[..dash]));
        let limit =
            [(*part).to_owned()].into_iter().chain(patterns).find_map(|key| limits.get(&key).copied()).unwrap_or(0);
        println!("{size:>10} {limit:>6}  {part}");
        if *size > limit {
            problems.push(format!("{part} has grown to {size} KB, and its limit is {limit} KB."));
        }
    }
    Ok(problems)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_that_grew_or_has_no_limit_is_named() {
        let budget = r#"{"page": 10, "engine-*": 5, "engine-search-*": 7}"#;
        let problems = |sizes| report(sizes, budget).expect("the budget is valid");
        assert_eq!(problems(&[("page", 10), ("engine-zab", 5), ("engine-search-zab", 7)]), [""; 0]);
        assert_eq!(
            problems(&[("page", 10), ("engine-zab", 6), ("new", 1)]),
            ["engine-zab has grown to 6 KB, and its limit is 5 KB.", "new has grown to 1 KB, and its limit is 0 KB."]
        );
    }

    #[test]
    fn a_part_on_demand_counts_only_its_own_chunks() {
        let loader = "export const __wasm_split_load_tools=load(()=>{},[__chunk_4, __chunk_5]);
            export const __wasm_split_load_details=load(()=>{},[__chunk_6]);";
        assert_eq!(Vec::from_iter(files_on_demand(loader, "tools")), ["chunk_4", "chunk_5", "split_tools", "loader"]);
        assert_eq!(Vec::from_iter(files_on_demand(loader, "details")), ["chunk_6", "split_details", "loader"]);
    }

    #[test]
    fn only_the_files_of_a_part_count_and_they_are_compressed() {
        let mut site = Files::default();
        for path in ["a.js", "a_bg.wasm", "b.js"] {
            // Deflate packs about a thousand zeros into one byte.
            site.add(path, vec![0; 1_200_000]);
        }
        assert_eq!(kilobytes(&site, &["a".to_owned()]), 3);
    }
}
