//! Finds or installs Chromium and its WebDriver, for the tests that run in a browser.

use crate::install::{apt_install, can_apt, have, installing};
use crate::project::{Project, installed_version};
use crate::shell;
use crate::version::Version;
use anyhow::{Context, Result, bail};
use serde_json::json;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The headless shell comes first, because it's faster. Debian's script for it would leave the browser running when
/// chromedriver stops it, so this names the program itself.
const CHROMIUM_NAMES: [&str; 10] = [
    "/usr/lib/chromium/chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    r"C:\Program Files\Google\Chrome\Application\chrome",
    r"C:\Program Files (x86)\Google\Chrome\Application\chrome",
    "chrome",
];

/// The browser's options: no window, no sandbox (it doesn't work for root or in containers), and no network traffic of
/// its own.
const ARGS: [&str; 9] = [
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-dev-shm-usage",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--hide-scrollbars",
];

/// A browser for tests, and its driver.
pub struct Browser {
    chromium: (PathBuf, Version),
    driver: (PathBuf, Version),
}

impl Browser {
    /// Prints the versions of the browser and its driver.
    pub fn print_versions(&self) {
        have("Chromium", &self.chromium.1);
        have("ChromeDriver", &self.driver.1);
    }

    /// The browser's program.
    pub fn chromium(&self) -> &Path {
        &self.chromium.0
    }

    /// Tells `command` where the browser is, with the variables `CHROME` and `CHROMEDRIVER` and a file of capabilities
    /// for test runners.
    pub fn configure(&self, command: &mut Command, project: &Project) -> Result<()> {
        let options = json!({ "binary": self.chromium.0, "args": ARGS });
        let capabilities = json!({ "goog:chromeOptions": options });
        let file = project.write_tool_file("webdriver.json", &format!("{capabilities:#}\n"))?;
        command.env("CHROME", &self.chromium.0).env("CHROMEDRIVER", &self.driver.0);
        command.env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", file);
        Ok(())
    }
}

/// Returns this machine's browser. If it's missing, installs it on Debian and Ubuntu, which takes root.
pub fn find_or_install(project: &Project) -> Result<Browser> {
    if let Some(browser) = find(project) {
        return check_versions(browser);
    }
    if !can_apt() {
        bail!(
            "the browser checks need Chromium (or Chrome) and the chromedriver of the same version: install them, \
             with root on Debian `apt-get install chromium chromium-driver`, elsewhere from \
             https://googlechromelabs.github.io/chrome-for-testing; then put both on PATH or name them in \
             CHROME and CHROMEDRIVER"
        );
    }
    // The packages have different names on Debian and Ubuntu. Without fonts for Latin and Chinese, text has the wrong
    // width.
    let debian = ["chromium-headless-shell", "chromium-driver", "fonts-liberation", "fonts-droid-fallback"];
    let ubuntu = ["chromium-browser", "chromium-chromedriver", "fonts-liberation", "fonts-droid-fallback"];
    let packages = if is_ubuntu() { ubuntu } else { debian };
    installing(&packages.join(", "), "of this system", "the checks drive a browser", "a minute", || {
        apt_install(project, &packages)
    })?;
    let browser = find(project).context(
        "the packages are installed, yet chromium or chromedriver does not start (Ubuntu's are snaps, which \
         containers cannot run): get both from https://googlechromelabs.github.io/chrome-for-testing and name them \
         in CHROME and CHROMEDRIVER",
    )?;
    check_versions(browser)
}

/// Whether we can start this browser's frames ourselves, and save the time for drawing them.
pub fn can_skip_drawing(chromium: &Path) -> bool {
    cfg!(target_os = "linux") && chromium.to_string_lossy().contains("headless-shell")
}

fn find(project: &Project) -> Option<Browser> {
    let chromium = locate(project, "CHROME", &CHROMIUM_NAMES)?;
    Some(Browser { chromium, driver: locate(project, "CHROMEDRIVER", &["chromedriver"])? })
}

fn locate(project: &Project, variable: &str, names: &[&str]) -> Option<(PathBuf, Version)> {
    let file = std::env::var_os(variable).map(PathBuf::from).or_else(|| shell::find(names))?;
    // On Windows, `chrome --version` opens a window and prints nothing.
    let is_silent = cfg!(windows) && variable == "CHROME";
    let version = if is_silent { version_beside(&file) } else { installed_version(project, file.to_str()?) }?;
    Some((file, version))
}

/// Next to `chrome.exe`, there's a folder or a manifest that's named after its version.
fn version_beside(program: &Path) -> Option<Version> {
    let entries = std::fs::read_dir(program.parent()?).ok()?.flatten();
    entries.filter_map(|entry| Version::find_in(entry.file_name().to_str()?.trim_end_matches(".manifest"))).max()
}

/// Installs Firefox, WebKit with its driver, and a Chromium that isn't the headless shell, unless they're there.
pub fn install_others(project: &Project) -> Result<()> {
    let programs = [&["firefox-esr", "firefox"][..], &["WebKitWebDriver"], &["Xvfb"], &CHROMIUM_NAMES[1..]];
    if programs.iter().all(|names| shell::find(names).is_some()) {
        return Ok(());
    }
    let packages = ["firefox-esr", "webkit2gtk-driver", "xvfb", "chromium"];
    anyhow::ensure!(can_apt(), "this check needs Linux. On Debian, run `apt-get install {}`", packages.join(" "));
    installing(&packages.join(", "), "of this system", "the release checks use them", "two minutes", || {
        apt_install(project, &packages)
    })
}

/// A Chromium that isn't the headless shell.
pub fn ordinary_chromium() -> Result<PathBuf> {
    shell::find(&CHROMIUM_NAMES[1..])
        .context("this check needs Chromium or Chrome. On Debian, run `apt-get install chromium`")
}

fn check_versions(browser: Browser) -> Result<Browser> {
    let (chromium, driver) = (browser.chromium.1, browser.driver.1);
    if chromium.major != driver.major {
        bail!("Chromium is {chromium} and chromedriver {driver}: their first numbers must be the same");
    }
    Ok(browser)
}

fn is_ubuntu() -> bool {
    let release = std::fs::read_to_string("/etc/os-release").unwrap_or_default();
    release.lines().any(|line| line == "ID=ubuntu")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chromes_version_on_windows_is_the_newest_beside_it() {
        let folder = std::env::temp_dir().join(format!("xtask-chrome-{}", std::process::id()));
        for name in ["99.0.4844.51", "131.0.6778.86", "SetupMetrics"] {
            std::fs::create_dir_all(folder.join(name)).expect("a temporary folder");
        }
        let found = version_beside(&folder.join("chrome.exe"));
        std::fs::remove_dir_all(&folder).expect("it was just made");
        assert_eq!(found.map(|version| version.major), Some(131));
    }
}
