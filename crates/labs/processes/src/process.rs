//! One running program: a line goes in, and a line comes out.

use std::{
    collections::VecDeque,
    ffi::OsString,
    io::{self, BufRead, BufReader, Read, Write},
    path::PathBuf,
    process::{Child, ChildStdin, ChildStdout, Command, Stdio},
    sync::{Arc, Mutex, atomic::AtomicBool, mpsc},
    thread::{self, JoinHandle},
    time::{Duration, Instant},
};

use quorum_kernel::text;
use serde_json::Value;

use crate::{Fault, confinement::Confinement};

/// The version of the protocol.
const VERSION: u64 = 1;
/// A command such as `cargo run` builds the program first.
const START_TIME: Duration = Duration::from_secs(110);
/// On a slow machine, Go's standard library alone takes a minute.
const BUILD_TIME: Duration = Duration::from_secs(300);
const CALL_TIME: Duration = Duration::from_secs(10);
/// How long a program gets to clean up after its input has ended. A killed `go run` leaves its build on the disk.
const EXIT_TIME: Duration = Duration::from_secs(1);
const WATCH_EVERY: Duration = Duration::from_millis(250);
const LINE_BYTES_MAX: u64 = 16 << 20;
/// How many of the last lines on stderr are kept.
const ERROR_LINES: usize = 30;

/// How to start a program.
#[derive(Clone, Debug, Default)]
pub struct Launch {
    /// The program and its arguments.
    pub command: Vec<OsString>,
    /// The folder to run in, if it isn't the current one.
    pub(crate) folder: Option<PathBuf>,
    /// The whole environment, if it isn't ours.
    pub(crate) environment: Option<Vec<(&'static str, OsString)>>,
    /// The limits of a student's program that's graded.
    pub(crate) confinement: Option<Confinement>,
    /// When it's stopped, whatever it's doing.
    pub(crate) deadline: Option<Instant>,
    /// Once this is set, the tests make no more calls.
    pub(crate) is_canceled: Arc<AtomicBool>,
}

impl Launch {
    /// Runs a command as the user typed it. It must not be empty.
    pub fn new(command: Vec<OsString>) -> Self {
        Self { command, ..Self::default() }
    }

    /// The command, with its user, folder and environment.
    pub(crate) fn command(&self) -> Command {
        let program = &self.command[0];
        let mut command = self.confinement.as_ref().map_or_else(|| Command::new(program), |it| it.command(program));
        command.args(&self.command[1..]);
        if let Some(folder) = &self.folder {
            command.current_dir(folder);
        }
        if let Some(environment) = &self.environment {
            command.env_clear().envs(environment.iter().cloned());
        }
        command
    }

    /// Returns the program, and the guard that ends it and its children. The guard waits for the end of its input, so
    /// that also works if this process is killed.
    fn spawn(&self) -> io::Result<(Child, Option<Child>)> {
        let mut command = self.command();
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        #[cfg(unix)]
        let guard = {
            use std::os::unix::process::CommandExt;
            let mut guard = Command::new("/bin/sh");
            guard.args(["-c", "read line; kill -s KILL 0"]).process_group(0);
            let guard = guard.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn()?;
            command.process_group(guard.id().cast_signed());
            Some(guard)
        };
        #[cfg(not(unix))]
        let guard = None;
        let child = match &self.confinement {
            Some(confinement) => confinement.spawn(&mut command),
            None => command.spawn(),
        };
        Ok((child?, guard))
    }
}

/// The program ends when this is dropped.
pub struct Process {
    input: Option<ChildStdin>,
    output: BufReader<ChildStdout>,
    /// The last lines on stderr, once that has ended.
    errors: mpsc::Receiver<VecDeque<String>>,
    /// When the awaited line is late.
    deadline: Arc<Mutex<Option<Instant>>>,
    /// The thread that ends the program, at the deadline or when the sender is dropped. It returns whether it was late.
    watchdog: Option<(mpsc::Sender<()>, JoinHandle<bool>)>,
}

impl Process {
    /// Starts a program, and reads its first line.
    pub fn start(launch: &Launch) -> Result<Self, Fault> {
        let mut process = Self::spawn(launch)?;
        let line = process.exchange("", START_TIME).ok_or_else(|| process.did_not_start())?;
        match line.parse::<Value>().ok().and_then(|hello| hello["quorum"].as_u64()) {
            Some(VERSION) => Ok(process),
            Some(version) => Err(text!("node-program-version", version).into()),
            None => Err(printed(&line)),
        }
    }

    /// Runs a compiler to its end. Returns what to tell the student if it hasn't built anything.
    pub fn run(launch: &Launch) -> Fault {
        match Self::spawn(launch) {
            Ok(mut process) => {
                while process.exchange("", BUILD_TIME).is_some() {}
                process.did_not_start()
            }
            Err(fault) => fault,
        }
    }

