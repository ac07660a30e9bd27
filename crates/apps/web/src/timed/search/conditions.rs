//! The part of the search's form in which the reader builds a condition from those that lessons use.

use std::{collections::BTreeMap, rc::Rc};

use quorum_kernel::{NodeId, Text};
use quorum_lesson::author::{Argument, Predicate};
use quorum_text::ENGLISH;
use serde_json::{Value, json};
use yew::{Callback, Html, InputEvent, html};

use crate::{
    platform::{chosen_index, fetch_text, field_value},
    teach::editor::fetch_predicates,
    timed::run::QuestionPart,
    widgets::draw_icon,
};

const PARTS_MAX: usize = 6;

/// A protocol's predicates, and their words in the reader's language.
#[derive(Clone, PartialEq)]
pub struct Vocabulary {
    predicates: Rc<[Predicate]>,
    /// By their English words.
    translations: Rc<BTreeMap<String, String>>,
}

/// A field of a predicate: its name, its type, whether it's required, and the example that it starts with.
type Field<'a> = (&'a str, &'a Argument, bool, Option<&'a Value>);

/// Lists and nested conditions have no field.
fn has_field(argument: &Argument) -> bool {
    *argument != Argument::OneOf(Vec::new())
}

fn fields(predicate: &Predicate) -> impl Iterator<Item = Field<'_>> {
    let named = predicate.arguments.iter().map(move |(name, argument, is_required)| {
        let example = predicate.examples.iter().find(|(other, _)| other == name).map(|(_, value)| value);
        (name.as_str(), argument, *is_required, example)
    });
    predicate.takes.iter().map(|argument| ("", argument, true, None)).chain(named)
}

