//! Compares ours with Debian's nginx, memcached and SQLite. `cargo xtask test --release` gets them, and names the first two in
//! `NGINX` and `MEMCACHED`.

mod memcached;
mod nginx;
mod sqlite;
