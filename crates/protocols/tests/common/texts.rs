//! Checks that every text a protocol uses is defined, and that every defined text is used.

use std::{collections::BTreeSet, fs, path::Path};

use quorum_kernel::{
    LabProtocol, Timing, World,
    inspect::{view_about, view_title},
};

/// Collects the string literals that start with `prefix` from a folder's source files.
fn collect_text_ids(folder: &Path, prefix: &str, ids: &mut BTreeSet<String>) {
    for file in fs::read_dir(folder).expect("the source folder exists") {
        let path = file.expect("the directory entry is readable").path();
        if path.extension().is_some_and(|extension| extension == "rs") {
            let source = fs::read_to_string(&path).expect("the source file is readable");
            ids.extend(source.split('"').filter(|literal| literal.starts_with(prefix)).map(str::to_owned));
        }
    }
}

/// Checks the texts of the protocol in `src/<folder>`. Their IDs start with `prefix`.
pub fn check<P: LabProtocol>(folder: &str, prefix: &str) {
    let mut used = BTreeSet::from([P::ID.to_owned()]);
    collect_text_ids(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(folder), prefix, &mut used);
    used.extend(P::properties().iter().map(|property| format!("{}-{}", P::ID, property.id)));
    let lanes_and_charts = P::LANES.iter().map(|lanes| lanes.id).chain(P::CHARTS.iter().map(|chart| chart.id));
    let views = lanes_and_charts.flat_map(|id| [view_title(P::TEXTS, id), view_about(P::TEXTS, id)]);
    let world =
        World::<P>::new(P::configure(&P::default_choice()).expect("the default is valid"), Timing::Asynchronous);
    let boards =
        P::boards(&world).into_iter().flat_map(|board| [vec![board.title, board.about], board.columns].concat());
    let legend = P::legend().into_iter().map(|(_, text)| text);
    used.extend(views.chain(boards).chain(legend).map(|text| text.id).filter(|id| id.starts_with(prefix)));
    used.extend(P::MUTANTS.iter().map(|mutant| format!("{}-mutant-{}", P::ID, mutant.id)));
    // The sandbox's suggestions for things to try.
    used.extend((1..=3).map(|nth| format!("{}-try-{nth}", P::ID)));
    used.extend(P::SETTINGS.iter().map(|setting| format!("{}-setting-{}", P::ID, setting.id)));
    let messages = P::ENGLISH.lines().filter(|line| !line.starts_with(['#', ' ']));
    let defined: BTreeSet<_> = messages.filter_map(|line| Some(line.split_once(" = ")?.0.to_owned())).collect();
    assert_eq!(used.difference(&defined).collect::<Vec<_>>(), Vec::<&String>::new(), "missing texts");
    assert_eq!(defined.difference(&used).collect::<Vec<_>>(), Vec::<&String>::new(), "unused texts");
    for mutant in P::MUTANTS {
        assert!(P::properties().iter().any(|property| property.id == mutant.breaks), "{}", mutant.id);
    }
}