    fn did_not_start(&mut self) -> Fault {
        self.with_errors(text!("node-program-no-start").into())
    }

    fn spawn(launch: &Launch) -> Result<Self, Fault> {
        let (mut child, guard) = launch.spawn().map_err(|why| {
            text!("node-program-missing", command = *launch.command[0].to_string_lossy(), why = why.to_string())
        })?;
        let pipes = child.stdin.take().zip(child.stdout.take()).zip(child.stderr.take());
        let ((input, output), stderr) = pipes.expect("they're pipes");
        let ((last_lines, errors), (stop, stopped)) = (mpsc::channel(), mpsc::channel());
        thread::spawn(move || last_lines.send(tail(stderr)));
        let deadline = Arc::<Mutex<Option<Instant>>>::default();
        let (watched, end) = (deadline.clone(), launch.deadline);
        let watchdog = thread::spawn(move || {
            let mut is_late = false;
            while !is_late && stopped.recv_timeout(WATCH_EVERY) == Err(mpsc::RecvTimeoutError::Timeout) {
                let deadlines = [*watched.lock().expect("no thread panics"), end];
                is_late = deadlines.into_iter().flatten().any(|deadline| deadline < Instant::now());
            }
            if !is_late {
                wait_for_exit(&mut child);
            }
            let _ended = (guard.map(|mut guard| guard.wait()), child.kill(), child.wait());
            is_late
        });
        let output = BufReader::with_capacity(64 << 10, output);
        Ok(Self { input: Some(input), output, errors, deadline, watchdog: Some((stop, watchdog)) })
    }

    /// Sends a call, and returns the answer.
    pub fn ask(&mut self, call: &str) -> Result<String, Fault> {
        let Some(line) = self.exchange(&[call, "\n"].concat(), CALL_TIME) else {
            let why = if self.stop() { text!("node-mistake-time") } else { text!("node-program-exited") };
            return Err(self.with_errors(Fault::from(why).with_call(call)));
        };
        // The usual answer is only parsed once, by the caller.
        if line.starts_with("{\"memory\":") || line.starts_with("{\"effects\":") {
            return Ok(line);
        }
        let answer: Value = line.parse().unwrap_or_default();
        let fault = match answer["at"].as_str().and_then(|at| at.split(',').next()).filter(|at| !at.is_empty()) {
            _ if answer["memory"].is_object() || answer["error"].is_string() => return Ok(line),
            Some(place) if answer["stuck"] == true => {
                text!("node-program-at", place, problem = text!("node-mistake-time")).shortened().into()
            }
            _ if answer["stuck"] == true => text!("node-mistake-time").into(),
            _ => printed(&line),
        };
        Err(fault.with_call(call))
    }

    /// `None` if the program ends or is late.
    fn exchange(&mut self, text: &str, time: Duration) -> Option<String> {
        *self.deadline.lock().expect("no thread panics") = Some(Instant::now() + time);
        self.input.as_mut()?.write_all(text.as_bytes()).ok()?;
        let line = read_line(&mut self.output, LINE_BYTES_MAX);
        *self.deadline.lock().expect("no thread panics") = None;
        line
    }

    /// Ends the program, and returns whether it was late.
    fn stop(&mut self) -> bool {
        let Some((stop, watchdog)) = self.watchdog.take() else { return false };
        drop((self.input.take(), stop));
        watchdog.join().unwrap_or(false)
    }

    fn with_errors(&mut self, fault: Fault) -> Fault {
        self.errors
            .recv_timeout(Duration::from_secs(2))
            .iter()
            .flatten()
            .fold(fault, |fault, line| fault.with("", line))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.stop();
    }
}

fn wait_for_exit(child: &mut Child) {
    let start = Instant::now();
    while matches!(child.try_wait(), Ok(None)) && start.elapsed() < EXIT_TIME {
        thread::sleep(Duration::from_millis(2));
    }
}

fn printed(line: &str) -> Fault {
    // Without a line break, the answer follows in the same line.
    let line = line.split("{\"").next().filter(|own| !own.is_empty()).unwrap_or(line);
    text!("node-program-printed", line).shortened().into()
}

fn read_line(stream: &mut impl BufRead, bytes_max: u64) -> Option<String> {
    let mut line = Vec::new();
    stream.take(bytes_max).read_until(b'\n', &mut line).ok().filter(|length| *length > 0)?;
    line.truncate(line.trim_ascii_end().len());
    Some(String::from_utf8(line).unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into_owned()))
}

fn tail(stream: impl Read) -> VecDeque<String> {
    let (mut stream, mut lines) = (BufReader::new(stream), VecDeque::new());
    while let Some(line) = read_line(&mut stream, 1_000) {
        lines.push_back(line);
        lines.drain(..lines.len().saturating_sub(ERROR_LINES));
    }
    lines
}
