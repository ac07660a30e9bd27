//! Generates the index of systems, and the table in `lessons/README.md`. `UPDATE_GOLDENFILES=1` writes them.

use std::collections::BTreeMap;

use quorum_dispatch::protocols;
use quorum_kernel::{FaultModel, LabProtocol, LastingFault, Mode, Text};
use quorum_lesson::{Glossary, Summary, prose::Prose};
use quorum_protocols::{Visitor, visit};
use quorum_scene::ProtocolView;
use quorum_sim::ProtocolInfo;
use quorum_text::{Catalog, Direction, say, set_language};

use super::{assert_current, curriculum, file, folder, lesson, offered, teaching};

/// The page's own words in one language.
struct Words {
    code: &'static str,
    file: &'static str,
    top: &'static str,
    guarantees: &'static str,
    variants: &'static str,
    eventually: &'static str,
    no_faults: &'static str,
    never: &'static str,
    lists: [&'static str; 3],
    /// The titles of the lasting faults that a system works through, with and without limits.
    endurance: [&'static str; 2],
    /// In the order of [`LastingFault::KINDS`]. The last one is for a system that works on any network.
    lasting: [&'static str; 6],
    /// A slow network, with `N` for the milliseconds.
    latency: &'static str,
    /// The heading of the products without a model, and the titles of their table.
    products: [&'static str; 2],
}

const LANGUAGES: [Words; 2] = [
    Words {
        code: "en",
        file: "systems.md",
        top: "# Index of systems\n\nWhat each model guarantees with its default settings, and under which faults. Other settings can \
              guarantee more or less, and a product’s defaults can differ from the model’s. This page is generated from the code and the lessons.\n",
        guarantees: "Guarantee | Holds despite",
        variants: "Buggy variant | Breaks",
        eventually: " (eventually)",
        no_faults: "only without faults",
        never: "not guaranteed",
        lists: ["**Lessons**: ", "**Incidents**: ", "**Sources**: "],
        endurance: ["**Keeps working without repairs, within these limits**: ", "**Keeps working without repairs**: "],
        lasting: ["a dead server", "a cut link", "a deaf server", "a mute server", "a new disk", "any slow network"],
        latency: "messages that take N ms",
        products: ["Products without a model here", "Product | Closest lesson"],
    },
    Words {
        code: "zh",
        file: "systems.zh.md",
        top: "# 系统索引\n\n各模型在默认设置下保证什么，又能容忍哪些故障。换用其他设置，保证可能更强，也可能更弱；真实产品的默认设置也可能与模型不同。本页由代码和课程生成。\n",
        guarantees: "保证 | 能容忍的故障",
        variants: "有缺陷的变体 | 破坏的保证",
        eventually: "（最终）",
        no_faults: "仅在没有故障时成立",
        never: "不保证",
        lists: ["**课程**：", "**事故**：", "**来源**："],
        endurance: ["**在下列限制内，故障不修复也能继续工作**：", "**故障不修复也能继续工作**："],
        lasting: [
            "一台服务器宕机",
            "一条链路中断",
            "一台服务器只发不收",
            "一台服务器只收不发",
            "换了一块磁盘",
            "任意慢的网络",
        ],
        latency: "消息耗时 N 毫秒",
        products: ["这里没有模型的产品", "产品 | 最接近的课程"],
    },
];

/// Products that people look for, each with the lesson that's closest to its design.
const PRODUCTS: [(&str, &str); 12] = [
    ("Cassandra", "quorums"),
    ("Ceph", "hashing-compared"),
    ("Consul", "is-it-dead"),
    ("Elasticsearch", "partial-results"),
    ("Hadoop", "slow-worker"),
    ("Hazelcast", "split-brain"),
    ("HBase", "ranges-or-hashes"),
    ("HDFS", "appended-twice"),
    ("NATS", "acknowledge-when"),
    ("RocketMQ", "kafka-acks"),
    ("Solr", "partial-results"),
    ("Storm", "exactly-once"),
];

/// The path from `docs/teaching/` to the lessons.
const LESSONS: &str = "../../lessons/";

fn title(id: &str, code: &str) -> String {
    let text = file(&format!("{id}/{code}.md"));
    text.lines().next().unwrap_or_default().trim_start_matches("# ").to_owned()
}

/// A link from `docs/teaching/` to a lesson, with its title.
fn link(id: &str, code: &str) -> String {
    format!("[{}]({LESSONS}{id}/{code}.md)", title(id, code))
}

fn use_language(code: &'static str) {
    if code != "en" {
        let source = quorum_families::catalog(&folder().join(".."), code).expect("it can be read");
        set_language(Some(Catalog::read(code, Direction::Ltr, &[&source]).0));
    }
}

#[test]
fn the_table_of_lessons_by_unit_is_current() {
    let curriculum = curriculum();
    for (name, code, titles) in [("README.md", "en", "Unit | Lessons"), ("README.zh.md", "zh", "单元 | 课程")] {
        use_language(code);
        let rows = curriculum.units.iter().map(|unit| {
            let offered = unit.lessons.iter().filter(|id| curriculum.is_offered(id));
            let links = Vec::from_iter(offered.map(|id| format!("[{}]({id}/{code}.md)", title(id, code))));
            (say(&Text::new(format!("unit-{}", unit.id))), links.join(" · "))
        });
        let page = file(name);
        let (top, _) = page.split_once(&format!("\n| {titles} |")).expect("the page ends with the table");
        assert_current(name, &format!("{top}{}", table(titles, rows)));
    }
    set_language(None);
}

#[test]
fn the_index_of_systems_is_current() {
    for words in &LANGUAGES {
        use_language(words.code);
        let section = |view: &ProtocolView| visit(&view.id, Section(view, words)).expect("it's registered");
        let sections: String = protocols().iter().map(section).collect();
        let products = PRODUCTS.iter().map(|(product, id)| ((*product).to_owned(), link(id, words.code)));
        let text = format!("{}{sections}\n## {}\n{}", words.top, words.products[0], table(words.products[1], products));
        assert_current(&teaching(words.file), &text);
    }
    set_language(None);
}

#[test]
fn the_syllabus_has_every_lesson_in_the_order_of_its_prerequisites() {
    for (name, code) in [("syllabus.md", "en"), ("syllabus.zh.md", "zh")] {
        let syllabus = file(&teaching(name));
        let place =
            |id: &str| syllabus.find(&link(id, code)).unwrap_or_else(|| panic!("{name} lacks {}", link(id, code)));
        for id in &offered() {
            let own = place(id);
            assert!(lesson(id).requires.iter().all(|before| place(before) < own), "{name}: {id} comes too early");
        }
    }
}

struct Section<'a>(&'a ProtocolView, &'a Words);

impl Visitor for Section<'_> {
    type Output = String;

    fn visit<P: LabProtocol>(self) -> String {
        let Self(view, words) = self;
        if P::RUNS_PROGRAMS {
            return String::new();
        }
        let config = P::configure(&P::default_choice()).expect("the default is valid");
        let name = |property: &str| match property {
            quorum_sim::REQUESTS_ANSWERED => say(&Text::new(quorum_sim::REQUESTS_ANSWERED)),
            _ => say(&Text::new(format!("{}-{property}", P::ID))),
        };
        let guarantees =
            P::properties_in(&config).iter().filter(|property| property.mode != Mode::Sometimes).map(|property| {
                let when = if property.mode == Mode::Eventually { words.eventually } else { "" };
                (name(property.id) + when, faults((property.fault_model)(&config), words))
            });
        let variants =
            P::MUTANTS.iter().zip(&view.mutants).map(|(mutant, (_, about))| (say(about), name(mutant.breaks)));
        let tables = table(words.guarantees, guarantees) + &table(words.variants, variants);
        let endurance = endurance(ProtocolInfo::of::<P>(), words);
        format!("\n## {}\n{tables}{endurance}{}", say(&view.title), links(P::ID, words))
    }
}

/// The kinds of lasting faults that the default cluster survives at least one of, and its limits.
fn endurance(protocol: &ProtocolInfo, words: &Words) -> String {
    let endurance = protocol.endurance.as_ref().expect("each of the site's protocols declares its ENDURANCE");
    let faults = protocol.lasting_faults(&(protocol.default_choice)());
    let survives = |kind: &str| faults.iter().any(|(fault, limit)| fault.kind() == kind && limit.is_none());
    let name = |(kind, name): (&str, &str)| match endurance.latency_ms {
        Some(ms) if kind == "slow" => words.latency.replace('N', &ms.to_string()),
        _ => name.to_owned(),
    };
    let kinds =
        Vec::from_iter(LastingFault::KINDS.into_iter().zip(words.lasting).filter(|it| survives(it.0)).map(name));
    let limits: String = (endurance.limits)().into_iter().map(|id| format!("- {}\n", say(&Text::new(id)))).collect();
    let (title, gap) = if limits.is_empty() { (words.endurance[1], "") } else { (words.endurance[0], "\n") };
    format!("\n{title}{}\n{gap}{limits}", kinds.join(" · "))
}

fn faults(model: Option<FaultModel>, words: &Words) -> String {
    let Some(FaultModel { loss, duplication, crash, wipe, timing }) = model else { return words.never.to_owned() };
    let kinds = [(loss, "loss"), (duplication, "duplication"), (crash, "crash"), (wipe, "wipe"), (timing, "timing")];
    let names =
        Vec::from_iter(kinds.iter().filter(|(has, _)| *has).map(|(_, kind)| say(&Text::new(format!("fault-{kind}")))));
    if names.is_empty() { words.no_faults.to_owned() } else { names.join(" · ") }
}

fn table(titles: &str, rows: impl Iterator<Item = (String, String)>) -> String {
    let rows: String = rows.map(|(left, right)| format!("| {left} | {right} |\n")).collect();
    if rows.is_empty() { rows } else { format!("\n| {titles} |\n|---|---|\n{rows}") }
}

/// A protocol's lessons, their incidents, and the sources on their last pages and of the terms that they teach.
fn links(protocol: &str, words: &Words) -> String {
    let glossary = Glossary::parse(&file("glossary/en.json")).expect("it's valid");
    let (mut lessons, mut incidents, mut sources) = (Vec::new(), Vec::new(), BTreeMap::new());
    for (id, lesson) in offered().iter().map(|id| (id, lesson(id))).filter(|(_, it)| it.scenario.protocol == protocol) {
        let path = format!("{id}/{}.md", words.code);
        let text = file(&path);
        let summary = Summary::of(&lesson, &Prose::parse(&text).expect("it's valid"));
        lessons.push(format!("[{}]({LESSONS}{path})", summary.title));
        incidents.extend(
            summary.incidents.iter().map(|incident| format!("[{}]({LESSONS}{path}), {}", incident.name, incident.date)),
        );
        let terms = glossary.terms.iter().filter(|term| term.lessons.iter().any(|other| other == id));
        for source in terms.map(|term| &glossary.sources[&term.source]) {
            sources.insert(source.url.clone(), format!("[{}]({})", source.name, source.url));
        }
        let end = text.split("\n## end\n").nth(1).unwrap_or_default().replace('\n', " ");
        for (title, rest) in end.split('[').filter_map(|link| link.split_once("](https://")) {
            let address = format!("https://{}", rest.split(')').next().unwrap_or_default());
            sources.entry(address.clone()).or_insert_with(|| format!("[{title}]({address})"));
        }
    }
    let lists = words.lists.iter().zip([lessons, incidents, sources.into_values().collect()]);
    let filled = lists.filter(|(_, items)| !items.is_empty());
    filled.map(|(title, items)| format!("\n{title}{}\n", items.join(" · "))).collect()
}
