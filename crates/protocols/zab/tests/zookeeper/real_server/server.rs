//! Starts one real ZooKeeper server.

use std::{
    fs,
    io::{Read, Write},
    net::{SocketAddr, TcpStream},
    path::Path,
    process::Command,
    time::Duration,
};

use quorum_testing::process::Process;

const JAR: &str = "/usr/share/java/zookeeper.jar";

pub fn start() -> Process {
    assert!(Path::new(JAR).exists(), "{JAR} is missing. Install it with: apt-get install zookeeper");
    let is_ready = |address| status(address).is_some_and(|status| status.contains("Mode: standalone"));
    Process::run_until("zookeeper", command, is_ready)
}

fn command(folder: &Path, address: SocketAddr) -> Command {
    let config = format!(
        "dataDir=data\nclientPortAddress={}\nclientPort={}\ntickTime=3000\nmaxClientCnxns=0\nforceSync=no\n\
        admin.enableServer=false\n",
        address.ip(),
        address.port()
    );
    fs::write(folder.join("zoo.cfg"), config).expect("the folder is writable");
    let mut java = Command::new("java");
    java.args(["-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", JAR]);
    java.args(["org.apache.zookeeper.server.ZooKeeperServerMain", "zoo.cfg"]);
    java
}

/// The answer to the command `srvr`.
fn status(address: SocketAddr) -> Option<String> {
    let (mut stream, mut status) = (TcpStream::connect(address).ok()?, String::new());
    stream.set_read_timeout(Some(Duration::from_secs(2))).ok()?;
    stream.write_all(b"srvr").ok()?;
    stream.read_to_string(&mut status).ok()?;
    Some(status)
}
