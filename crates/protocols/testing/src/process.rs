//! Real servers, which tests start on loopback to compare ours with them.

use std::{
    env, fs,
    net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream},
    path::{Path, PathBuf},
    process::{self, Child, Command},
    sync::Mutex,
    thread,
    time::{Duration, Instant},
};

/// The file in a server's folder that gets everything it prints.
const OUTPUT: &str = "output.txt";
/// A running server that isn't ready after this time is stuck, even on a busy machine.
const START_MAX: Duration = Duration::from_secs(600);

/// A port on loopback that nothing listens on.
pub fn free_address() -> SocketAddr {
    TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).and_then(|it| it.local_addr()).expect("a free port")
}

/// A running server. Dropping it ends the process and removes its folder.
pub struct Process {
    address: SocketAddr,
    child: Child,
    folder: PathBuf,
}

impl Process {
    /// Starts the program that the variable with this name in capitals points to, or else the one on the path.
    /// `arguments` gets a new temporary folder and a free address.
    pub fn start(name: &str, arguments: impl FnOnce(&Path, SocketAddr) -> Vec<String>) -> Self {
        Self::run(name, |folder, address| {
            let variable = name.to_uppercase().replace('-', "_");
            let mut command = Command::new(env::var(&variable).unwrap_or_else(|_| name.to_owned()));
            // nginx has its own use for its variable.
            command.env_remove(variable).args(arguments(folder, address));
            command
        })
    }

    /// Runs a command in a new temporary folder, and waits until it listens on a free address.
    pub fn run(name: &str, command: impl FnOnce(&Path, SocketAddr) -> Command) -> Self {
        Self::run_until(name, command, |address| TcpStream::connect(address).is_ok())
    }

    /// Like [`Self::run`], for a server that listens before it's ready.
    ///
    /// # Panics
    /// If the server stops or never gets ready. The message has its output.
    pub fn run_until(
        name: &str,
        command: impl FnOnce(&Path, SocketAddr) -> Command,
        is_ready: impl Fn(SocketAddr) -> bool,
    ) -> Self {
        // One server starts at a time, so that two can't pick the same free port.
        static STARTING: Mutex<()> = Mutex::new(());
        let _turn = STARTING.lock();
        let address = free_address();
        let folder = env::temp_dir().join(format!("quorum-{name}-{}-{}", process::id(), address.port()));
        fs::create_dir(&folder).expect("a new temporary folder");
        let output = fs::File::create(folder.join(OUTPUT)).expect("the folder is writable");
        let errors = output.try_clone().expect("a second handle");
        let child = command(&folder, address).current_dir(&folder).stdout(output).stderr(errors).spawn();
        let child = child.unwrap_or_else(|why| {
            let _ = fs::remove_dir_all(&folder);
            panic!("{name} can't be started: {why}. `cargo xtask test --only 'real servers'` installs it")
        });
        let (mut server, start) = (Self { address, child, folder }, Instant::now());
        while !is_ready(address) {
            let is_running = matches!(server.child.try_wait(), Ok(None));
            if !is_running || start.elapsed() > START_MAX {
                let output = fs::read_to_string(server.folder.join(OUTPUT)).unwrap_or_default();
                panic!("{name} {}:\n{output}", if is_running { "isn't ready" } else { "has stopped" });
            }
            thread::sleep(Duration::from_millis(20));
        }
        server
    }

    pub fn address(&self) -> SocketAddr {
        self.address
    }

    pub fn connect(&self) -> TcpStream {
        let stream = TcpStream::connect(self.address).expect("it's listening");
        stream.set_read_timeout(Some(Duration::from_secs(10))).expect("a timeout above zero");
        stream
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // Errors don't matter here, and a second panic would hide the first one.
        let _ = self.child.kill();
        let _ = self.child.wait();
        let _ = fs::remove_dir_all(&self.folder);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn this_program(arguments: &[&str]) -> Command {
        let mut command = Command::new(env::current_exe().expect("a test is a program"));
        command.args(arguments);
        command
    }

    #[test]
    fn a_server_listens_until_it_is_dropped() {
        // The server is this test, in a second process.
        if let Ok(address) = env::var("QUORUM_LISTEN") {
            return TcpListener::bind(address).expect("a free port").incoming().for_each(drop);
        }
        let server = Process::run("listener", |_, address| {
            let mut command = this_program(&["a_server_listens_until_it_is_dropped"]);
            command.env("QUORUM_LISTEN", address.to_string());
            command
        });
        let (address, folder) = (server.address(), server.folder.clone());
        server.connect();
        drop(server);
        assert!(TcpStream::connect(address).is_err() && !folder.exists());
    }

    #[test]
    #[should_panic(expected = "no-such-option")]
    fn a_server_that_stops_is_reported_with_its_output() {
        Process::run_until("broken", |_, _| this_program(&["--no-such-option"]), |_| false);
    }
}
