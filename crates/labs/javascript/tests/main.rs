//! The labs, and the learners' code that runs in them.

mod hostile;
mod labs;
mod ordinary;
mod solutions;
mod stage;

inventory::submit!(quorum_text::LinkedEnglish(<quorum_javascript::JavaScript as quorum_kernel::Family>::english));
