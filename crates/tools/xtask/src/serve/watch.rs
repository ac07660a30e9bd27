//! Watches files for changes.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::thread;
use std::time::{Duration, SystemTime};

/// How often the files are checked. There are a few hundred of them.
const INTERVAL: Duration = Duration::from_millis(400);

/// The files in some folders, with the times when they were last changed.
pub struct Watch {
    folders: Vec<PathBuf>,
    seen: BTreeMap<PathBuf, SystemTime>,
}

impl Watch {
    /// Starts watching. Only later changes count.
    pub fn new(folders: Vec<PathBuf>) -> Self {
        let seen = times(&folders);
        Self { folders, seen }
    }

    /// Returns the files that were written, created or deleted since the last call. If files are changing right now,
    /// waits until that stops.
    pub fn look(&mut self) -> Vec<PathBuf> {
        let mut now = times(&self.folders);
        while now != self.seen {
            thread::sleep(INTERVAL);
            let later = times(&self.folders);
            if later == now {
                break;
            }
            now = later;
        }
        let files = self.seen.keys().chain(now.keys()).filter(|file| self.seen.get(*file) != now.get(*file));
        let changed = BTreeSet::from_iter(files.cloned());
        self.seen = now;
        changed.into_iter().collect()
    }

    /// Waits for the next change, and returns the changed files.
    pub fn wait(&mut self) -> Vec<PathBuf> {
        loop {
            let changed = self.look();
            if !changed.is_empty() {
                return changed;
            }
            thread::sleep(INTERVAL);
        }
    }
}

fn times(folders: &[PathBuf]) -> BTreeMap<PathBuf, SystemTime> {
    let mut found = BTreeMap::new();
    let mut pending = folders.to_vec();
    while let Some(folder) = pending.pop() {
        // Folders that can't be read were deleted, or belong to someone else.
        for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
            let Ok(metadata) = entry.metadata() else { continue };
            if metadata.is_dir() {
                pending.push(entry.path());
            } else if let Ok(time) = metadata.modified() {
                found.insert(entry.path(), time);
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn written_new_and_deleted_files_are_changes() {
        let folder = std::env::temp_dir().join(format!("xtask-watch-{}", std::process::id()));
        std::fs::create_dir_all(folder.join("in")).expect("a temporary folder");
        let [old, new] = ["in/old.rs", "in/new.rs"].map(|name| folder.join(name));
        std::fs::write(&old, "").expect("a temporary file");
        let mut watch = Watch::new(vec![folder.clone()]);
        let still = watch.look();
        std::fs::remove_file(&old).expect("it was just made");
        std::fs::write(&new, "").expect("a temporary file");
        let changed = watch.wait();
        std::fs::remove_dir_all(&folder).expect("it was just made");
        assert_eq!(still, Vec::<PathBuf>::new());
        assert_eq!(changed, [new, old]);
    }
}