fn word_of(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

impl Vocabulary {
    pub async fn fetch(protocol: &str, language: &str) -> Result<Self, Text> {
        let mut predicates = fetch_predicates(protocol).await?;
        predicates.retain(|it| fields(it).all(|(_, argument, is_required, _)| has_field(argument) || !is_required));
        // Without a translation, the conditions are in English.
        let file = format!("locales/conditions/{language}.json");
        let json = if language == ENGLISH { None } else { fetch_text(&file).await.ok() };
        let translations = json.and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default();
        Ok(Self { predicates: predicates.into(), translations: Rc::new(translations) })
    }

    fn say(&self, english: &str) -> String {
        // That sentence is about a lesson's JSON.
        let shown = english.split_once(" Empty braces").map_or(english, |(before, _)| before);
        self.translations.get(english).map_or(shown, String::as_str).replace('`', "")
    }

    /// The condition that all parts are true. `None` while a value is missing or isn't a number.
    pub fn condition(&self, parts: &[QuestionPart], nodes: &[NodeId]) -> Option<Value> {
        let condition = |part: &QuestionPart| {
            let predicate = self.predicates.get(part.predicate)?;
            let mut content = json!({});
            for field in fields(predicate).filter(|(_, argument, ..)| has_field(argument)) {
                let typed = part.value(field, nodes);
                let value = match field.1 {
                    _ if typed.is_empty() && !field.2 => continue,
                    _ if typed.is_empty() => return None,
                    Argument::Number => typed.parse::<u32>().ok()?.into(),
                    Argument::OneOf(values) => values.iter().find(|value| word_of(value) == typed)?.clone(),
                    Argument::Node | Argument::Text => typed.into(),
                };
                *(if field.0.is_empty() { &mut content } else { &mut content[field.0] }) = value;
            }
            let condition = json!({ &predicate.name: content });
            Some(if part.is_negated { json!({ "not": condition }) } else { condition })
        };
        let moment = |is_later| {
            let own = parts.iter().filter(|part| part.is_later == is_later);
            Some(json!({ "all": own.map(condition).collect::<Option<Vec<Value>>>()? }))
        };
        if parts.iter().any(|part| part.is_later) {
            return Some(json!({ "first": moment(false)?, "later": moment(true)? }));
        }
        moment(false)
    }

    /// A part as a sentence: “A running server has this role (node n1, role leader)”.
    pub fn words(&self, part: &QuestionPart, nodes: &[NodeId]) -> String {
        let Some(predicate) = self.predicates.get(part.predicate) else { return String::new() };
        let given =
            fields(predicate).map(|field| (field.0, part.value(field, nodes))).filter(|(_, value)| !value.is_empty());
        let given = Vec::from_iter(given.map(|(name, value)| match name {
            "" => self.say(&value),
            _ => format!("{} {}", self.say(&name.replace('-', " ")), self.say(&value)),
        }));
        // In front of an answer, “True:” would read like one.
        let denial = if part.is_negated { t!("ask-false") + " " } else { String::new() };
        let details = if given.is_empty() { String::new() } else { format!(" ({})", given.join(&t!("list-between"))) };
        let moment = if part.is_later { t!("ask-later-part") + " " } else { String::new() };
        format!("{moment}{denial}{}{details}", first_sentence(&self.say(&predicate.about)).0)
    }

    /// The fields for these parts. `nodes` are those of the cluster that's searched.
    pub fn draw(&self, parts: &[QuestionPart], nodes: &[NodeId], on_change: &Callback<Vec<QuestionPart>>) -> Html {
        let draw_part = |(index, part): (usize, &QuestionPart)| {
            let all = parts.to_vec();
            let replace = on_change.reform(move |new: Option<QuestionPart>| {
                let mut all = all.clone();
                all.splice(index..=index, new);
                all
            });
            let can_go = part.is_later || parts.iter().filter(|other| !other.is_later).count() > 1;
            self.draw_part(part, nodes, &replace, can_go)
        };
        let add = |action: &'static str, words: String, is_later: bool| {
            let mut more = parts.to_vec();
            let place = if is_later { parts.len() } else { parts.partition_point(|part| !part.is_later) };
            more.insert(place, QuestionPart { is_later, ..QuestionPart::default() });
            html! { <button type="button" class="btn small" data-action={action} onclick={on_change.reform(move |_| more.clone())}>{ words }</button> }
        };
        let has_later = parts.iter().any(|part| part.is_later);
        let moment = |legend: String, is_later: bool| {
            html! {
                <fieldset class="conditions">
                    <legend>{ legend }</legend>
                    <>{ for parts.iter().enumerate().filter(|(_, part)| part.is_later == is_later).map(draw_part) }</>
                    if parts.len() < PARTS_MAX {
                        <p class="line">{ add("add-condition", t!("ask-add"), is_later) }if !has_later { { add("add-later", t!("ask-later"), true) } }</p>
                    }
                </fieldset>
            }
        };
        html! { <>{ moment(t!("ask-legend"), false) }if has_later { { moment(t!("ask-later-legend"), true) } }</> }
    }

    fn draw_part(
        &self,
        part: &QuestionPart,
        nodes: &[NodeId],
        replace: &Callback<Option<QuestionPart>>,
        can_go: bool,
    ) -> Html {
        let Some(predicate) = self.predicates.get(part.predicate) else { return Html::default() };
        let (is_negated, is_later, negated) = (part.is_negated, part.is_later, part.clone());
        let choose = replace.reform(move |event| {
            Some(QuestionPart { predicate: chosen_index(event), is_negated, is_later, ..QuestionPart::default() })
        });
        let negate =
            replace.reform(move |event| Some(QuestionPart { is_negated: chosen_index(event) == 1, ..negated.clone() }));
        let option = |(index, predicate): (usize, &Predicate)| {
            html! { <option value={predicate.name.clone()} selected={index == part.predicate}>{ first_sentence(&self.say(&predicate.about)).0 }</option> }
        };
        let about = self.say(&predicate.about);
        let field = |field: Field<'_>| self.draw_field(part, field, nodes, replace);
        // A list keeps the option that the reader has chosen, so another predicate needs new elements.
        html! {
            <div class="condition">
                <select name="truth" aria-label={t!("ask-truth")} onchange={negate}>
                    <option selected={!is_negated}>{ t!("ask-true") }</option><option selected={is_negated}>{ t!("ask-false") }</option>
                </select>
                <select name="predicate" aria-label={t!("ask-predicate")} onchange={choose}>{ for self.predicates.iter().enumerate().map(option) }</select>
                if can_go { <button type="button" class="icon-btn" data-action="remove-condition" aria-label={t!("ask-remove")} onclick={replace.reform(|_| None)}>{ draw_icon("close") }</button> }
                <><div key={predicate.name.clone()} class="arguments">{ for fields(predicate).filter(|(_, argument, ..)| has_field(argument)).map(field) }</div></>
                <small>{ first_sentence(&about).1 }</small>
            </div>
        }
    }

    fn draw_field(
        &self,
        part: &QuestionPart,
        field: Field<'_>,
        nodes: &[NodeId],
        replace: &Callback<Option<QuestionPart>>,
    ) -> Html {
        let ((name, argument, is_required, _), value) = (field, part.value(field, nodes));
        let (own_name, part) = (name.to_owned(), part.clone());
        let oninput = replace.reform(move |event: InputEvent| {
            let mut part = part.clone();
            part.values.insert(own_name.clone(), field_value(event));
            Some(part)
        });
        let option =
            |word: String| html! { <option value={word.clone()} selected={word == value}>{ self.say(&word) }</option> };
        let label = if name.is_empty() { t!("ask-value") } else { self.say(&name.replace('-', " ")) };
        let (name, is_number) = (format!("argument-{name}"), *argument == Argument::Number);
        let is_wrong = if value.is_empty() { is_required } else { is_number && value.parse::<u32>().is_err() };
        html! {
            <label>{ label }
                if let Some(choices) = choices(field, nodes) {
                    <select {name} {oninput}>
                        if !is_required { <option value="" selected={value.is_empty()}>{ t!("ask-any") }</option> }
                        <>{ for choices.into_iter().map(option) }</>
                    </select>
                } else {
                    <input {name} {oninput} value={value.clone()} maxlength="40" autocomplete="off" inputmode={is_number.then_some("numeric")}
                        placeholder={(!is_required).then(|| t!("ask-any"))} aria-invalid={is_wrong.to_string()} />
                }
            </label>
        }
    }
}

