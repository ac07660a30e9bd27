//! The engine for nodes that learners write. Only this program needs clang.
//!
//! The page starts it in one worker for the stage, and in another one to test code, check a lesson or grade. That way,
//! QuickJS is only downloaded once.

use std::cell::RefCell;

use quorum_javascript::{Failure, JavaScript, Judge, Recap, Report, Runner};
use quorum_kernel::Text;
use quorum_lesson::{Lesson, LessonFault, ToolRequest};
use quorum_timed_worker::now_ms;
use serde::{Deserialize, Serialize};
use wasm_bindgen::{JsValue, prelude::wasm_bindgen};

/// The time between two reports, in milliseconds.
const REPORT_EVERY_MS: f64 = 100.0;

/// A request from `www/workshop/workshop-judge.js`. Each gets one reply. To cancel it, the page terminates the worker.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum JudgeRequest {
    /// The text of `lesson.json`, and the index of its `write` step. `given` is the learner's server in a repair task,
    /// and `failed` is the test that has failed last time.
    Start { lesson: String, step: usize, code: String, attack: bool, given: Option<String>, failed: Option<String> },
    /// Skips these parts, and runs the tests until the next report.
    Continue(Vec<usize>),
    /// Asks whether a spare part of another worker passes.
    Help(usize),
}

thread_local!(static JUDGE: RefCell<Option<Judge>> = const { RefCell::new(None) });

/// A report as the workshop reads it.
#[derive(Serialize)]
struct Progress<'a> {
    #[serde(flatten)]
    report: &'a Report,
    /// Only the first report with a failure has its recap.
    recap: Option<Recap>,
    /// In the first report: why the code doesn't count as a repair, even if it passes.
    rejection: Option<Text>,
    spare: Vec<usize>,
}

#[wasm_bindgen]
extern "C" {
    type XMLHttpRequest;
    #[wasm_bindgen(constructor)]
    fn new() -> XMLHttpRequest;
    #[wasm_bindgen(method)]
    fn open(request: &XMLHttpRequest, method: &str, url: &str, is_async: bool);
    #[wasm_bindgen(method, catch)]
    fn send(request: &XMLHttpRequest, body: &str) -> Result<(), JsValue>;
    #[wasm_bindgen(method, getter, js_name = responseText)]
    fn response(request: &XMLHttpRequest) -> String;

    #[wasm_bindgen(thread_local_v2, js_namespace = location, js_name = hostname)]
    static HOST: String;
}

/// The program of `quorum serve -- COMMAND`. A handler can't wait for a promise, so the worker blocks.
struct LocalProgram;

impl Runner for LocalProgram {
    fn ask(&mut self, build: &str, call: &str) -> Result<String, Text> {
        let request = XMLHttpRequest::new();
        request.open("POST", "/program", false);
        let sent = request.send(&serde_json::json!({ "call": { "build": build, "line": call } }).to_string());
        let answer = sent.ok().and_then(|()| serde_json::from_str(&request.response()).ok());
        answer.unwrap_or_else(|| Err(Text::new("workshop-no-program")))
    }

    fn can_go_away(&self) -> bool {
        true
    }
}

fn main() {
    if HOST.with(|host| host == "127.0.0.1" || host == "localhost") {
        quorum_javascript::attach(Some(Box::new(LocalProgram)));
    }
    quorum_timed_worker::serve_with::<JavaScript>(|json| {
        match (serde_json::from_str(json), serde_json::from_str(json)) {
            (Ok(request), _) => {
                JUDGE.with_borrow_mut(|it| judge(request, it)).unwrap_or_else(|why| send(&Err::<(), _>(why)))
            }
            (_, Ok(ToolRequest::Check(lesson))) => send(&Ok::<_, Text>(quorum_javascript::check_json(&lesson))),
            (_, Ok(ToolRequest::Assign(order))) => send(&quorum_javascript::assign(&order)),
            (_, Ok(ToolRequest::Grade { lesson, hand_in })) => send(&quorum_javascript::grade(&lesson, &hand_in)),
            (_, Ok(ToolRequest::Capture(_) | ToolRequest::Solve(_) | ToolRequest::Author(_)) | Err(_)) => return false,
        }
        true
    });
}

fn judge(request: JudgeRequest, slot: &mut Option<Judge>) -> Result<(), Text> {
    let (judge, recap, rejection) = match (request, slot) {
        (JudgeRequest::Start { lesson, step, code, attack, given, failed }, slot) => {
            let lesson = Lesson::parse(&lesson).map_err(LessonFault::into_problem)?;
            let assignment = quorum_javascript::assignment(&lesson, step).ok_or_else(|| Text::new("problem-engine"))?;
            let judge = slot.insert(Judge::usual(&assignment, &code, attack)?);
            failed.inspect(|id| judge.prefer(id));
            let repair = lesson.steps[step].repair().zip(given);
            (judge, None, repair.and_then(|(task, given)| quorum_javascript::check_changes(task, &given, &code).err()))
        }
        (JudgeRequest::Continue(passed), Some(judge)) => {
            passed.into_iter().for_each(|part| judge.skip(part));
            let (end, known) = (now_ms() + REPORT_EVERY_MS, judge.report().failure.as_ref().map(|it| it.test));
            while now_ms() < end && !judge.report().is_finished {
                judge.advance();
            }
            let recap = judge.report().failure.as_ref().filter(|it| Some(it.test) != known).map(Failure::recap);
            (judge, recap, None)
        }
        (JudgeRequest::Help(part), Some(judge)) => {
            send(&Ok::<_, Text>(judge.passes(part, || true)));
            return Ok(());
        }
        (_, None) => return Err(Text::new("problem-engine")),
    };
    send(&Ok::<_, Text>(Progress { report: judge.report(), recap, rejection, spare: judge.spare_parts() }));
    Ok(())
}

fn send(reply: &impl Serialize) {
    quorum_timed_worker::send_json(&serde_json::to_string(reply).expect("plain data"));
}
