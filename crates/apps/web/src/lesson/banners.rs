//! The lines above a lesson that say which version of it is open.

use yew::{Callback, Html, html};

use crate::{
    files::{LessonFiles, LessonOrigin, earlier_progress},
    platform::{Layout, Query},
};

/// Offers the lesson check to an author who has opened a lesson from files.
pub fn draft_banner(on_check: &Callback<()>) -> Html {
    html! {
        <p class="draft">{ t!("check-draft") }
            <button class="btn small" data-action="check-draft" onclick={on_check.reform(|_| ())}>{ t!("check-lesson") }</button>
        </p>
    }
}

/// Leads from an earlier edition to the current one, and back if the learner has worked in the earlier one.
pub fn edition_banner(files: &LessonFiles, query: &Query) -> Html {
    let earlier = earlier_progress(&files.id, &files.lesson.earlier_editions);
    let (words, link, edition) = match (&files.origin, earlier) {
        _ if query.layout != Layout::Normal => return Html::default(),
        (LessonOrigin::EarlierEdition, _) => {
            (t!("edition-earlier"), t!("edition-open-new"), files.lesson.edition() + 1)
        }
        (LessonOrigin::Site, Some(earlier)) => (t!("edition-new"), t!("edition-open-earlier"), earlier.edition),
        _ => return Html::default(),
    };
    let query = Query { edition: u8::try_from(edition).ok(), ..Query::default() }.within(query);
    html! { <p class="edition">{ words }{ " " }<a data-action="edition" href={files.route().href() + &query.suffix()}>{ link }</a></p> }
}
