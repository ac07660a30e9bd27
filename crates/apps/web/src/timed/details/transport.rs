//! Single events, the clock, the speed and the seed.

use quorum_kernel::Text;
use quorum_scene::{Command, Scene};
use yew::{Callback, Html, Properties, component, html};

use crate::{
    platform::chosen_index,
    timed::{
        run::{Painters, REAL_TIME, RunProps, SPEED_START, SPEEDS, Session, use_painters},
        widgets::SeedButton,
    },
    widgets::draw_icon,
};

/// The controls above the sandbox's timeline.
#[component]
pub fn Transport(RunProps { session, scene }: &RunProps) -> Html {
    crate::platform::use_translation();
    let on_speed = crate::platform::use_stable(session.callback(Session::set_speed));
    let on_jump = session.callback(Session::jump);
    let clock = &scene.clock;
    let (at_start, at_end) = (clock.event == 0 && clock.now_us == 0, clock.event >= clock.events);
    let button = |action: &'static str, icon: &'static str, words: String, disabled: bool, then: Callback<()>| {
        html! {
            <button class="icon-btn" data-action={action} aria-label={words.clone()} title={words}
                aria-disabled={disabled.then_some("true")} onclick={then.reform(|_| ())}>
                { draw_icon(icon) }
            </button>
        }
    };
    let jump = |command: Command| on_jump.reform(move |()| command.clone());
    let manual = scene.actions.is_some();
    let mut painters = Painters::default();
    let clock_face = clock_face(scene, &mut painters);
    use_painters(painters);
    html! {
        <div class="controls" role="group" aria-label={t!("transport")}>
            <div class="keys">
                { button("start", "first", t!("to-start"), at_start, jump(Command::Seek { event: 0 })) }
                { button("back", "back", t!("one-back"), at_start, jump(Command::Back)) }
                { button("forward", "forward", t!("one-forward"), clock.next_us.is_none(), session.callback(|session, ()| session.forward())) }
                { button("end", "last", t!("to-end"), at_end, jump(Command::Seek { event: clock.events })) }
            </div>
            { clock_face }
            <span class="push" />
            // In manual mode, there is no speed to choose.
            if !manual || session.state.playing { <SpeedMenu speed={session.state.speed} {on_speed} /> }
            <SeedButton seed={scene.seed.clone()} on_reset={on_jump.reform(|seed| Command::Reset { seed })} />
        </div>
    }
}

/// The virtual time, updated in every frame, and the position of the cursor.
fn clock_face(scene: &Scene, painters: &mut Painters) -> Html {
    let face = painters.text(|now_us| quorum_text::time(now_us as i64));
    let clock = &scene.clock;
    let branch = scene.timeline.branches.iter().find(|branch| branch.id == clock.branch);
    let letter = branch.map_or("", |branch| &branch.letter);
    let place = if clock.event == clock.events { "clock-at-head" } else { "clock-within" };
    let place = quorum_text::say(&Text::new(place).with("event", clock.event).with("events", clock.events));
    let where_text = t!("clock-on-branch", place = place, branch = letter);
    let last = scene.events.iter().find(|event| event.at_cursor);
    html! {
        <div class="clock" data-event={clock.event.to_string()} data-events={clock.events.to_string()} data-us={clock.now_us.to_string()}
            data-digest={scene.digest.clone()} data-label={last.map(|event| event.label.clone())} data-manual={last.map(|event| event.is_manual.to_string())}>
            <span ref={face} />
            <small>{ where_text }</small>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct SpeedMenuProps {
    speed: f64,
    on_speed: Callback<f64>,
}

#[component]
fn SpeedMenu(SpeedMenuProps { speed, on_speed }: &SpeedMenuProps) -> Html {
    crate::platform::use_translation();
    let choose = on_speed.reform(|event| SPEEDS.get(chosen_index(event)).copied().unwrap_or(SPEED_START));
    html! {
        <label class="speed">
            <span class="word">{ t!("speed") }</span>
            <select data-action="speed" onchange={choose}>
                { for SPEEDS.into_iter().map(|other| html! { <option selected={other == *speed}>{ speed_text(other) }</option> }) }
            </select>
        </label>
    }
}

/// The name of a speed. “2×” is relative to Play's normal speed, which is much slower than real time.
fn speed_text(speed: f64) -> String {
    if speed < REAL_TIME {
        t!("speed-times", times = (speed / SPEED_START).to_string())
    } else if speed == REAL_TIME {
        t!("speed-real")
    } else {
        t!("speed-real-times", times = (speed / REAL_TIME).to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_speed_has_a_label() {
        let words = SPEEDS.map(speed_text);
        assert_eq!(words, ["0.25×", "0.5×", "1×", "2×", "4×", "Real time", "4× real time"]);
    }
}
