//! The sandbox's slider, with a mark for each caption.

use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, TargetCast, html};

pub fn time_slider(at: u32, end: u32, marks: &mut dyn Iterator<Item = u32>, on_seek: &Callback<u32>) -> Html {
    let oninput =
        on_seek.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u32);
    let mark = |at: u32| html! { <i style={format!("--at:{at};--end:{}", end.max(1))} /> };
    html! {
        <div class="time-slider">
            <input type="range" name="time" aria-label={t!("runs-time")} max={end.to_string()} value={at.to_string()} {oninput} />
            <>{ for marks.map(mark) }</>
        </div>
    }
}
