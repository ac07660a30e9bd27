//! Checks that a program's answers only depend on their calls, and names the cause if they don't.
//!
//! A call that's made again has to get the same answer. Some calls are repeated at once, and later in a new process, in
//! reverse order.

use std::{collections::BTreeMap, hash::BuildHasher};

use quorum_kernel::{Text, text};
use rapidhash::quality::SeedableState;

use crate::{Fault, Files, Launch, process::Process};

/// The first calls are all repeated, and then one in [`SAMPLE_EVERY`].
const FIRST_CALLS: u64 = 500;
const SAMPLE_EVERY: u64 = 100;
/// A new process checks the samples when there are this many.
const SAMPLES_MAX: usize = 500;
/// How many calls are remembered.
const SEEN_MAX: usize = 1 << 21;

/// What gives the clock away in Go, Python and Rust, and what gives randomness away.
const SIGNS: [(&str, &[&str]); 2] = [
    ("node-program-clock", &["time.Now(", "time.Since(", "time()", "time_ns(", "monotonic", "perf_counter", "now()"]),
    ("node-program-random", &["rand.", "rand::", "random.", "random(", "randint(", "uniform(", "secrets.", "uuid4("]),
];

/// A program whose answers are checked.
pub struct Checked {
    launch: Launch,
    files: Files,
    process: Process,
    calls: u64,
    /// The hashes of calls and of their answers.
    seen: BTreeMap<u64, u64>,
    /// The calls and answers that a new process has yet to confirm.
    samples: Vec<(String, String)>,
    /// Whether each call is a sample.
    pub is_thorough: bool,
}

impl Checked {
    pub fn start(launch: &Launch, files: &Files) -> Result<Self, Fault> {
        let (process, launch, files) = (Process::start(launch)?, launch.clone(), files.clone());
        Ok(Self { launch, files, process, calls: 0, seen: BTreeMap::new(), samples: Vec::new(), is_thorough: false })
    }

    pub fn ask(&mut self, call: &str) -> Result<String, Fault> {
        let answer = self.process.ask(call)?;
        if self.seen.len() == SEEN_MAX {
            self.seen.clear();
        }
        let [hash, own] = [call, &answer].map(|line| SeedableState::fixed().hash_one(line));
        if self.seen.insert(hash, own).is_some_and(|earlier| earlier != own) {
            return Err(self.diagnose(call, vec![answer])?);
        }
        self.calls += 1;
        if self.is_thorough || self.calls <= FIRST_CALLS || self.calls.is_multiple_of(SAMPLE_EVERY) {
            let again = self.process.ask(call)?;
            if again != answer {
                return Err(self.diagnose(call, vec![answer, again])?);
            }
            self.samples.push((call.to_owned(), again));
        }
        if self.samples.len() >= SAMPLES_MAX {
            self.confirm()?;
        }
        Ok(answer)
    }

    /// Repeats the samples in a new process.
    pub fn confirm(&mut self) -> Result<(), Fault> {
        let mut fresh = Process::start(&self.launch)?;
        while let Some((call, answer)) = self.samples.pop() {
            let again = fresh.ask(&call)?;
            if again != answer {
                return Err(self.diagnose(&call, vec![answer, again])?);
            }
        }
        Ok(())
    }

    /// A few new processes each get the call many times. Only a global variable makes them all answer the same way.
    fn diagnose(&self, call: &str, mut answers: Vec<String>) -> Result<Fault, Fault> {
        let mut trials = Vec::new();
        for _ in 0..6 {
            let mut fresh = Process::start(&self.launch)?;
            trials.push((0..20).map(|_| fresh.ask(call)).collect::<Result<Vec<_>, _>>()?);
        }
        let is_repeatable = trials.iter().all(|trial| *trial == trials[0]);
        answers.extend(trials.concat());
        let (one, other) = (&answers[0], answers.iter().find(|other| **other != answers[0]));
        let why = match self.sign() {
            // Go's random numbers can be the same in each process, and a clock can be slow, so signs come first.
            Some(why) => why,
            None if other.is_some() && answers.iter().all(|other| words(other) == words(one)) => {
                text!("node-program-order")
            }
            None if is_repeatable => text!("node-program-global"),
            None => text!("node-program-unsteady"),
        };
        let fault = Fault::from(why).with_call(call);
        let Some(other) = other else { return Ok(fault) };
        let same = one.bytes().zip(other.bytes()).take_while(|(one, other)| one == other).count();
        let start = one.floor_char_boundary(same.saturating_sub(60));
        let label = if start > 0 { "answer   …" } else { "answer   " };
        Ok(fault.with(label, &one[start..]).with(label, &other[start..]))
    }

    /// The first line that reads the clock or draws a random number.
    fn sign(&self) -> Option<Text> {
        let mut lines =
            self.files.iter().flat_map(|(path, code)| (1..).zip(code.lines()).map(move |line| (path, line)));
        lines.find_map(|(path, (number, line))| {
            let code = line.split("//").next()?.split('#').next().filter(|code| !code.contains("import "))?;
            let has = |sign: &&str| {
                code.match_indices(sign).any(|(at, _)| !code[..at].ends_with(|c: char| c.is_alphanumeric() || c == '_'))
            };
            let (id, _) = SIGNS.iter().find(|(_, signs)| signs.iter().any(has))?;
            Some(text!("node-program-at", place = format!("{path}:{number}"), problem = Text::new(*id)))
        })
    }
}

fn words(answer: &str) -> Vec<&str> {
    let mut words = Vec::from_iter(answer.split(|c: char| !c.is_alphanumeric()));
    words.sort_unstable();
    words
}
