//! Watches files for changes.

use anyhow::{Context, Result};
use notify::{Event, RecommendedWatcher, RecursiveMode, Watcher};
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

/// Saving a file often takes several steps. Changes belong together until there has been none for this long.
const QUIET: Duration = Duration::from_millis(100);

/// Reports the changes in some folders, for as long as it lives.
pub struct Watch {
    _watcher: RecommendedWatcher,
    changes: Receiver<Vec<PathBuf>>,
}

impl Watch {
    /// Starts watching. Only later changes count.
    pub fn new(folders: &[PathBuf]) -> Result<Self> {
        let (sender, changes) = channel();
        let mut watcher = notify::recommended_watcher(move |event: notify::Result<Event>| {
            // Building reads the files, and that must not start another build.
            if let Some(change) = event.ok().filter(|event| !event.kind.is_access()) {
                let _stopped = sender.send(change.paths);
            }
        })?;
        for folder in folders {
            watcher
                .watch(folder, RecursiveMode::Recursive)
                .with_context(|| format!("cannot watch {}", folder.display()))?;
        }
        Ok(Self { _watcher: watcher, changes })
    }

    /// Waits for the next change, and returns the files that were written, created or deleted.
    pub fn wait(&self) -> BTreeSet<PathBuf> {
        let first = self.changes.recv().expect("the watcher lives as long as this does");
        first.into_iter().chain(std::iter::from_fn(|| self.changes.recv_timeout(QUIET).ok()).flatten()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn new_and_deleted_files_are_changes() {
        let folder = std::env::temp_dir().join(format!("xtask-watch-{}", std::process::id()));
        std::fs::create_dir_all(folder.join("in")).expect("a temporary folder");
        let folder = folder.canonicalize().expect("it was just made");
        let [old, new, read] = ["in/old.rs", "in/new.rs", "in/read.rs"].map(|name| folder.join(name));
        [&old, &read].iter().try_for_each(|file| std::fs::write(file, "")).expect("temporary files");
        let watch = Watch::new(std::slice::from_ref(&folder)).expect("it can be watched");
        std::fs::read(&read).expect("it was just made");
        std::fs::remove_file(&old).expect("it was just made");
        std::fs::write(&new, "").expect("a temporary file");
        let mut changed = BTreeSet::new();
        while !changed.contains(&new) {
            changed.extend(watch.wait());
        }
        std::fs::remove_dir_all(&folder).expect("it was just made");
        assert!(changed.contains(&old), "{changed:?}");
        // macOS also reports what happened shortly before the watch began.
        assert!(!changed.contains(&read) || cfg!(target_os = "macos"), "reading a file isn't a change");
    }
}
