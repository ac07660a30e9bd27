//! A scripted cluster: it runs text commands and returns a transcript of their effects.
//!
//! Messages have the same names as in the lab's driver: `n1>n3 RequestVote#2` is the second RequestVote that n1 sent to
//! n3. A name without a number refers to the oldest message of that kind in flight.

use std::{collections::BTreeMap, error::Error, str::FromStr};

use quorum_kernel::{
    Action, ActionKind, Choice, LabProtocol, LossReason, Mode, Monitor, NodeId, Status, Step, Timing, Trace,
    TraceEvent, World,
};

use super::transcript::{fields, lines, name_of, plain};

pub type Result<T> = core::result::Result<T, Box<dyn Error>>;

/// After this many events, a cluster that still sends messages is in a livelock.
pub const SETTLE_EVENTS_MAX: usize = 200_000;

/// The protocol-specific parts of a lab: transcript formatting and extra commands.
pub trait Tested: LabProtocol {
    /// Formats a disk write for the transcript.
    fn written(write: &Self::Write) -> String;
    /// Formats a note for the transcript.
    fn noted(node: NodeId, note: &Self::Note) -> String;
    /// Formats a reply to a client for the transcript.
    fn replied(reply: &Self::Reply) -> String;
    /// Summarizes each server in one line, for the `logs` command and for failure messages.
    fn logs(world: &World<Self>) -> String;
    /// Runs a protocol-specific command. Returns `None` if the protocol has no command with that name.
    fn command(_lab: &mut Harness<Self>, _name: &str, _words: &[&str]) -> Option<Result<String>> {
        None
    }
}

/// A message in flight. `number` counts the messages of its kind on its link.
#[derive(Clone)]
pub struct Flight<M> {
    pub from: NodeId,
    pub to: NodeId,
    pub number: u32,
    pub message: M,
}

pub struct Harness<P: Tested> {
    pub world: World<P>,
    pub monitor: Monitor<P>,
    trace: Trace<P>,
    flights: Vec<Flight<P::Message>>,
    sent: BTreeMap<(NodeId, NodeId, quorum_kernel::Kind), u32>,
    /// The replies that clients received, in order.
    pub replies: Vec<String>,
    /// The ID of the first safety property that was violated.
    pub violated: Option<&'static str>,
}

impl<P: Tested> Harness<P> {
    pub fn new(config: P::Config) -> Self {
        let mut lab = Self {
            world: World::new(config, Timing::Asynchronous),
            monitor: Monitor::default(),
            trace: Trace::default(),
            flights: Vec::new(),
            sent: BTreeMap::new(),
            replies: Vec::new(),
            violated: None,
        };
        lab.world.start(&mut lab.trace);
        lab.process_events();
        lab
    }

    /// Creates a cluster that runs the correct protocol.
    pub fn of(servers: u8, clients: u8) -> Self {
        Self::chosen(&Choice { servers, clients, ..P::default_choice() })
    }

    /// Creates a cluster that runs a buggy variant.
    pub fn of_mutant(servers: u8, clients: u8, mutant: &str) -> Self {
        Self::chosen(&Choice { servers, clients, mutant: Some(mutant.to_owned()), ..P::default_choice() })
    }

    /// Creates the cluster that `choice` describes.
    pub fn chosen(choice: &Choice) -> Self {
        Self::new(P::configure(choice).expect("the test's configuration is valid"))
    }

