//! The program for a first visit to a guided lesson, a problem set or a lab.

fn main() {
    quorum_web::programs::guided::start();
}
