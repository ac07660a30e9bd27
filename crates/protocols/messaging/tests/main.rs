//! The standard tests, and each protocol's own. `rabbitmq` and `stripe` have outside judges.

mod audit;
mod checkout;
mod kafka;
mod rabbitmq;
mod stripe;
mod work_queue;

use quorum_testing::audit::{Audit, Planted};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            planted: &[("recovers", Planted::Script("", "crash n3; 2000"))],
            ..Audit::of::<quorum_messaging::kafka::Request>("kafka", 163_962)
        },
        Audit {
            planted: &[("drains", Planted::Script("group=1", "invoke c1 publish poison; invoke c1 publish a; 10000"))],
            ..Audit::of::<quorum_messaging::work_queue::Request>("work-queue", 227_928)
        },
        Audit {
            planted: &[("finishes", Planted::Script("", "crash n3; invoke c1 buy; 10000"))],
            ..Audit::of::<quorum_messaging::checkout::Request>("checkout", 398_233)
        },
    ]
}

quorum_testing::standard_tests!(quorum_messaging, audits: audits, too_deep_for_sweeps: "unfenced-fetches");

quorum_testing::golden_tests! {
    checkout: quorum_messaging::checkout::Checkout, 5, "5 clients=2";
    kafka: quorum_messaging::kafka::Kafka, 7, "4 clients=2";
    work_queue: quorum_messaging::work_queue::WorkQueue, 5, "4 clients=1";
}
