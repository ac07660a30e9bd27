//! The scripts in the protocols' `testscripts` folders.

use quorum_testing::scripted::golden::check_standard;
use quorum_traffic::{cache::Cache, load_balancer::LoadBalancer, search::Search};

#[test]
fn cache() {
    check_standard::<Cache>("cache", 3, "2 clients=2 load=0 work=0");
}

#[test]
fn load_balancer() {
    check_standard::<LoadBalancer>("load_balancer", 3, "3 clients=1 load=0 lengths=0 retries=0");
}

#[test]
fn search() {
    check_standard::<Search>("search", 4, "4 clients=1 load=0 work=0 slow-percent=0");
}
