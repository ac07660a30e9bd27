//! The program that learners download.

fn main() {
    quorum_web::start_player();
}
