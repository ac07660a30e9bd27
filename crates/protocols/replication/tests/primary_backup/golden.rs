//! The scripts in `src/primary_backup/testscripts/`.

use quorum_testing::scripted::golden;

use crate::primary_backup::harness::PrimaryBackupFormat;

#[test]
fn scripts() {
    golden::check::<PrimaryBackupFormat>("primary_backup/testscripts", 6, "clients=2");
}
