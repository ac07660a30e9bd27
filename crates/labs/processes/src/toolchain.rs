//! Finds Go and Python on this machine, and builds students' projects with them.

use std::{
    env::consts::EXE_SUFFIX,
    ffi::OsString,
    io,
    path::{Path, PathBuf},
    process::Command,
    time::Instant,
};

use quorum_kernel::{Arg, Contract, Text, text};

use crate::{Fault, Files, Language, Launch, process::Process, workspace::Workspace};

/// On Windows, `python3` is often a stub that only points to the Microsoft Store.
const PYTHONS: [&str; 3] = ["python3", "py -3", "python"];
/// Prints where the interpreter and its library are, if it's new enough for ours.
const ABOUT_PYTHON: &str = "import os, sys; sys.version_info < (3, 9) and sys.exit('it is older than 3.9'); \
                            print(os.path.realpath(sys.executable)); print(sys.base_prefix)";

/// The first command that starts a Python which is new enough.
pub fn working_python() -> Option<&'static str> {
    PYTHONS.into_iter().find(|python| {
        let words = words(python);
        two_lines(Command::new(&words[0]).args(&words[1..]).args(["-c", ABOUT_PYTHON])).is_ok()
    })
}

fn words(command: &str) -> Vec<OsString> {
    command.split(' ').map(Into::into).collect()
}

/// What a command prints, or why it has failed.
fn two_lines(command: &mut Command) -> Result<[String; 2], String> {
    let output = command.output().map_err(|why| why.to_string())?;
    let printed = String::from_utf8_lossy(&output.stdout);
    let lines = <[&str; 2]>::try_from(printed.lines().collect::<Vec<_>>()).ok().filter(|_| output.status.success());
    let error = || String::from_utf8_lossy(&output.stderr).trim().lines().last().map(str::to_owned);
    lines.map(|lines| lines.map(str::to_owned)).ok_or_else(|| error().unwrap_or_else(|| output.status.to_string()))
}

/// A language that has run our own starter, in the same way as it will run students' programs.
pub struct Toolchain {
    language: Language,
    /// `go`, or the interpreter.
    program: PathBuf,
    readable: Vec<PathBuf>,
    /// Such as `1.26`.
    go_version: String,
    /// Where the starter was built. Each Go project gets a copy of its cache.
    starter: Option<Workspace>,
}

/// A student's program that's ready to start.
pub struct Build {
    pub workspace: Workspace,
    pub launch: Launch,
}

impl Toolchain {
    /// # Errors
    /// Says why each command that was tried doesn't work.
    pub fn find(language: Language) -> Result<Self, Text> {
        let mut failures = Vec::new();
        for command in if language == Language::Go { &["go"][..] } else { &PYTHONS } {
            match Self::with(language, command) {
                Ok(toolchain) => return Ok(toolchain),
                Err(why) => failures.push(text!("node-toolchain-failure", command, why).into()),
            }
        }
        let name = if language == Language::Go { "Go 1.18" } else { "Python 3.9" };
        Err(text!("node-toolchain-broken", name, failures = Arg::List(failures)))
    }

    fn with(language: Language, command: &str) -> Result<Self, Text> {
        let plain = |why: String| text!("json-words", why).shortened();
        // This runs as a student's user, who may not see what the grader sees.
        let workspace = Workspace::new().map_err(|why| plain(why.to_string()))?;
        let ask = |question: &[&str]| {
            let command = words(command).into_iter().chain(question.iter().map(Into::into)).collect();
            let mut command = workspace.launch(command, Vec::new()).command();
            // A version manager finds its versions through the real home.
            command.envs(std::env::vars_os().filter(|(name, _)| name == "HOME" || name == "LOCALAPPDATA"));
            two_lines(&mut command).map_err(plain)
        };
        let (program, readable, go_version) = if language == Language::Go {
            let [root, version] = ask(&["env", "GOROOT", "GOVERSION"])?;
            let version = version.trim_start_matches("go").split(|c: char| !c.is_ascii_digit()).take(2);
            let program = Path::new(&root).join(format!("bin/go{EXE_SUFFIX}"));
            (program.clone(), vec![program, root.into()], version.collect::<Vec<_>>().join("."))
        } else {
            let [program, prefix] = ask(&["-c", ABOUT_PYTHON])?.map(PathBuf::from);
            (program.clone(), vec![program, prefix.join("lib"), prefix.join("lib64")], String::new())
        };
        let toolchain = Self { language, program, readable, go_version, starter: None };
        let starter = language.starter(Contract::Kv).expect("every language has this one");
        let files = Files::from([(language.main_file().to_owned(), starter.to_owned())]);
        let built = toolchain.build(&files, None).map_err(|why| plain(why.to_string()))?;
        let started = built.and_then(|build| Process::start(&build.launch).map(|_| build.workspace));
        Ok(Self { starter: Some(started.map_err(Fault::into_text)?), ..toolchain })
    }

    /// The inner error is the student's, and the outer one is this machine's.
    pub fn build(&self, files: &Files, deadline: Option<Instant>) -> io::Result<Result<Build, Fault>> {
        let workspace = Workspace::new()?;
        files.iter().try_for_each(|(path, code)| workspace.write(path, code))?;
        self.language.support().try_for_each(|(path, code)| workspace.write(path, code))?;
        let launch = |command| Launch { deadline, ..workspace.launch(command, self.readable.clone()) };
        if self.language != Language::Go {
            let launch = launch(vec![self.program.clone().into(), self.language.main_file().into()]);
            return Ok(Ok(Build { workspace, launch }));
        }
        // A student's own go.mod isn't handed in. It can allow any feature of the language, and have another name.
        workspace.write("go.mod", &format!("module {}\n\ngo {}\n", module_name(files), self.go_version))?;
        if let Some(starter) = &self.starter {
            workspace.copy(&starter.go_cache(), &workspace.go_cache())?;
        }
        let server = workspace.home().join(format!("server{EXE_SUFFIX}"));
        let compiler =
            launch([vec![self.program.clone().into()], words("build -o"), vec![server.clone().into()]].concat());
        let errors = Process::run(&compiler);
        let launch = launch(vec![server.clone().into()]);
        Ok(if server.is_file() { Ok(Build { workspace, launch }) } else { Err(errors) })
    }
}

/// The name under which a Go project imports our library.
fn module_name(files: &Files) -> &str {
    let is_name = |name: &&str| name.chars().all(|c| c.is_ascii_alphanumeric() || "./-_".contains(c));
    let imports = files.values().flat_map(|code| code.split('"')).filter_map(|text| text.strip_suffix("/quorum"));
    { imports }.find(is_name).unwrap_or("lab")
}
