//! The resource that the lock protects: a number on a server of its own. Clients show a [`Pass`] with each read and
//! write.
//!
//! The resource does the fencing. With fencing tokens, it rejects a token lower than the highest it has seen. Redlock
//! has no number that grows, only unique IDs. There, only the client that read last can write. This is the
//! check-and-set from Sanfilippo's reply, and the read stores the ID.

use quorum_kernel::{Effects, Input, NodeId};

use super::{
    Config, Deployment, Lock,
    cases::Reaction,
    message::{Message, Note, Pass},
    state::{Resource, Write},
};

/// Handles one input at the resource.
pub(super) fn step<K: Deployment>(config: &Config, input: Input<Lock<K>>, fx: &mut Effects<'_, Lock<K>>) {
    fx.rule("fence");
    match input {
        Input::Message { from, message: Message::Read(pass) } => read(config, from, pass, fx),
        Input::Message { from, message: Message::Write { pass, value } } => write(config, from, pass, value, fx),
        _ => unreachable!("the resource is read and written, and arms no timer"),
    }
}

fn read<K: Deployment>(config: &Config, client: NodeId, pass: Pass, fx: &mut Effects<'_, Lock<K>>) {
    let before = fx.disk().resource;
    let after = admit(config, before, pass, true);
    let value = after.map(|_| before.value);
    if let Some(after) = after {
        // The disk write comes before the answer, because the resource must not forget which passes it has seen.
        // Otherwise, it could accept an earlier holder's write after a crash.
        if after != before && !config.bugs.fences_only_writes {
            let write = Write::Resource(after);
            if config.bugs.forgets_fence { fx.write(write) } else { fx.force(write) }
        }
        fx.note(Note::Read(pass));
    } else {
        fx.note(Note::Rejected(pass));
    }
    fx.send(client, Message::Value { token: pass.token, value });
}

fn write<K: Deployment>(config: &Config, client: NodeId, pass: Pass, value: u32, fx: &mut Effects<'_, Lock<K>>) {
    let after = admit(config, fx.disk().resource, pass, false);
    let accepted = after.is_some();
    if let Some(after) = after {
        fx.force(Write::Resource(Resource { value, writer: Some(pass.token), ..after }));
        fx.note(Note::Accepted { pass, value });
    } else {
        fx.note(Note::Rejected(pass));
    }
    fx.send(client, Message::Written { token: pass.token, accepted });
}

/// The resource's data after it has accepted this pass. `None` if it rejects the pass.
fn admit(config: &Config, resource: Resource, pass: Pass, is_read: bool) -> Option<Resource> {
    match config.cases.fence(is_read, pass.fence.cmp(&resource.highest)) {
        None => admits(config, &resource, pass, is_read).then(|| record_pass(config, resource, pass)),
        Some(Reaction::Reject) => None,
        Some(Reaction::Serve) => Some(resource),
        Some(Reaction::Remember) => Some(record_pass(config, resource, pass)),
    }
}

/// Whether the resource accepts a read or write with this pass. A client can pause past its lease without noticing, so
/// only the resource can stop its late write.
fn admits(config: &Config, resource: &Resource, pass: Pass, is_read: bool) -> bool {
    if !config.fencing {
        return true;
    }
    if config.has_fencing_tokens() {
        // "It remembers that it has already processed a write with a higher token number […], and so it rejects the
        // request" (Kleppmann). Here, reads count as well: once a client has read with a newer token, an older one
        // can't overwrite what it read.
        pass.fence >= resource.highest
    } else {
        // "We operate the read-modify-write only if the token is still the same when we write" (Sanfilippo).
        is_read || resource.claimed == Some(pass.token)
    }
}

/// The resource's data after it has accepted this pass.
fn record_pass(config: &Config, resource: Resource, pass: Pass) -> Resource {
    if !config.fencing {
        return resource;
    }
    if config.has_fencing_tokens() {
        Resource { highest: pass.fence, ..resource }
    } else {
        Resource { claimed: Some(pass.token), ..resource }
    }
}
