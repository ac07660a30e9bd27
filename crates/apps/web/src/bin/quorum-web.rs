//! The page's program.

fn main() {
    quorum_web::start();
}
