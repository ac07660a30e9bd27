//! A line that shows what a long command is doing. It only appears on a terminal, and disappears when it's dropped.

use std::{sync::LazyLock, time::Duration};

use indicatif::{MultiProgress, ProgressBar, ProgressStyle};

static LINES: LazyLock<MultiProgress> = LazyLock::new(MultiProgress::new);

/// Hides the line while `print` prints something else.
pub fn hidden(print: impl FnOnce()) {
    LINES.suspend(print);
}

/// Shows a line with one of `indicatif`'s templates, between a spinner and the time so far.
pub fn line(template: &str) -> ProgressBar {
    let style = ProgressStyle::with_template(&format!("{{spinner}} {template}, {{elapsed}}. Ctrl+C stops it."));
    let line = LINES.add(ProgressBar::new_spinner().with_style(style.expect("a valid template")));
    line.enable_steady_tick(Duration::from_millis(200));
    line
}

/// Shows how many of these things are done.
pub fn count(all: u64, things: &str) -> ProgressBar {
    let line = line(&format!("{{human_pos}} of {{human_len}} {things}"));
    line.set_length(all);
    line
}

/// Shows the name of a stage while it runs.
pub fn during<T>(stage: &str, work: impl FnOnce() -> T) -> T {
    let _line = line("{msg}").with_message(stage.to_owned());
    work()
}
