//! The program that has every page.

fn main() {
    quorum_web::programs::full::start();
}
