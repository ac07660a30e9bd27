//! A family's protocols without their types, so that the standard tests are only compiled once.

use quorum_kernel::{Family, LabProtocol, Visitor};
use quorum_sim::ProtocolInfo;

struct Describe;

impl Visitor for Describe {
    type Output = &'static ProtocolInfo;

    fn visit<P: LabProtocol>(self) -> Self::Output {
        ProtocolInfo::of::<P>()
    }
}

/// All of a family's protocols.
pub fn of<F: Family>() -> Vec<&'static ProtocolInfo> {
    F::IDS.iter().filter_map(|id| F::visit(id, Describe)).collect()
}
