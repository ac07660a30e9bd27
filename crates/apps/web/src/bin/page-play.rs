//! The program for a first visit to the start page and the games.

fn main() {
    quorum_web::programs::play::start();
}
