//! A real etcd server in a temporary folder, and a client for its JSON gateway.

use std::{
    env,
    io::{BufRead, BufReader, ErrorKind, Write},
    iter,
    net::TcpStream,
    process::Command,
    thread,
    time::{Duration, Instant},
};

use quorum_testing::process::{Process, free_address};
use serde_json::{Value, json};

const PATIENCE: Duration = Duration::from_secs(60);
const BASE64: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/// A cluster of one server on loopback. Dropping it stops the server and deletes its folder.
pub struct Server(Process);

impl Server {
    /// Runs the program that `ETCD` names, or else the one on the path.
    pub fn start() -> Self {
        let server = Self(Process::run("etcd", |_, address| {
            let peer = iter::repeat_with(free_address).find(|peer| *peer != address).expect("a second free port");
            let mut etcd = Command::new(env::var_os("ETCD").unwrap_or_else(|| "etcd".into()));
            etcd.env_clear()
                .envs(env::var_os("PATH").map(|path| ("PATH", path)))
                .args(["--name=test", "--unsafe-no-fsync", "--data-dir=data"])
                .args(["listen-client", "advertise-client"].map(|flag| format!("--{flag}-urls=http://{address}")))
                .args(["listen-peer", "initial-advertise-peer"].map(|flag| format!("--{flag}-urls=http://{peer}")))
                .arg(format!("--initial-cluster=test=http://{peer}"));
            etcd
        }));
        assert_eq!(server.revision(), 1, "an empty store has revision 1");
        server
    }

    /// Sends a request without waiting for its answer. With HTTP/1.0, the answer isn't split into chunks.
    pub fn open(&self, path: &str, body: &Value) -> Response {
        let (mut stream, body) = (self.0.connect(), body.to_string());
        stream.set_read_timeout(Some(PATIENCE)).expect("the timeout isn't zero");
        let request = format!("POST /v3/{path} HTTP/1.0\r\nContent-Length: {}\r\n\r\n{body}", body.len());
        stream.write_all(request.as_bytes()).expect("etcd reads the request");
        Response(BufReader::new(stream))
    }

    pub fn post(&self, path: &str, body: &Value) -> Value {
        self.open(path, body).next()
    }

    pub fn revision(&self) -> u64 {
        number(&self.post("kv/range", &json!({ "key": encode("any") }))["header"]["revision"])
    }

    /// Grants a lease that outlasts the test, and returns its ID.
    pub fn grant(&self) -> Value {
        self.post("lease/grant", &json!({ "TTL": 3_600 }))["ID"].clone()
    }
}

/// An answer that has one JSON object per line.
pub struct Response(BufReader<TcpStream>);

impl Response {
    /// Waits for the next object.
    pub fn next(&mut self) -> Value {
        let mut lines = (&mut self.0).lines().map(|line| line.expect("etcd answers in time"));
        let line = lines.find(|line| line.starts_with('{')).expect("etcd answers with JSON");
        serde_json::from_str(&line).expect("the JSON is valid")
    }

    /// Whether nothing has arrived so far.
    pub fn is_silent(&self) -> bool {
        let stream = self.0.get_ref();
        stream.set_nonblocking(true).expect("it's open");
        let is_silent = stream.peek(&mut [0]).is_err_and(|error| error.kind() == ErrorKind::WouldBlock);
        stream.set_nonblocking(false).expect("it's open");
        is_silent
    }
}

pub fn wait_until(what: &str, mut is_true: impl FnMut() -> bool) {
    let start = Instant::now();
    while !is_true() {
        assert!(start.elapsed() < PATIENCE, "waited too long until {what}");
        thread::sleep(Duration::from_millis(5));
    }
}

/// The gateway writes numbers as strings, and leaves out zeros.
pub fn number(value: &Value) -> u64 {
    value.as_str().map_or(0, |text| text.parse().expect("it's a number"))
}

/// It also leaves out empty lists.
pub fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Keys and values are in Base64.
pub fn encode(text: &str) -> String {
    let letters = text.as_bytes().chunks(3).flat_map(|bytes| {
        let bits = (0..3).fold(0, |bits, at| bits << 8 | usize::from(*bytes.get(at).unwrap_or(&0)));
        (0..4).map(move |at| if at <= bytes.len() { BASE64[bits >> (18 - 6 * at) & 63] } else { b'=' })
    });
    letters.map(char::from).collect()
}