    /// Runs one command per line and returns the transcript. Panics if a command fails.
    pub fn run(&mut self, script: &str) -> String {
        let mut transcript = String::new();
        for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
            match self.command(line) {
                Ok(output) => transcript += &output,
                Err(error) => panic!("`{line}`: {error}\n{}", self.logs()),
            }
        }
        transcript
    }

    /// Runs one command per line and skips any that fail. This lets a buggy variant and the correct protocol share a
    /// script even after their runs diverge.
    pub fn run_what_can(&mut self, script: &str) {
        for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
            let _ = self.command(line);
        }
    }

    /// Runs one command.
    pub fn command(&mut self, line: &str) -> Result<String> {
        let (name, rest) = line.split_once(' ').unwrap_or((line, ""));
        let words: Vec<&str> = rest.split_whitespace().collect();
        if let Some(outcome) = P::command(self, name, &words) {
            return outcome;
        }
        match (name, words.as_slice()) {
            ("settle", []) => self.settle(),
            ("drop-all", []) => self.drop_all(),
            ("logs", []) => Ok(self.logs()),
            ("state", [node]) => self.state(node.parse()?),
            ("check", []) => Ok(self.verdicts()),
            ("flights", []) => Ok(self.flights_listed()),
            ("isolate" | "join", [node]) => self.set_isolated(node.parse()?, name == "isolate"),
            ("cut" | "heal", [link]) => self.cut(link, name == "cut"),
            ("crash-during", [after, "keep", keep, step @ ..]) => {
                let step = self.step(&step.join(" "))?;
                self.act(&Action::CrashDuring { step, after: after.parse()?, keep: keep.parse()? })
            }
            ("crash-during", [after, step @ ..]) => {
                let step = self.step(&step.join(" "))?;
                self.act(&Action::CrashDuring { step, after: after.parse()?, keep: 0 })
            }
            _ => {
                let action = self.action(name, rest, &words)?;
                self.act(&action)
            }
        }
    }

    fn action(&self, name: &str, rest: &str, words: &[&str]) -> Result<Action<P>> {
        Ok(match (name, words) {
            ("crash", [node]) => Action::Crash { node: node.parse()?, keep: 0 },
            ("crash", [node, "keep", keep]) => Action::Crash { node: node.parse()?, keep: keep.parse()? },
            ("wipe", [node]) => Action::Wipe(node.parse()?),
            ("pause", [node]) => Action::Pause(node.parse()?),
            ("resume", [node]) => Action::Resume(node.parse()?),
            ("drop", [_, _]) => {
                let Flight { from, to, message, .. } = self.find(rest)?;
                Action::Drop { from, to, message }
            }
            ("duplicate", [_, _]) => {
                let Flight { from, to, message, .. } = self.find(rest)?;
                Action::Duplicate { from, to, message }
            }
            _ => Action::Step(self.step(&format!("{name} {rest}"))?),
        })
    }

    /// Parses a step such as `deliver n1>n2 Vote`.
    pub fn step(&self, text: &str) -> Result<Step<P>> {
        let (name, rest) = text.split_once(' ').ok_or("the command needs arguments")?;
        Ok(match (name, rest.trim().split_once(' ')) {
            ("disconnect", None) => {
                let (from, to) = parse_link(rest)?;
                Step::Disconnect { from, to }
            }
            ("deliver", Some(_)) => {
                let Flight { from, to, message, .. } = self.find(rest)?;
                Step::Deliver { from, to, message }
            }
            ("fire", Some((node, timer))) => Step::Fire { node: node.parse()?, timer: parse_word(timer)? },
            ("ask", Some((client, request))) => Step::Invoke { client: client.parse()?, request: parse_word(request)? },
            ("restart", None) => Step::Restart(rest.parse()?),
            _ => return Err(format!("no such command: {text}").into()),
        })
    }

    /// Finds the message in flight with this label.
    fn find(&self, label: &str) -> Result<Flight<P::Message>> {
        let (link, kind) = label.trim().split_once(' ').ok_or("expected `n1>n2 Vote`")?;
        let (from, to) = parse_link(link)?;
        let (kind, number) = match kind.split_once('#') {
            Some((kind, number)) => (kind, Some(number.parse::<u32>()?)),
            None => (kind, None),
        };
        let named = |flight: &&Flight<P::Message>| {
            (flight.from, flight.to) == (from, to)
                && P::kind_name(P::kind(&flight.message)) == kind
                && number.is_none_or(|number| number == flight.number)
        };
        Ok(self.flights.iter().find(named).ok_or_else(|| format!("{label} is not in flight"))?.clone())
    }

    /// Applies an action and returns its transcript.
    pub fn act(&mut self, action: &Action<P>) -> Result<String> {
        self.world.apply(action, &mut self.trace)?;
        Ok(self.process_events().join(""))
    }

    /// Passes the new events to the monitor and returns one transcript line per event.
    fn process_events(&mut self) -> Vec<String> {
        self.monitor.observe(&self.world, &self.trace.happened);
        if let (None, Some((property, _))) = (self.violated, self.monitor.violation(&self.world)) {
            self.violated = Some(property.id);
        }
        let happened = core::mem::take(&mut self.trace.happened);
        happened.iter().map(|event| self.record_event(event)).collect()
    }

    /// Delivers messages, oldest first, until none are in flight. Drops a message if its link is cut or its receiver is
    /// down. The transcript only shows notes, replies, lost messages and disconnects.
    fn settle(&mut self) -> Result<String> {
        let mut output = String::new();
        for _ in 0..SETTLE_EVENTS_MAX {
            // A node has to notice a closed connection before it can receive any later messages.
            if let Some(closed) = self.world.enabled_of(|kind| kind == ActionKind::Disconnect).first() {
                output += &self.act(closed)?;
                continue;
            }
            let Some(Flight { from, to, message, .. }) = self.flights.first().cloned() else { return Ok(output) };
            let lost = self.world.is_cut(from, to) || self.world.node(to).status == Status::Down;
            let action = match lost {
                true => Action::Drop { from, to, message },
                false => Action::Step(Step::Deliver { from, to, message }),
            };
            self.world.apply(&action, &mut self.trace)?;
            let is_shown = |event: &TraceEvent<P>| {
                matches!(event, TraceEvent::Noted { .. } | TraceEvent::Replied { .. } | TraceEvent::Lost { .. })
            };
            let shown: Vec<bool> = self.trace.happened.iter().map(is_shown).collect();
            output
                .extend(self.process_events().into_iter().zip(shown).filter(|(_, shown)| *shown).map(|(line, _)| line));
        }
        Err("the cluster never stops sending messages".into())
    }

    /// Drops every message in flight.
    fn drop_all(&mut self) -> Result<String> {
        let mut output = String::new();
        while let Some(Flight { from, to, message, .. }) = self.flights.first().cloned() {
            output += &self.act(&Action::Drop { from, to, message })?;
        }
        Ok(output)
    }

    fn set_isolated(&mut self, node: NodeId, cut: bool) -> Result<String> {
        let others: Vec<_> = self.world.members().iter().filter(|other| *other != node).collect();
        let mut output = String::new();
        for other in others {
            output +=
                &self.command(&format!("{} {node}|{other}", if cut { "cut" } else { "heal" })).unwrap_or_default();
        }
        Ok(output)
    }

    /// Cuts or heals a link: `n1|n2` both ways, `n1>n2` one way.
    fn cut(&mut self, link: &str, cut: bool) -> Result<String> {
        let act = |from, to| if cut { Action::Cut { from, to } } else { Action::Heal { from, to } };
        if let Some((a, b)) = link.split_once('|') {
            let (a, b) = (a.parse()?, b.parse()?);
            return Ok(self.act(&act(a, b))? + &self.act(&act(b, a))?);
        }
        let (from, to) = parse_link(link)?;
        self.act(&act(from, to))
    }

    // Queries for tests.

    /// The messages of one kind that are in flight on a link.
    pub fn in_flight(&self, link: &str, kind: &str) -> Vec<P::Message> {
        let (from, to) = parse_link(link).expect("the link is valid");
        let flights = self.flights.iter().filter(|flight| (flight.from, flight.to) == (from, to));
        let of_kind = flights.filter(|flight| P::kind_name(P::kind(&flight.message)) == kind);
        of_kind.map(|flight| flight.message.clone()).collect()
    }

    /// The names of all messages in flight, one per line, oldest first.
    pub fn flights_listed(&self) -> String {
        self.flights.iter().map(|flight| format!("{}\n", name_of::<P>(flight))).collect()
    }

    /// How many messages are in flight.
    pub fn count_in_flight(&self) -> usize {
        self.flights.len()
    }

    // Transcript output.

    /// Summarizes each server in one line.
    pub fn logs(&self) -> String {
        P::logs(&self.world)
    }

    fn state(&self, id: NodeId) -> Result<String> {
        let node = self.world.node(id);
        let mut output = String::new();
        if let Some(state) = node.state {
            output += &lines(&P::memory(self.world.config(), id, state), "memory ");
        }
        output += &lines(&P::durable(self.world.config(), id, node.disk), "disk ");
        Ok(output)
    }

    fn verdicts(&self) -> String {
        let always = self.monitor.verdicts(&self.world).into_iter();
        always
            .filter(|(property, _)| property.mode == Mode::Always)
            .map(|(property, verdict)| {
                let holds = if verdict.holds { "holds" } else { "BROKEN" };
                format!("{} {holds} {}\n", property.id, plain(&verdict.detail))
            })
            .collect()
    }

    /// Formats an event as a transcript line, and updates the list of messages in flight.
    fn record_event(&mut self, event: &TraceEvent<P>) -> String {
        let mut line = match event {
            TraceEvent::Booted(node) => format!("{node} boots"),
            TraceEvent::Delivered { from, to, message } => {
                format!("{} arrives", self.remove_flight(*from, *to, message))
            }
            TraceEvent::Fired { node, timer } => format!("{node} {timer} timer fires"),
            TraceEvent::Invoked { client, request } => format!("{client} is asked: {request}"),
            TraceEvent::Sent { from, to, message } => {
                let number = self.sent.entry((*from, *to, P::kind(message))).or_default();
                *number += 1;
                let flight = Flight { from: *from, to: *to, number: *number, message: message.clone() };
                let line = format!("  sends {}{}", name_of::<P>(&flight), fields(&P::fields(message)));
                self.flights.push(flight);
                line
            }
            TraceEvent::Lost { from, to, message, why } => {
                let why = match why {
                    LossReason::Dropped => "dropped",
                    LossReason::Cut => "cut",
                    LossReason::Down => "its receiver is down",
                    LossReason::Closed => "closed",
                };
                format!("{} is lost: {why}", self.remove_flight(*from, *to, message))
            }
            TraceEvent::Duplicated { from, to, message } => {
                let same =
                    |flight: &&Flight<P::Message>| (flight.from, flight.to, &flight.message) == (*from, *to, message);
                let copy = self.flights.iter().find(same).expect("the original message is in flight").clone();
                let line = format!("{} is duplicated", name_of::<P>(&copy));
                self.flights.push(copy);
                line
            }
            TraceEvent::Wrote { write, forced, .. } => {
                format!("  {} {}", if *forced { "forces" } else { "writes" }, P::written(write))
            }
            TraceEvent::Armed { timer, after, .. } => format!("  arms {timer} {}..{}", after.start(), after.end()),
            TraceEvent::Disarmed { timer, .. } => format!("  disarms {timer}"),
            TraceEvent::Replied { client, reply } => {
                let reply = P::replied(reply);
                self.replies.push(reply.clone());
                format!("{client} is answered: {reply}")
            }
            TraceEvent::Noted { node, note } => P::noted(*node, note),
            TraceEvent::Crashed { node, wiped, .. } => {
                format!("{node} crashes{}", if *wiped { " and loses its disk" } else { "" })
            }
            TraceEvent::Paused(node) => format!("{node} pauses"),
            TraceEvent::Resumed(node) => format!("{node} goes on"),
            TraceEvent::Cut { from, to } => format!("{from}>{to} is cut"),
            TraceEvent::Healed { from, to } => format!("{from}>{to} is healed"),
            TraceEvent::Disconnected { node, peer } => format!("{node} learns that its connection with {peer} is lost"),
            TraceEvent::Closed { from, to } => format!("  the connection {from}>{to} closes"),
        };
        line.push('\n');
        line
    }

    fn remove_flight(&mut self, from: NodeId, to: NodeId, message: &P::Message) -> String {
        let same = |flight: &Flight<P::Message>| (flight.from, flight.to, &flight.message) == (from, to, message);
        let index = self.flights.iter().position(same).expect("a delivered or lost message was in flight");
        name_of::<P>(&self.flights.remove(index))
    }
}

fn parse_link(link: &str) -> Result<(NodeId, NodeId)> {
    let (from, to) = link.split_once('>').ok_or("expected `n1>n2`")?;
    Ok((from.parse()?, to.parse()?))
}

fn parse_word<T: FromStr>(text: &str) -> Result<T> {
    text.parse().map_err(|_| format!("unknown timer or request: {text}").into())
}
