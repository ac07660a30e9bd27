//! The properties of the locks. Exclusion is judged at the resource, by its writes, and not by which clients think they
//! have the lock.

pub mod explain;
pub mod ghost;
pub mod mutants;
pub mod searches;
mod symmetry;

use quorum_common::property::{always, notes, of_state, property};
use quorum_kernel::{FaultModel, Mode, Property, Shared, Spec, Symmetry, TraceEvent, World, text};

use super::{Config, Deployment, Ghost, Lock, Note, Scheme, Write};

impl<K: Deployment> Spec for Lock<K> {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        Self::PROPERTIES
    }

    fn symmetry() -> Option<Symmetry<Self>> {
        Some(symmetry::symmetry())
    }
}

impl<K: Deployment> Lock<K> {
    const PROPERTIES: &'static [Property<Self>] = &[
        Property { fault_model: exclusion_fault_model, ..always("exclusion", fold_exclusion, explain::exclusion) },
        Property {
            fault_model: one_holder_fault_model,
            ..of_state(Mode::Always, "one-holder", |_, world| explain::holders(world).count() <= 1, explain::one_holder)
        },
        always("owner-releases", fold_releases, |_, _| text!("locks-released-by-owners")),
        of_state(
            Mode::Eventually,
            "lock-frees",
            |_, world| explain::orphans(world).next().is_none(),
            explain::lock_frees,
        ),
        property(Mode::Sometimes, "incremented", fold_exclusion, |ghost, _| ghost.writes > 0, explain::incremented),
    ];
}

/// Whether a Redis server that crashes can grant the same lock twice.
fn can_forget_grants(config: &Config) -> bool {
    match config.scheme {
        // A replica may not have the key that its master granted.
        Scheme::Single => !config.persist || config.has_replica(),
        Scheme::Majority => !config.delayed_restart,
    }
}

/// Whether the settings let a client keep working after its key has expired, even if all clocks are right.
fn can_outlast_key(config: &Config) -> bool {
    config.renews && !config.confirms_renewals
}

fn exclusion_fault_model(config: &Config) -> Option<FaultModel> {
    let all = FaultModel::ALL_BUT_WIPE;
    Some(match (config.fencing, config.scheme) {
        // Fencing tokens that always grow keep out every late client, whatever goes wrong. But a failover can lose a
        // grant, and then its token is given out again. A failover happens when the master is silent: after a crash, a
        // lost message or a pause.
        (true, Scheme::Single) if config.has_replica() => {
            FaultModel { loss: false, crash: false, timing: false, ..all }
        }
        (true, Scheme::Single) => FaultModel { crash: !can_forget_grants(config), ..all },
        // Votes are on disk, so no fault repeats a token.
        (true, Scheme::Majority) if config.votes => all,
        // A duplicate of an old read would set the resource's ID back. The resource copes with everything else.
        (true, Scheme::Majority) => FaultModel { duplication: false, ..all },
        (false, _) if can_outlast_key(config) => return None,
        // Without fencing, writes have to arrive in time, and only once.
        (false, _) => {
            FaultModel { loss: false, duplication: false, timing: false, crash: !can_forget_grants(config), ..all }
        }
    })
}

/// Delays do no harm, because the lock's time starts to run before the client asks for it. Pauses and wrong clocks do.
fn one_holder_fault_model(config: &Config) -> Option<FaultModel> {
    let loss = !config.has_replica();
    let model = FaultModel { loss, timing: false, crash: !can_forget_grants(config), ..FaultModel::ALL_BUT_WIPE };
    (!can_outlast_key(config)).then_some(model)
}

/// Every client writes the value it read, plus one. So if each write raises the value by one, no write came between
/// another client's read and write, and no update is lost. Only writes that reached the disk count.
fn fold_exclusion<K: Deployment>(ghost: &mut Shared<Ghost>, _: &World<Lock<K>>, happened: &[TraceEvent<Lock<K>>]) {
    for event in happened {
        let TraceEvent::Wrote { write: Write::Resource(resource), .. } = event else { continue };
        // Reads and duplicate writes don't change the value.
        let Some(writer) = resource.writer.filter(|writer| ghost.writer != Some(*writer)) else { continue };
        if resource.value != ghost.writes + 1 {
            let other = ghost.writer.map_or(writer.client, |writer| writer.client);
            ghost.break_with(text!("locks-write-lost", node = writer.client, other, value = resource.value));
        }
        ghost.writes += 1;
        ghost.writer = Some(writer);
    }
}

fn fold_releases<K: Deployment>(ghost: &mut Shared<Ghost>, _: &World<Lock<K>>, happened: &[TraceEvent<Lock<K>>]) {
    for (node, note) in notes(happened) {
        if let Note::Unlocked { held, by } = note
            && held != by
        {
            ghost.break_with(text!("locks-released-wrong-key", node, by = by.client, owner = held.client));
        }
    }
}
