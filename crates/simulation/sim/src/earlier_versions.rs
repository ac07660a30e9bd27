//! Digests of events as an earlier version of a protocol computed them.
//!
//! A recording's marks are digests of its actions. If a protocol changes the type of its requests, the same
//! action has another hash, although the run is the same. A replay therefore hashes like the recording's version.

use core::hash::{Hash, Hasher};

use quorum_kernel::StableHasher;

use crate::{LabeledAction, Micros, ProtocolInfo, Runnable};

/// Extends the digest of the events before this one, like [`Run::chain`](crate::Run::chain) did in `version`.
pub(crate) fn chain<P: Runnable>(
    protocol: &ProtocolInfo<P>,
    version: u32,
    before: u64,
    at: Micros,
    action: &LabeledAction<P>,
) -> u64 {
    let mut hasher = StableHasher::default();
    (before, at).hash(&mut hasher);
    hash_action(protocol, version, action, &mut hasher);
    hasher.finish()
}

/// The same as the derived `Hash`, except for requests.
fn hash_action<P: Runnable>(
    protocol: &ProtocolInfo<P>,
    version: u32,
    action: &LabeledAction<P>,
    hasher: &mut StableHasher,
) {
    let variant = core::mem::discriminant(action);
    match action {
        LabeledAction::Invoke { client, request } => {
            (variant, client).hash(hasher);
            (protocol.hash_request)(version, request, hasher);
        }
        LabeledAction::CrashDuring { step, after, keep } => {
            variant.hash(hasher);
            hash_action(protocol, version, step, hasher);
            (after, keep).hash(hasher);
        }
        other => other.hash(hasher),
    }
}
