//! It's the same site, however you start it: built, with `cargo xtask serve`, or with `trunk serve`.

use std::{
    io::{self, BufRead, BufReader},
    net::TcpListener,
    path::Path,
    process::{Child, Command},
    thread,
};

use quorum_e2e::{LAPTOP, Page, visit};
use serde_json::Value;

use crate::{first_visit::make_a_move, labs::wait_for_code, languages::choose};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// A program that serves the site. It's stopped when it's dropped.
pub struct Server {
    process: Child,
    /// The start page's URL, with a slash or a token at the end.
    pub address: String,
}

impl Server {
    /// Runs `quorum serve` with the built site, in a folder.
    pub fn built(folder: &Path, arguments: &[&str]) -> Self {
        let site = std::env::var("QUORUM_SITE").expect("a built site");
        let mut command = Command::new(Path::new(env!("CARGO_TARGET_TMPDIR")).join("../debug/quorum"));
        command.current_dir(folder).args(["serve", "--port", "0", "--site", &site]).args(arguments);
        Self::start(command, "Quorum Lab is at")
    }

    fn xtask(port: &str) -> Self {
        let mut command = Command::new(env!("CARGO"));
        command.current_dir(ROOT).args(["xtask", "serve", "--port", port]);
        Self::start(command, "Quorum Lab is at")
    }

    fn trunk() -> Self {
        let free = TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr()).expect("a free port");
        let mut command = Command::new("trunk");
        command.current_dir(ROOT).args(["serve", "--address", "127.0.0.1", "--port", &free.port().to_string()]);
        // Trunk rejects `NO_COLOR=1`, which many terminals set.
        command.env("TRUNK_SKIP_VERSION_CHECK", "true").env_remove("NO_COLOR");
        command.arg("--dist").arg(Path::new(env!("CARGO_TARGET_TMPDIR")).join("trunk"));
        Self::start(command, "http://127.0.0.1:")
    }

    /// Waits until the command prints a line with `ready` and its address.
    fn start(mut command: Command, ready: &str) -> Self {
        let (output, writer) = io::pipe().expect("a pipe");
        command.stdout(writer.try_clone().expect("a pipe")).stderr(writer);
        let mut server = Self { process: command.spawn().expect("it starts"), address: String::new() };
        // Otherwise, the pipe would stay open after the program has ended.
        drop(command);
        let mut lines = BufReader::new(output).lines().map_while(Result::ok).inspect(|line| println!("{line}"));
        let line = lines.find(|line| line.contains(ready) || line.starts_with("error: ") || line.contains("ERROR"));
        let address = line.iter().flat_map(|line| line.split(' ')).find(|word| word.starts_with("http://"));
        let address = address.expect("it prints its address");
        server.address =
            if address.contains('?') { address.to_owned() } else { format!("{}/", address.trim_end_matches('/')) };
        thread::spawn(move || lines.for_each(drop));
        server
    }

    fn port(&self) -> &str {
        self.address.trim_end_matches('/').rsplit(':').next().unwrap_or_default()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ended = (self.process.kill(), self.process.wait());
    }
}

/// A file that the server lacks would be an error in the console, which fails the test.
fn open_every_kind_of_page(page: &Page, server: &Server) {
    let go = |path: &str| page.go_to(&format!("{}{path}", server.address));
    page.part("a lesson and its code", || {
        go("lessons/what-can-go-wrong/");
        make_a_move(page);
        go("lessons/what-can-go-wrong/?edition=2");
        page.open_drawer("rules");
        page.click(".rules [data-action=code]");
        page.read(".source", "fx.");
    });
    page.part("a chapter", || {
        go("chapters/raft/");
        page.click("[data-step='1']");
        page.read("figure li[aria-current]", "n1 becomes leader of term 1");
    });
    page.part("the guide", || {
        go("");
        page.click("a.more[href$='/guide/']");
        page.see("main.guide h2");
    });
    page.part("the glossary", || {
        go("glossary/#quorum");
        page.see(".chosen[data-entry=quorum]");
    });
    page.part("a lab", || {
        go("lessons/lab-lock/");
        wait_for_code(page, "TODO");
        page.click("[data-action=run-tests]");
        page.read("[data-test=several-clients][data-status=failed]", "both hold the lock");
    });
    page.part("Chinese", || {
        go("");
        choose(page, "zh");
        page.read("[data-card=invent-raft]", "发明");
        page.click(".places a[href$='chapters-zh/']");
        page.read("main", "Raft");
    });
    page.part("the files that no page loads", || {
        let files = ["manifest.json", "icon.png", "previews/home.png", "lessons/lesson.schema.json", "lessons/LICENSE"];
        let missing = "Promise.all(arg.map(file => fetch(`/${file}`))).then(all => all.filter(got => !got.ok).length)";
        assert_eq!(page.value(missing, files.as_slice()), 0);
    });
}

#[test]
fn the_built_site_has_every_kind_of_page() {
    let server = Server::built(Path::new(ROOT), &[]);
    visit("served-built", LAPTOP.still(), |page| open_every_kind_of_page(page, &server));
}

#[test]
#[ignore = "it compiles every program"]
fn xtask_serves_the_same_site_even_after_a_built_one_had_its_address() {
    let built = Server::built(Path::new(ROOT), &[]);
    // It has to outlive the page, which keeps asking it for changes.
    let mut server = None;
    visit("served-xtask", LAPTOP.still(), |page| {
        page.go_to(&built.address);
        page.until("the service worker", "navigator.serviceWorker.controller != null", Value::Null);
        page.go_to("about:blank");
        let port = built.port().to_owned();
        drop(built);
        let server = server.insert(Server::xtask(&port));
        page.go_to(&server.address);
        page.until(
            "no service worker",
            "quorumSite.release === '' && !navigator.serviceWorker.controller",
            Value::Null,
        );
        open_every_kind_of_page(page, server);

        // This stands in for an edit to the English text, which must show without a compiler.
        page.value("localStorage.clear()", Value::Null);
        page.before_each_page(
            "const real = fetch; window.fetch = (url, options) => String(url).includes('/locales/en.ftl')
                ? Promise.resolve(new Response('instructors-guide = An edited text')) : real(url, options);",
        );
        page.go_to(&server.address);
        page.read("a.more", "An edited text");
    });
}

#[test]
#[ignore = "installing trunk takes minutes"]
fn trunk_serves_the_same_site() {
    let server = Server::trunk();
    visit("served-trunk", LAPTOP.still(), |page| open_every_kind_of_page(page, &server));
}
