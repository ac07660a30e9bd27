//! A private folder for one student's program. If the grader is root, it also has a user of its own.

use std::{
    env,
    ffi::OsString,
    fs, io,
    path::{Path, PathBuf},
};

use tempfile::TempDir;

use crate::{Launch, confinement::Confinement};

/// The user `nobody`. A container may have no other to spare.
#[cfg(unix)]
const NOBODY: u32 = 65_534;
/// No system gives these numbers to people, so a random one is free.
#[cfg(unix)]
const SPARE_USERS: std::ops::Range<u32> = 2_001_000_000..2_147_000_000;

/// The folder is deleted when this is dropped.
pub struct Workspace {
    home: TempDir,
    user: Option<u32>,
}

impl Workspace {
    pub fn new() -> io::Result<Self> {
        let mut builder = tempfile::Builder::new();
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
        let home = builder.prefix("quorum").tempdir()?;
        let workspace = Self { user: give_away(home.path()), home };
        workspace.create_folder(&workspace.project()).map(|()| workspace)
    }

    pub fn home(&self) -> &Path {
        self.home.path()
    }

    pub fn project(&self) -> PathBuf {
        self.home().join("project")
    }

    pub fn go_cache(&self) -> PathBuf {
        self.home().join("cache")
    }

    /// Adds a file to the project. Only do this before a student's program has run, which could leave links behind.
    pub fn write(&self, path: &str, code: &str) -> io::Result<()> {
        let file = self.project().join(path);
        file.parent().map_or(Ok(()), |folder| self.create_folder(folder))?;
        fs::write(&file, code).and_then(|()| self.hand_over(&file))
    }

    /// Copies a folder into this workspace.
    pub fn copy(&self, from: &Path, to: &Path) -> io::Result<()> {
        self.create_folder(to)?;
        for entry in fs::read_dir(from)? {
            let entry = entry?;
            let copy = to.join(entry.file_name());
            if entry.file_type()?.is_dir() {
                self.copy(&entry.path(), &copy)?;
            } else {
                fs::copy(entry.path(), &copy).and_then(|_| self.hand_over(&copy))?;
            }
        }
        Ok(())
    }

    fn create_folder(&self, folder: &Path) -> io::Result<()> {
        fs::create_dir_all(folder)?;
        folder.ancestors().take_while(|folder| *folder != self.home()).try_for_each(|folder| self.hand_over(folder))
    }

    fn hand_over(&self, _path: &Path) -> io::Result<()> {
        #[cfg(unix)]
        std::os::unix::fs::chown(_path, self.user, None)?;
        Ok(())
    }

    /// A command in the project. It doesn't get the instructor's environment, which can have passwords.
    pub fn launch(&self, command: Vec<OsString>, readable: Vec<PathBuf>) -> Launch {
        let mut environment = vec![
            ("GOPROXY", "off".into()),
            ("CGO_ENABLED", "0".into()),
            ("GOCACHE", self.go_cache().into()),
            // Gradescope's setup compiles Go's standard library once. This makes `go` use it.
            ("GODEBUG", "installgoroot=all".into()),
            // A machine with many cores would exceed the limit on threads.
            ("GOMAXPROCS", "2".into()),
        ];
        environment.extend(["HOME", "TMPDIR", "TEMP"].map(|name| (name, self.home().into())));
        environment.extend(["PATH", "SYSTEMROOT"].into_iter().filter_map(|name| Some((name, env::var_os(name)?))));
        let confinement = Confinement { home: self.home().to_owned(), readable, user: self.user };
        Launch {
            command,
            folder: Some(self.project()),
            environment: Some(environment),
            confinement: Some(confinement),
            ..Launch::default()
        }
    }
}

/// Returns the folder's new owner. Only root can give a folder away.
#[cfg(unix)]
fn give_away(home: &Path) -> Option<u32> {
    let own = SPARE_USERS.start + (quorum_kernel::digest(&home) % SPARE_USERS.len() as u64) as u32;
    [own, NOBODY].into_iter().find(|user| std::os::unix::fs::chown(home, Some(*user), None).is_ok())
}

#[cfg(not(unix))]
fn give_away(_: &Path) -> Option<u32> {
    None
}

#[cfg(unix)]
impl Drop for Workspace {
    /// Ends the processes that have left their group. They're the only ones of this user.
    fn drop(&mut self) {
        use std::os::unix::process::CommandExt;
        if let Some(user) = self.user.filter(|user| SPARE_USERS.contains(user)) {
            let _none_left =
                std::process::Command::new("/bin/sh").args(["-c", "kill -s KILL -- -1"]).uid(user).output();
        }
    }
}
