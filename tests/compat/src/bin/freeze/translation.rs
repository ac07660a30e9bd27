//! Freezes the Chinese translation.

use quorum_compat::{Check, repository};
use quorum_scene::i18n;

use crate::freezer::Freezer;

pub fn freeze(freezer: &mut Freezer) {
    freezer.write("zh.ftl", &quorum_families::catalog(&repository(""), "zh").expect("the translation can be read"));
    let entries = i18n::entries(&freezer.release.read("zh.ftl")).0.into_iter().step_by(60);
    let texts = entries.map(|entry| [entry.id].into_iter().chain(entry.args).collect::<Vec<_>>().join(" "));
    let sentences = Check::Sentences { catalog: "zh.ftl".to_owned(), texts: texts.collect() };
    freezer.checks.extend([Check::Catalog("zh.ftl".to_owned()), sentences]);
}
