//! Systems under load: a load balancer, a cache, a search, a service mesh and an autoscaler. They share their [`users`].
//!
//! Fields and variants only have comments if there's more to say than their names.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod autoscaler;
pub mod cache;
pub mod load_balancer;
pub mod search;
pub mod service_mesh;
pub mod users;

quorum_common::family!(
    "traffic": load_balancer::LoadBalancer,
    cache::Cache,
    search::Search,
    service_mesh::ServiceMesh,
    autoscaler::Autoscaler;
    boards: cache::Cache
);
