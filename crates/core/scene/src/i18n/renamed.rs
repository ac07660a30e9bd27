//! Earlier names of messages, which translations and lessons can still use.
//!
//! The tables are text, in the format of [`LabProtocol::RENAMED`](quorum_kernel::LabProtocol::RENAMED).

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
};

use quorum_kernel::{CompactCollect, Text};

/// The tables of protocols that are linked into the program. Submit them with `inventory::submit!`. The page has no
/// protocols, and calls [`add_renames`] instead.
pub struct LinkedRenames(pub fn() -> Vec<&'static str>);

inventory::collect!(LinkedRenames);

thread_local! {
    static ADDED: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Adds the lines of a table for this thread.
pub fn add_renames(lines: &[String]) {
    ADDED.with_borrow_mut(|added| added.extend(lines.iter().flat_map(|line| [line.as_str(), "\n"])));
}

/// The English texts that this item of a legend had before.
pub fn earlier_legend_names(item: &Text) -> Vec<String> {
    legend_names(&all_tables(), &item.id).map(str::to_owned).collect()
}

/// Gives a catalog's messages and arguments their current names. Leaves out a message that was removed, or whose
/// successor the catalog already has. Every line keeps its number.
pub fn with_current_names(source: &str) -> String {
    update(&all_tables(), source)
}

/// A first visit in English doesn't call this, so a built site downloads the tables later.
#[inline(never)]
fn all_tables() -> String {
    let mut tables = vec![include_str!("../../locales/renamed.txt")];
    tables.extend(inventory::iter::<LinkedRenames>.into_iter().flat_map(|linked| linked.0()));
    ADDED.with_borrow(|added| tables.join("\n") + "\n" + added)
}

/// The lines of all tables, split at their first arrow. Comments have none.
fn lines(tables: &str) -> impl Iterator<Item = (&str, &str)> {
    tables.lines().filter_map(|line| line.split_once(" -> "))
}

fn legend_names<'a>(tables: &'a str, id: &str) -> impl Iterator<Item = &'a str> {
    let own = lines(tables).filter(move |(_, new)| *new == id);
    own.filter_map(|(old, _)| old.strip_prefix('"')?.strip_suffix('"'))
}

fn update(tables: &str, source: &str) -> String {
    let renamed: BTreeMap<&str, &str> = lines(tables).compact_collect();
    let mut defined: BTreeSet<&str> = source.lines().filter_map(message_id).compact_collect();
    let (mut result, mut is_left_out, mut arguments) = (String::new(), false, Vec::new());
    for mut line in source.split_inclusive('\n') {
        if let Some(id) = message_id(line) {
            let mut changes = renamed.get(id).copied().unwrap_or(id).split(", ");
            let new = changes.next().unwrap_or(id);
            arguments = changes.filter_map(|change| change.split_once(" -> ")).collect();
            is_left_out = new == "(removed)" || (new != id && !defined.insert(new));
            if !is_left_out {
                result.push_str(new);
                line = &line[id.len()..];
            }
        }
        if is_left_out {
            result.push('\n');
            continue;
        }
        while let Some(at) = line.find('$') {
            let (argument, rest) = line[at..].split_at(1 + name_length(&line[at + 1..]));
            result.push_str(&line[..at]);
            result.push_str(arguments.iter().find(|(old, _)| *old == argument).map_or(argument, |(_, new)| new));
            line = rest;
        }
        result.push_str(line);
    }
    result
}

/// The ID of the message that begins in this line, if one does.
pub fn message_id(line: &str) -> Option<&str> {
    let (id, rest) = line.split_at(name_length(line));
    (!id.is_empty() && rest.trim_start_matches(' ').starts_with('=')).then_some(id)
}

/// The length of the Fluent identifier at the start of a text.
fn name_length(text: &str) -> usize {
    text.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(byte)).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLES: &str = "# A comment\na -> b, $x -> $y\nc -> b\nd -> (removed)\ne -> e, $x -> $y\n\"Old\" -> b";

    #[test]
    fn ids_and_arguments_get_their_current_names() {
        let old = "a = { $x ->\r\n *[other] $ { $x-2 } { $x }\n}\ne={ $x }\nab = { $x }";
        assert_eq!(update(TABLES, old), "b = { $y ->\r\n *[other] $ { $x-2 } { $y }\n}\ne={ $y }\nab = { $x }");
    }

    #[test]
    fn removed_and_replaced_messages_leave_empty_lines() {
        assert_eq!(update(TABLES, "d = one\n  two\nf = three\n"), "\n\nf = three\n");
        assert_eq!(update(TABLES, "a = old\nb = new\n"), "\nb = new\n");
        assert_eq!(update(TABLES, "c = first\na = second\n"), "b = first\n\n");
    }

    #[test]
    fn only_quoted_names_are_from_a_legend() {
        assert_eq!(legend_names(TABLES, "b").collect::<Vec<_>>(), ["Old"]);
    }
}
