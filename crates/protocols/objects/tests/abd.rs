//! The register's cost and availability. A message takes 1 ms.

use quorum_objects::abd::Abd;

type Cluster = quorum_testing::timed::Cluster<Abd>;

#[test]
fn each_request_takes_two_round_trips_even_if_a_minority_is_down() {
    for (faults, messages) in [("0", 20), ("crash n1; crash n2", 16)] {
        let mut cluster = Cluster::with("5");
        assert_eq!(cluster.play(faults).play("invoke c1 put x 1").until(r#"{"answered": {"client": "c1"}}"#), 4);
        assert_eq!(cluster.play("invoke c1 get x").until(r#"{"read": {"client": "c1", "value": "1"}}"#), 4);
        assert_eq!(cluster.sent().count(), 2 * messages);
    }
}
