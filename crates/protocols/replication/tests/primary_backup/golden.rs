//! The scripts in `src/primary_backup/testscripts/`.

use crate::{primary_backup::harness::cluster, scripted::golden};

#[test]
fn scripts() {
    golden::check("primary_backup/testscripts", 6, cluster);
}