/// The values of a field that's a list to choose from.
fn choices((name, argument, ..): Field<'_>, nodes: &[NodeId]) -> Option<Vec<String>> {
    match argument {
        Argument::Node => {
            Some(nodes.iter().filter(|id| name != "client" || id.is_client()).map(NodeId::to_string).collect())
        }
        Argument::OneOf(values) => Some(values.iter().map(word_of).collect()),
        Argument::Number | Argument::Text => None,
    }
}

/// A description's first sentence, and the rest.
fn first_sentence(about: &str) -> (&str, &str) {
    about.split_once(". ").or_else(|| about.split_once('。')).unwrap_or((about.trim_end_matches('.'), ""))
}

impl QuestionPart {
    /// What a field shows. It starts with its example. Without one, a required field starts with a value, unless it's a text.
    fn value(&self, field: Field<'_>, nodes: &[NodeId]) -> String {
        let (choices, (name, argument, is_required, example)) = (choices(field, nodes), field);
        let typed = self.values.get(name).filter(|typed| choices.as_ref().is_none_or(|all| all.contains(typed)));
        let first = || match argument {
            _ if !is_required => None,
            Argument::Number => Some("1".to_owned()),
            _ => choices.as_ref()?.first().cloned(),
        };
        typed.cloned().or_else(|| example.map(word_of)).or_else(first).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn raft() -> Vocabulary {
        let schema = include_str!("../../../../../../lessons/lesson.schema.json").parse().expect("it's JSON");
        Vocabulary { predicates: Predicate::all(&schema, 0).into(), translations: Rc::default() }
    }

    fn part(name: &str, values: &[(&str, &str)]) -> QuestionPart {
        let predicate = raft().predicates.iter().position(|predicate| predicate.name == name).expect("Raft has it");
        let values = values.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
        QuestionPart { predicate, values, ..QuestionPart::default() }
    }

    #[test]
    fn parts_become_a_condition_as_lessons_write_it() {
        let parts = [
            part("role", &[("node", "n9"), ("role", "leader")]),
            part("leader", &[("term", "2"), ("node", "")]),
            QuestionPart { is_negated: true, ..part("term-at-least", &[]) },
        ];
        let all =
            json!([{"role": {"node": "n1", "role": "leader"}}, {"leader": {"term": 2}}, {"not": {"term-at-least": 1}}]);
        assert_eq!(raft().condition(&parts, &[NodeId::server(1)]), Some(json!({ "all": all })));
    }

    /// Otherwise, a commit of one transaction and an abort of another would look like a broken guarantee.
    #[test]
    fn a_question_is_about_one_transaction_until_the_reader_clears_that_field() {
        let schema: Value = include_str!("../../../../../../lessons/lesson.schema.json").parse().expect("it's JSON");
        let protocols = schema["definitions"]["Statement"]["anyOf"].as_array().expect("it's a list").len();
        let all: Rc<[Predicate]> = (0..protocols).flat_map(|protocol| Predicate::all(&schema, protocol)).collect();
        let vocabulary = Vocabulary { predicates: all.clone(), translations: Rc::default() };
        for (name, about, first) in [
            ("record", "A server's log has this kind of record.", json!("T1.1")),
            ("in-doubt", "A participant has voted yes", json!("T1.1")),
            ("committed", "This server has committed a transaction.", json!(1)),
            ("aborted", "This server has aborted a transaction.", json!(1)),
        ] {
            let predicate = all.iter().position(|it| it.name == name && it.about.starts_with(about)).expect(name);
            let transaction = |values: BTreeMap<String, String>| {
                let part = QuestionPart { predicate, values, ..QuestionPart::default() };
                vocabulary.condition(&[part], &[NodeId::server(2)]).expect(name)["all"][0][name]["transaction"].clone()
            };
            assert_eq!(transaction(BTreeMap::new()), first, "{name}");
            assert_eq!(transaction([("transaction".to_owned(), String::new())].into()), Value::Null, "{name}");
        }
    }

    #[test]
    fn later_parts_are_a_second_moment() {
        let parts = [part("leader", &[]), QuestionPart { is_later: true, ..part("no-leader", &[]) }];
        let both = json!({"first": {"all": [{"leader": {}}]}, "later": {"all": [{"no-leader": {}}]}});
        assert_eq!(raft().condition(&parts, &[]), Some(both));
    }

    #[test]
    fn a_missing_or_wrong_value_gives_no_condition() {
        for part in [part("value", &[]), part("leader", &[("term", "two")]), part("term-at-least", &[("", "")])] {
            assert_eq!(raft().condition(&[part], &[NodeId::server(1)]), None);
        }
    }
}
