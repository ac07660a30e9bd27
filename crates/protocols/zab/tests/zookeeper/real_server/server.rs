//! Runs one real server on loopback, in a temporary folder.

use std::{
    env, fs,
    io::{Read, Write},
    net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream},
    path::{Path, PathBuf},
    process::{self, Child, Command},
    thread,
    time::Duration,
};

const JAR: &str = "/usr/share/java/zookeeper.jar";

/// A running server. Dropping it ends the process and removes its folder.
pub struct Process {
    pub address: SocketAddr,
    child: Child,
    folder: PathBuf,
}

impl Process {
    pub fn start() -> Self {
        assert!(Path::new(JAR).exists(), "{JAR} is missing. Install it with: apt-get install zookeeper");
        let address = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).and_then(|it| it.local_addr()).expect("a free port");
        let folder = env::temp_dir().join(format!("quorum-zookeeper-{}", process::id()));
        fs::create_dir(&folder).expect("a new temporary folder");
        let config = format!(
            "dataDir=data\nclientPortAddress={}\nclientPort={}\ntickTime=3000\nmaxClientCnxns=0\nforceSync=no\n\
            admin.enableServer=false\n",
            address.ip(),
            address.port()
        );
        fs::write(folder.join("zoo.cfg"), config).expect("the folder is writable");
        let log = fs::File::create(folder.join("log")).expect("the folder is writable");
        let child = Command::new("java")
            .args(["-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", JAR])
            .args(["org.apache.zookeeper.server.ZooKeeperServerMain", "zoo.cfg"])
            .current_dir(&folder)
            .stdout(log.try_clone().expect("a second handle"))
            .stderr(log)
            .spawn()
            .expect("java starts");
        let mut server = Self { address, child, folder };
        for _ in 0..600 {
            thread::sleep(Duration::from_millis(100));
            if !matches!(server.child.try_wait(), Ok(None)) {
                break;
            }
            if server.status().is_some_and(|status| status.contains("Mode: standalone")) {
                return server;
            }
        }
        panic!("ZooKeeper didn't start:\n{}", fs::read_to_string(server.folder.join("log")).unwrap_or_default());
    }

    /// The answer to the command `srvr`.
    fn status(&self) -> Option<String> {
        let (mut stream, mut status) = (TcpStream::connect(self.address).ok()?, String::new());
        stream.set_read_timeout(Some(Duration::from_secs(2))).ok()?;
        stream.write_all(b"srvr").ok()?;
        stream.read_to_string(&mut status).ok()?;
        Some(status)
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
