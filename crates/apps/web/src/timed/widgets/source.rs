//! Shows the function around a line of a handler. Each family's sources are one file, which only loads for this.

use std::{collections::BTreeMap, ops::Range, rc::Rc};

use quorum_excerpts::{
    flags::{flags_off, has_flag, idle_parts},
    function_around, indent,
};
use quorum_kernel::Text;
use quorum_protocol_list::family_of;
use quorum_scene::SourceLine;
use quorum_text::say;
use web_sys::Element;
use yew::{Html, Properties, component, html, use_effect_with, use_node_ref};

use crate::platform::{Loaded, fetch_text, site, use_task};

#[derive(Properties, PartialEq)]
pub struct SourceProps {
    /// The protocol's ID.
    pub protocol: String,
    /// The end of the file's path is enough.
    pub line: SourceLine,
    /// The name of a function to show instead of that line's.
    #[prop_or_default]
    pub function: Option<String>,
    /// The IDs of the variants that are running. The others' code is dimmed. `None` while a lesson keeps that secret.
    pub variants: Option<Vec<String>>,
}

/// A family's files, by their paths.
type Sources = BTreeMap<String, String>;

#[component]
pub fn Source(SourceProps { protocol, line: SourceLine { file, line }, function, variants }: &SourceProps) -> Html {
    crate::platform::use_translation();
    let (sources, marked) = (use_task(protocol.clone(), fetch_sources(protocol.clone())), use_node_ref());
    let found = sources.ready().map(|all| all.iter().find(|(path, _)| path.ends_with(file)));
    let source = found.flatten().map(|(_, source)| source);
    let shown = marked.clone();
    use_effect_with(source.is_some(), move |_| {
        shown.cast::<Element>().iter().for_each(|line| line.scroll_into_view_with_bool(false))
    });
    let named = function.as_ref().and_then(|name| {
        let heads = [format!("fn {name}("), format!("fn {name}<")];
        source?.lines().position(|line| heads.iter().any(|head| line.contains(head)))
    });
    let at = named.unwrap_or((*line as usize).saturating_sub(1));
    let listing = |source: &str| {
        let lines: Vec<_> = source.lines().collect();
        let function = function_around(&lines, at);
        let margin = lines.get(function.start).map_or(0, |first| indent(first));
        let shown = Vec::from_iter(lines[function.clone()].iter().map(|line| &line[margin.min(indent(line))..]));
        let all = sources.ready().into_iter().flat_map(|all| all.values()).map(String::as_str);
        let off = variants.as_ref().map(|ids| flags_off(all, &Vec::from_iter(ids.iter().map(String::as_str))));
        let idle = idle_parts(&shown, &off.unwrap_or_default());
        let draw = |(index, (line, idle)): (usize, (&&str, &Vec<Range<usize>>))| {
            let text = dim(line, idle);
            match () {
                () if index == at && named.is_none() => html! { <mark ref={marked.clone()}>{ text }</mark> },
                () if line.trim_start().starts_with("//") => html! { <i>{ text }</i> },
                () => html! { <span>{ text }</span> },
            }
        };
        html! {
            <>
                <pre class="source" tabindex="0" lang="en"><code>{ for function.zip(shown.iter().zip(&idle)).map(draw) }</code></pre>
                if shown.iter().any(|line| has_flag(line)) {
                    <p>{ t!("rules-flags") }if idle.iter().any(|parts| !parts.is_empty()) { { " " }{ t!("rules-flags-off") } }</p>
                }
            </>
        }
    };
    html! {
        <>
            <p class="path">{ t!("rules-file", file = file.as_str(), line = at + 1) }</p>
            { match (&sources, source) {
                (_, Some(source)) => listing(source),
                (Loaded::Loading, _) => html! { <p data-loading="" /> },
                (Loaded::Failed(why), _) => html! { <p role="alert">{ say(why) }</p> },
                (Loaded::Ready(_), _) => html! { <p role="alert">{ t!("fetch-failed", file = file.as_str()) }</p> },
            } }
        </>
    }
}

/// A line with its end, in which these bytes are dimmed.
fn dim(line: &str, idle: &[Range<usize>]) -> Html {
    let mut end = 0;
    let up_to_part = |part: &Range<usize>| {
        let before = &line[end.min(part.start)..part.start];
        end = part.end;
        html! { <>{ before }<small>{ &line[part.clone()] }</small></> }
    };
    let parts: Html = idle.iter().map(up_to_part).collect();
    html! { <>{ parts }{ &line[end..] }{ "\n" }</> }
}

async fn fetch_sources(protocol: String) -> Result<Rc<Sources>, Text> {
    let url = site::program_file(&format!("engine-{}-code.json", family_of(&protocol).unwrap_or_default()));
    let json = fetch_text(url.strip_prefix(&site::root()).unwrap_or(&url)).await?;
    Ok(Rc::new(serde_json::from_str(&json).unwrap_or_default()))
}
