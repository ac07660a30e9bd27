//! The checker's verdict on a new level, and the level as a link or in a lesson.

use std::rc::Rc;

use quorum_lesson::BoardRun;
use yew::{Callback, Html, Properties, component, html, use_state_eq};

use super::{fields::TextField, level::NewLevel, start::go_to};
use crate::{
    files::{LessonFiles, LessonOrigin},
    platform::{use_task, use_translation},
    widgets::{alert, link_field, when_loaded},
};

const TEXT_MAX: u32 = BoardRun::TEXT_MAX as u32;

pub fn verdict(id: &'static str, words: String) -> Html {
    html! { <p data-verdict={id}>{ words }</p> }
}

#[derive(Properties, PartialEq)]
pub struct SharingProps {
    pub new: Rc<NewLevel>,
    pub on_goal: Callback<String>,
    pub on_story: Callback<String>,
}

#[component]
pub fn Sharing(SharingProps { new, on_goal, on_story }: &SharingProps) -> Html {
    let (language, problem, alone) = (use_translation().languages.spoken.code, use_state_eq(|| None), new.alone());
    let link = use_task(new.clone(), async move {
        Ok(LessonFiles::unhosted(Rc::new(alone), LessonOrigin::File)?.public_route().await?.href())
    });
    let add = |words: String, draft: Option<String>| {
        let (new, problem, action) =
            (new.clone(), problem.setter(), if draft.is_some() { "add-to-draft" } else { "new-lesson" });
        let on_story = on_story.clone();
        let onclick = move |_| match new.store(draft.as_deref()) {
            Ok((id, step)) => {
                // The next level from this run has another one.
                on_story.emit(String::new());
                go_to(id, Some(step));
            }
            Err(why) => problem.set(Some(why)),
        };
        html! { <button class="btn" data-action={action} {onclick}>{ words }</button> }
    };
    let show_link = |link: &String| {
        html! { <>{ link_field("level-link", t!("level-link"), link.clone()) }<a class="preview" href={link.clone()} target="_blank">{ t!("level-try") }</a></> }
    };
    html! {
        <div class="share">
            { when_loaded(&link, t!("share-saving"), show_link) }
            <TextField name="goal-words" label={t!("level-goal-words")} text={new.text.goal.clone()} line={Some(TEXT_MAX)} on_input={on_goal} />
            <TextField name="story" label={t!("level-story")} text={new.text.story.clone()} line={Some(TEXT_MAX)} on_input={on_story} />
            <p>{ t!("level-assign") }</p>
            <p class="line">
                { add(t!("editor-capture-new"), None) }
                { for new.fitting_drafts(&language).into_iter().map(|(title, id)| add(t!("editor-capture-add", title = title), Some(id))) }
            </p>
            if let Some(why) = &*problem { { alert(why) } }
        </div>
    }
}
