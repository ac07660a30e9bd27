//! What the page knows about protocols before it has loaded their engines. It's generated from each family's
//! `protocols.json`, so changing a protocol's code doesn't rebuild the page.

use quorum_kernel::Program;
use quorum_scene::{FamilyListing, Listing, ProtocolView};

// `FAMILIES` has each protocol's family, in the order of `ALL_IDS`.
include!(concat!(env!("OUT_DIR"), "/list.rs"));

/// The IDs of all protocols. The first one runs on the start page.
pub const IDS: &[&str] = ALL_IDS;
/// The family of the first protocol.
pub const FIRST_FAMILY: &str = FAMILIES[0];

thread_local! {
    /// They're read when they're first needed, which a first visit doesn't.
    static PROTOCOLS: Vec<Listing> = LISTINGS.iter().flat_map(|json| read(json)).collect();
}

fn read(json: &'static str) -> Vec<Listing> {
    let FamilyListing { protocols, english, .. } = serde_json::from_str(json).expect("the family's tests wrote it");
    quorum_text::extend(&english.join("\n"));
    protocols
}

/// Returns the ID of the family that contains this protocol, or `None` if there's no such protocol. Learners' code is a
/// family of its own, although it isn't in [`IDS`].
pub fn family_of(id: &str) -> Option<&'static str> {
    let listed = IDS.iter().position(|known| *known == id).map(|index| FAMILIES[index]);
    listed.or((id == Program::PROTOCOL).then_some(Program::PROTOCOL))
}

/// The name of the program that plays a protocol's games, such as `board-raft`. `None` if it has no board.
pub fn board_of(id: &str) -> Option<&'static str> {
    BOARDS.iter().find(|(known, _)| *known == id).map(|(_, program)| *program)
}

/// The name of the program that a lesson about this protocol starts with.
pub fn program_of(id: &str, is_game: bool) -> Option<&'static str> {
    if is_game { board_of(id) } else { family_of(id) }
}

/// The protocol with this ID. The texts that it names can be shown, but its things to try need its engine.
pub fn listing(id: &str) -> Option<Listing> {
    PROTOCOLS.with(|all| all.iter().find(|listing| listing.view.id == id).cloned())
}

/// All protocols, in order, like [`listing`].
pub fn protocols() -> Vec<ProtocolView> {
    PROTOCOLS.with(|all| all.iter().map(|listing| listing.view.clone()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_protocol_has_a_family_and_its_texts_without_an_engine() {
        assert_eq!(protocols().iter().map(|view| &view.id).collect::<Vec<_>>(), IDS);
        for id in IDS {
            assert!(family_of(id).is_some());
            let listing = listing(id).expect("it's listed");
            let is_right = |text| quorum_text::known(text).is_some() != listing.view.tries.contains(text);
            assert!(listing.texts().all(is_right), "{id}");
        }
        assert_eq!((family_of("redlock"), family_of("node"), family_of("rumor")), (Some("locks"), Some("node"), None));
    }
}
