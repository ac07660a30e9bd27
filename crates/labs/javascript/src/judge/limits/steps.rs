//! What the tests of limits share. The differences between the contracts are here.

use quorum_kernel::{Contract, NodeId, Status, Text, text};
use quorum_sim::LabeledAction;

use crate::{
    Request,
    client::Stage,
    client_name::ClientName,
    judge::{
        aim::has_outgrown_limits,
        trial::{Outcome, Trial},
    },
    shop::service::Service,
    spec,
};

/// How many clients, requests or attempts the runs have. Each is a little more than a few round numbers.
pub const SIZES: [u32; 4] = [6, 14, 70, 270];
/// The largest size where each event takes longer, the more there is: in a replicated log, and in a shop.
const COSTLY_SIZE_MAX: u32 = 130;
/// A run ends after this many more events than usual. It then counts as passed.
const EVENTS_MAX: u32 = 80_000;
/// People can watch this many events from the start.
const SHORT_EVENTS: u32 = 100;
/// In this time, a client tries one server.
pub const TRY_MS: u64 = 200;
/// In this time, a message arrives.
pub const DELIVERY_MS: u64 = 20;

/// The size of a run, and which of a test's `kinds` of run it is.
pub fn size_and_kind(trial: &Trial, kinds: u64) -> (u32, u64) {
    (SIZES[(trial.seed / kinds) as usize % SIZES.len()], trial.seed % kinds)
}

/// Makes a size smaller if the run would take too long.
pub fn affordable(trial: &Trial, size: u32) -> u32 {
    if has_log(trial) || trial.contract == Contract::Checkout { size.min(COSTLY_SIZE_MAX) } else { size }
}

/// Plays a run. If it fails, `context` adds what the run was about.
pub fn play(trial: &mut Trial, run: impl FnOnce(&mut Trial) -> Outcome, context: impl Fn(Text) -> Text) -> Outcome {
    trial.allow_events(EVENTS_MAX);
    let Err(why) = run(trial) else { return Ok(()) };
    if why.id == "node-too-busy" || has_outgrown_limits(trial.world(), &why) {
        return Ok(());
    }
    Err(match trial.watch_from {
        Some(first) => text!("node-after-long-run", why = context(why), event = first + 1),
        None => context(why),
    })
}

/// The servers that run the learner's code.
pub fn own_servers(trial: &Trial) -> impl ExactSizeIterator<Item = NodeId> + use<> {
    (1..=trial.world().config().own_servers()).map(NodeId::server)
}

/// Whether several servers have to agree on a sequence of requests.
pub fn has_log(trial: &Trial) -> bool {
    own_servers(trial).len() > 1 && matches!(trial.contract, Contract::Register | Contract::Kv | Contract::Lock)
}

/// Lets the client with this number start or continue. Returns the number of the cluster's client that plays it.
pub fn enter(trial: &mut Trial, number: u32) -> Outcome<u8> {
    let name = ClientName::numbered(number);
    trial.watch_from = Some(trial.events()).filter(|events| *events > SHORT_EVENTS);
    let is_paused = trial.world().node(name.node).status != Status::Up;
    if is_paused {
        trial.act(LabeledAction::Resume(name.node))?;
    }
    let is_playing = spec::clients(trial.world()).any(|(node, client)| client.name(node) == name);
    // A client that has paused sends its request again at once.
    if !is_playing || is_paused {
        trial.ask(name.node.number(), &Request::Become { name }.to_string())?;
    }
    Ok(name.node.number())
}

pub fn pause(trial: &mut Trial, client: u8) -> Outcome {
    trial.act(LabeledAction::Pause(NodeId::client(client)))
}

/// Gives a client the run's `nth` request that changes something. In a store, each has its own key.
pub fn write(trial: &mut Trial, client: u8, nth: u32) -> Outcome {
    const ITEMS: [&str; 6] = ["book", "piano", "book", "yacht", "book", "ticket"];
    match trial.contract {
        Contract::Kv => trial.ask(client, &format!("append k{nth} v{nth}")),
        Contract::Checkout => trial.ask(client, &format!("order {}", ITEMS[nth as usize % ITEMS.len()])),
        _ => trial.write(client),
    }
}

/// Gives a client a request that shows what the `nth` write did, and waits for its reply.
pub fn read(trial: &mut Trial, client: u8, nth: u32) -> Outcome {
    match trial.contract {
        Contract::Kv => trial.ask(client, &format!("get k{nth}"))?,
        _ => trial.ask_to_read(client)?,
    }
    finish(trial)
}

/// Those of `count` writes that are worth reading. A table that's full loses its first entries, or its last.
pub fn to_read(trial: &Trial, count: u32) -> Vec<u32> {
    let every = if has_log(trial) { 11 } else { 1 };
    let is_read = |nth: &u32| match trial.contract {
        Contract::Kv => is_near_end(*nth, count) || nth.is_multiple_of(every),
        _ => *nth == 1,
    };
    (1..=count).filter(is_read).collect()
}

/// Whether it's one of the first or last four.
pub fn is_near_end(nth: u32, count: u32) -> bool {
    nth <= 4 || nth + 4 > count
}

/// Waits until every request has its reply, and every order is finished. Paused clients don't count.
pub fn finish(trial: &mut Trial) -> Outcome {
    trial.outlast_backoff(Trial::is_settled)
}

/// The learner's servers crash, and restart once the answers to their last messages are lost.
pub fn restart(trial: &mut Trial) -> Outcome {
    own_servers(trial).try_for_each(|server| trial.crash(server))?;
    trial.sleep(2 * DELIVERY_MS)?;
    own_servers(trial).try_for_each(|server| trial.act(LabeledAction::Restart(server)))
}

/// Makes requests wait, where the contract has a way: c1 pauses with the lock, servers can't reach each other, or one of
/// a shop's services is down.
pub fn block(trial: &mut Trial) -> Outcome {
    if has_log(trial) {
        // The clients find the leader first, so that they all wait at the same server.
        trial.world().members().client_ids().try_for_each(|client| read(trial, client.number(), 0))?;
    }
    match trial.contract {
        Contract::Checkout => return trial.crash(Service::ALL[trial.seed as usize % Service::ALL.len()].id()),
        Contract::Lock => {
            trial.write(1)?;
            trial.outlast_backoff(|trial| trial.stage(1) == Stage::Holding)?;
            pause(trial, 1)?;
        }
        _ => {}
    }
    if own_servers(trial).len() > 1 { trial.servers().try_for_each(|server| trial.cut_off(server)) } else { Ok(()) }
}

/// Repairs the servers and the network. Clients stay paused.
pub fn repair(trial: &mut Trial) -> Outcome {
    trial.restart_all()?;
    trial.heal_all()
}
