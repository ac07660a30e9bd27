//! The commands of this workspace: `cargo xtask setup | serve | build | package | test | fuzz | screenshots | bench`.
//!
//! Each command first installs any missing tools, at the versions pinned in [`pins`]. Tools go into `target/tools`.
//! On Debian and Ubuntu, Chromium comes from apt.

mod archive_check;
mod bench;
mod browser;
mod clang;
mod csp;
mod fuzz;
mod install;
mod languages;
mod lints;
mod package;
mod pins;
mod project;
mod real_servers;
mod screenshots;
mod serve;
mod shell;
mod site;
mod steps;
mod sweeps;
mod test;
#[cfg(test)]
mod tidy;
mod tools;
mod trunk_hook;
mod version;

use anyhow::{Result, bail};
use pico_args::Arguments;
use project::Project;
use std::{path::PathBuf, process::ExitCode};
use test::Tier;

const USAGE: &str = "\
cargo xtask COMMAND

  setup                     install every tool that the other commands use
  serve [--port PORT] [--open]
                            serve the site locally and rebuild it when a file changes (default port 8080)
  build [--public-url URL] [--dist DIR] [--class | --with-solutions] [--quick | --from SITE]
                            build the site into DIR (default dist); link previews need its whole URL;
                            --class leaves out all solutions; --with-solutions also has those of your own lessons;
                            --quick doesn't optimize, as in the quick checks;
                            --from takes the programs of a site that was tested, such as target/site
  package [--site DIR]      make and try an archive with the command line and the site; --site takes a built one
  test [--full]             run the quick checks; --full adds the optimized site and the long checks
  test --release            run the rest: other browsers and screens, real servers, long sweeps
  test --changed [--since COMMIT]
                            only check what differs from main, or from COMMIT; on a clean main, the last commit
  test --only TEXT          only run the stages that have TEXT in their names, such as sweeps
  test --family NAME        only check one family of protocols
  fuzz [TARGET] [--minutes N]
                            feed random files of each kind to the engine, N minutes each (default 10)
  screenshots               update the images in docs/screenshots and www/built/previews
  bench [page | engine]     measure speed and size; `page` builds the site and measures it in a browser, `engine` is native
";

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nerror: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<()> {
    let mut args = Arguments::from_env();
    let Some(command) = args.subcommand()? else {
        print!("{USAGE}");
        return Ok(());
    };
    // Print the usage without looking for any tools. `bench` passes its options on.
    if command == "help" || (command != "bench" && args.contains(["-h", "--help"])) {
        print!("{USAGE}");
        return Ok(());
    }
    let project = Project::read()?;
    match command.as_str() {
        "setup" => {
            nothing_left(args)?;
            tools::for_builds(&project)?;
            tools::cargo_tool(&project, &pins::TRUNK)?;
            println!("\n`cargo xtask serve` is ready. If `trunk` isn’t on your PATH, it’s in target/tools/bin.");
            match tools::for_tests(&project) {
                Ok(()) => println!("`cargo xtask test` is ready too."),
                Err(why) => eprintln!("\nwarning: `cargo xtask test` can’t run yet: {why:#}"),
            }
        }
        "serve" => serve::serve(project, args)?,
        "build" => {
            let public_url = args.opt_value_from_str("--public-url")?.unwrap_or_else(|| "./".to_string());
            let solutions = match (args.contains("--class"), args.contains("--with-solutions")) {
                (true, true) => anyhow::bail!("--class leaves out all solutions, so it can't go with --with-solutions"),
                (true, false) => site::Solutions::Removed,
                (false, true) => site::Solutions::Included,
                (false, false) => site::Solutions::Public,
            };
            site::check_own_lessons(&project, solutions)?;
            let dist = args.opt_value_from_str("--dist")?.unwrap_or_else(|| project.root.join("dist"));
            let from: Option<PathBuf> = args.opt_value_from_str("--from")?;
            shell::be_quiet();
            if let Some(from) = from {
                nothing_left(args)?;
                return site::build_from(&project, &from, &public_url, &dist, solutions);
            }
            let is_quick = args.contains("--quick");
            nothing_left(args)?;
            if is_quick {
                tools::for_compiling(&project)?;
                site::build_quickly(&project, site::Binary::all(&project)?, &public_url, &dist, solutions)?;
            } else {
                tools::for_builds(&project)?;
                site::build(&project, &public_url, &dist, solutions)?;
            }
        }
        "package" => {
            let site = args.opt_value_from_str("--site")?;
            nothing_left(args)?;
            package::package(&project, site)?;
        }
        "test" if args.contains("--changed") => {
            let since: Option<String> = args.opt_value_from_str("--since")?;
            nothing_left(args)?;
            test::test_changed(&project, since)?;
        }
        "test" => {
            let flags = [("--full", Tier::Full), ("--release", Tier::Release)];
            let tiers: Vec<Tier> = flags.into_iter().filter(|(flag, _)| args.contains(*flag)).map(|it| it.1).collect();
            let family: Option<String> = args.opt_value_from_str("--family")?;
            let only: Option<String> = args.opt_value_from_str("--only")?;
            nothing_left(args)?;
            match (&tiers[..], family, only) {
                ([], None, None) => test::test(&project, Tier::Quick)?,
                ([tier], None, None) => test::test(&project, *tier)?,
                ([Tier::Release], None, Some(only)) => test::test_only(&project, &tiers, &only)?,
                (_, None, Some(only)) => test::test_only(&project, &Tier::ALL, &only)?,
                ([], Some(family), None) => test::test_family(&project, &family)?,
                (_, Some(_), _) => bail!("--family can’t be combined with --full, --release or --only"),
                _ => bail!("--full and --release are separate runs. Choose one"),
            }
        }
        "fuzz" => {
            let minutes = args.opt_value_from_str("--minutes")?.unwrap_or(10);
            let target: Option<String> = args.opt_free_from_str()?;
            nothing_left(args)?;
            fuzz::fuzz(&project, target.as_deref(), minutes)?;
        }
        // Only `Trunk.toml` uses this.
        "trunk-hook" => trunk_hook::build_for_trunk(&project)?,
        // Only the nightly workflow uses this.
        "lab-solutions" => println!("{}", serde_json::json!(sweeps::lab_solutions(&project)?)),
        "screenshots" => {
            nothing_left(args)?;
            screenshots::screenshots(&project)?;
        }
        "bench" => bench::bench(&project, args.finish())?,
        unknown => bail!("there’s no command `{unknown}`\n\n{USAGE}"),
    }
    Ok(())
}

fn nothing_left(args: Arguments) -> Result<()> {
    let rest = args.finish();
    if rest.is_empty() {
        return Ok(());
    }
    let rest: Vec<_> = rest.iter().map(|arg| arg.to_string_lossy()).collect();
    bail!("unexpected: {}\n\n{USAGE}", rest.join(" "))
}
