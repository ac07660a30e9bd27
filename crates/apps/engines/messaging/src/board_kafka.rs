//! The program that plays Kafka's games on the board.

fn main() {
    quorum_timed_worker::board::serve::<quorum_messaging::kafka::Kafka>();
}
