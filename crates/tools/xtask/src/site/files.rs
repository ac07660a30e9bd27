//! The files of a built site, in memory.

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};
use std::{collections::BTreeMap, fs, path::Path};
use zlib_rs::{DeflateConfig, ReturnCode, compress_bound, compress_slice};

/// Each file's content, by its path with slashes.
#[derive(Default)]
pub struct Files(pub BTreeMap<String, Vec<u8>>);

impl Files {
    /// The codes of the site's languages other than English.
    pub fn translations(&self) -> Vec<String> {
        self.0.keys().filter_map(|path| quorum_offline::language_of(path)).map(str::to_owned).collect()
    }

    /// Appends the protocols' text to each language's catalog.
    pub fn complete_translations(&mut self, root: &Path) -> Result<()> {
        for language in self.translations() {
            let catalog = quorum_families::catalog(root, &language)?;
            self.add(format!("locales/{language}.ftl"), catalog);
        }
        Ok(())
    }

    pub fn add(&mut self, path: impl Into<String>, content: impl Into<Vec<u8>>) {
        self.0.insert(path.into(), content.into());
    }

    /// Adds a file or a whole folder under its own name.
    pub fn copy(&mut self, source: &Path) -> Result<()> {
        self.copy_into(&name(source), source).with_context(|| format!("cannot read {}", source.display()))
    }

    /// Adds a file or a whole folder at this path.
    pub fn copy_into(&mut self, path: &str, source: &Path) -> Result<()> {
        if !source.is_dir() {
            self.add(path, fs::read(source)?);
            return Ok(());
        }
        fs::read_dir(source)?.try_for_each(|entry| {
            let file = entry?.path();
            self.copy_into(&format!("{path}/{}", name(&file)), &file)
        })
    }

    /// A short text that changes if any file does.
    pub fn hash(&self) -> String {
        let all =
            self.0.iter().fold(Sha256::new(), |all, (path, content)| all.chain_update(path).chain_update(content));
        all.finalize().iter().take(8).map(|byte| format!("{byte:02x}")).collect()
    }

    pub fn write(&self, dist: &Path) -> Result<()> {
        self.0.iter().try_for_each(|(path, content)| {
            let file = dist.join(path);
            fs::create_dir_all(file.parent().unwrap_or(dist))
                .and_then(|()| fs::write(&file, content))
                .with_context(|| format!("cannot write {}", file.display()))
        })
    }
}

/// The same content and level always give the same bytes. Level 0 only adds the header, and 9 is the best.
pub fn gzip(content: &[u8], level: i32) -> Vec<u8> {
    // Adding 16 to the window's 15 bits asks for gzip's header, which is 12 bytes longer than the bound assumes.
    let config = DeflateConfig { window_bits: 15 + 16, ..DeflateConfig::new(level) };
    let mut buffer = vec![0; compress_bound(content.len()) + 12];
    let (compressed, code) = compress_slice(&mut buffer, content, config);
    assert_eq!(code, ReturnCode::Ok, "the buffer has room for any content");
    compressed.to_vec()
}

/// The name under which a file or folder is published.
pub fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

pub fn read_text(file: &Path) -> Result<String> {
    fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))
}
