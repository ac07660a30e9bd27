//! The lessons that the quick tier walks: the first of each family, and the first with each kind of step.

use std::collections::BTreeSet;

use quorum_kernel::Program;
use quorum_lesson_core::Step;
use quorum_protocols::{FAMILIES, family_of};

use crate::walk::{curriculum, lesson};

/// The IDs of the selected lessons.
pub fn selected() -> Vec<String> {
    let mut covered = BTreeSet::new();
    let mut selected = Vec::new();
    for lesson in curriculum().lessons().map(lesson) {
        let before = covered.len();
        covered.extend(family_of(&lesson.scenario.protocol));
        covered.extend(lesson.steps.iter().map(Step::kind));
        covered.extend(lesson.has_variations().then_some("a problem set"));
        if covered.len() > before {
            selected.push(lesson.id);
        }
    }
    selected
}

#[test]
fn a_few_lessons_cover_every_family() {
    let selected = selected();
    let families: BTreeSet<_> = selected.iter().filter_map(|id| family_of(&lesson(id).scenario.protocol)).collect();
    assert_eq!(families, FAMILIES.iter().copied().chain([Program::PROTOCOL]).collect());
    assert!(selected.len() <= 30, "the quick tier would be slow: {selected:?}");
}
