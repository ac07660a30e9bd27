//! Checks that every text a family uses is defined in English and Chinese, and that every defined text is used.

use std::{collections::BTreeSet, fs, path::Path};

use quorum_fluent::{entries, kebab_case};
use quorum_kernel::{
    Family, Kinds, LabProtocol, Rule, Timing, Visitor, World,
    inspect::{view_about, view_title},
};
use quorum_sim::Listing;

/// The page finds texts with these parts by the names of fields, so only a run shows which of them it uses.
const CARD_TEXTS: [&str; 5] = ["-card-disk-", "-card-memory-", "-card-timer-", "-card-listener", "-otherwise"];

/// Collects the string literals from the source files in and below a folder.
fn collect_literals(folder: &Path, literals: &mut Vec<String>) {
    for file in fs::read_dir(folder).expect("the source folder exists") {
        let path = file.expect("the directory entry is readable").path();
        if path.is_dir() {
            collect_literals(&path, literals);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let source = fs::read_to_string(&path).expect("the source file is readable");
            literals.extend(source.split('"').map(str::to_owned));
        }
    }
}

/// Finds the IDs of a protocol's texts: the literals that start with its prefix, and those that follow from what it declares.
struct UsedTexts<'a>(&'a [String]);

impl Visitor for UsedTexts<'_> {
    type Output = Vec<String>;

    fn visit<P: LabProtocol>(self) -> Vec<String> {
        let mut used = self.0.to_vec();
        used.extend(P::properties().iter().map(|property| format!("{}-{}", P::ID, property.id)));
        let lanes_and_charts = P::LANES.iter().map(|lanes| lanes.id).chain(P::CHARTS.iter().map(|chart| chart.id));
        let views = lanes_and_charts.flat_map(|id| [view_title(P::TEXTS, id), view_about(P::TEXTS, id)]);
        let config = P::configure(&P::default_choice()).expect("the default is valid");
        let tables = P::state_tables(&World::<P>::new(config, Timing::Asynchronous)).into_iter();
        let tables = tables.flat_map(|table| [vec![table.title, table.about], table.columns].concat());
        let picture = P::PICTURE.map(|_| view_about(P::ID, "picture"));
        let rules = P::RULES.iter().flat_map(|rule| rule.texts(P::TEXTS).into_iter().chain([Rule::state(P::TEXTS)]));
        used.extend(views.chain(tables).chain(picture).chain(rules).map(|text| text.id));
        if P::ENGLISH.contains(&format!("\n{}-letter-", P::TEXTS)) {
            used.extend(
                <P::Message as Kinds>::KINDS.iter().map(|kind| format!("{}-letter-{}", P::TEXTS, kebab_case(kind))),
            );
        }
        let prefixes = [P::ID, P::TEXTS].map(|prefix| format!("{prefix}-"));
        used.retain(|id| prefixes.iter().any(|prefix| id.starts_with(prefix)));
        used
    }
}

/// The messages of a catalog, each with its arguments.
fn messages(catalog: &str) -> BTreeSet<(String, BTreeSet<String>)> {
    let (entries, broken) = entries(catalog);
    assert_eq!(broken, []);
    entries.into_iter().map(|entry| (entry.id, entry.args)).collect()
}

#[track_caller]
fn assert_none<T: std::fmt::Debug>(found: impl Iterator<Item = T>, problem: &str) {
    let found: Vec<T> = found.collect();
    assert!(found.is_empty(), "{problem}: {found:#?}");
}

/// Checks the texts of a family.
pub fn check<F: Family>() {
    let (source, mut literals) = (crate::files::path("src"), Vec::new());
    collect_literals(&source, &mut literals);
    let mut used = BTreeSet::new();
    for id in F::IDS {
        used.extend(F::visit(id, UsedTexts(&literals)).into_iter().flatten());
        used.extend(Listing::of::<F>(id).iter().flat_map(Listing::texts).map(|text| text.id.clone()));
    }
    let english = messages(&F::english().concat());
    let defined: BTreeSet<String> = english.iter().map(|(id, _)| id.clone()).collect();
    assert_none(used.difference(&defined), "missing in English");
    let is_for_cards = |id: &str| CARD_TEXTS.iter().any(|part| id.contains(part));
    assert_none(defined.difference(&used).filter(|id| !is_for_cards(id)), "unused");

    let read = |file| fs::read_to_string(file).expect("the text is readable");
    let chinese = messages(&quorum_families::texts(&source, "zh").into_iter().map(read).collect::<String>());
    assert_none(english.symmetric_difference(&chinese), "these IDs or arguments differ between English and Chinese");
}
