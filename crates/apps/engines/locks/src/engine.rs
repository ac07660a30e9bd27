//! The program that shows this family's runs in the page.

fn main() {
    quorum_timed_worker::serve::<quorum_locks::Family>();
}
