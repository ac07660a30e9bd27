//! In which directions a link is cut.

use quorum_kernel::NodeId;
use quorum_scene::LinkView;

/// Whether messages in this direction are lost.
pub fn is_cut(links: &[LinkView], from: NodeId, to: NodeId) -> bool {
    links
        .iter()
        .any(|link| (from, to) == (link.a, link.b) && link.cut_ab || (to, from) == (link.a, link.b) && link.cut_ba)
}

/// A link's description for screen readers.
pub fn aria_label(&LinkView { a, b, cut_ab, cut_ba }: &LinkView) -> String {
    match (cut_ab, cut_ba) {
        (false, false) => t!("stage-link", a = a, b = b),
        (true, true) => t!("stage-link-cut", a = a, b = b),
        (true, false) => t!("stage-link-cut-from", from = a, to = b),
        (false, true) => t!("stage-link-cut-from", from = b, to = a),
    }
}
