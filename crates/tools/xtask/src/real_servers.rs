//! Debian's etcd, ZooKeeper, nginx, memcached, RabbitMQ, Redis and SQLite, which ignored tests start and compare with ours.

use crate::install::{apt_install, can_apt, installing};
use crate::project::Project;
use crate::shell;
use anyhow::{Result, ensure};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const ZOOKEEPER: &str = "/usr/share/java/zookeeper.jar";
/// ZooKeeper, SQLite, and the libraries that the unpacked servers need.
const INSTALLED: [&str; 9] = [
    "zookeeper",
    "sqlite3",
    "libatomic1",
    "libjemalloc2",
    "liblzf1",
    "libevent-dev",
    "libsasl2-2",
    "libpcre2-8-0",
    "erlang-nox",
];
/// These are only unpacked. Installing a server would start a service, and the last one would bring hundreds of others.
const UNPACKED: [&str; 7] =
    ["etcd-server", "nginx", "memcached", "rabbitmq-server", "redis-server", "redis-tools", "golang-etcd-server-dev"];
const ETCD_SOURCE: &str = "usr/share/gocode/src/go.etcd.io/etcd";
/// The variables that tell the tests where the unpacked files are.
const FILES: [(&str, &str); 6] = [
    ("ETCD", "usr/bin/etcd"),
    ("ETCD_SOURCE", ETCD_SOURCE),
    ("NGINX", "usr/sbin/nginx"),
    ("MEMCACHED", "usr/bin/memcached"),
    ("REDIS_SERVER", "usr/bin/redis-server"),
    ("RABBITMQ", "usr/lib/rabbitmq/lib"),
];

fn folder(project: &Project) -> PathBuf {
    project.tools().join("servers")
}

/// Gets the packages, unless they're there.
pub fn install(project: &Project) -> Result<()> {
    let folder = folder(project);
    if Path::new(ZOOKEEPER).exists()
        && shell::find(&["sqlite3"]).is_some()
        && FILES.iter().all(|(_, file)| folder.join(file).exists())
    {
        return Ok(());
    }
    ensure!(can_apt(), "this check gets real servers from Debian. Run it there as root, for example in a container");
    installing(
        "etcd, ZooKeeper, nginx, memcached, RabbitMQ, Redis and SQLite",
        "of this system",
        "the release checks compare ours with them",
        "a minute",
        || {
            apt_install(project, &INSTALLED)?;
            fs::create_dir_all(&folder)?;
            for package in UNPACKED {
                shell::run(project.command("apt-get").current_dir(&folder).args(["download", package]))?;
                for file in fs::read_dir(&folder)?.flatten().map(|entry| entry.path()) {
                    if file.extension().is_some_and(|extension| extension == "deb") {
                        shell::run(project.command("dpkg-deb").arg("--extract").args([&file, &folder]))?;
                        fs::remove_file(file)?;
                    }
                }
            }
            Ok(())
        },
    )
}

/// Tells the tests where the unpacked files are.
pub fn configure<'a>(command: &'a mut Command, project: &Project) -> &'a mut Command {
    let folder = folder(project);
    command.envs(FILES.map(|(variable, file)| (variable, folder.join(file))))
}
