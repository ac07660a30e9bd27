//! The same page with the editor, grading, printing and histories.

fn main() {
    quorum_web::start_with_tools();
}
