//! Checks that run the command line.

use std::{collections::BTreeSet, fs};

use serde_json::{Map, Value, json};

use crate::{
    facts::{digest, facts, set},
    release::Release,
};

pub fn replay(release: &Release, file: &str, has_digests: bool) -> Value {
    let source = if file.ends_with(".link") { release.read(file).trim().to_owned() } else { file.to_owned() };
    let output = release.quorum(&["replay", &source]);
    let (mut events, mut verdicts, mut result) = (Vec::new(), Map::new(), json!({ "exit": output.status.code() }));
    for line in String::from_utf8_lossy(&output.stdout).lines() {
        let words: Vec<&str> = line.split_whitespace().filter(|word| *word != "(manual)").collect();
        match words[..] {
            [index, time, ..] if index.parse() == Ok(events.len() + 1) && time.parse::<f64>().is_ok() => {
                events.push(words.join(" "));
            }
            [verdict @ ("true" | "FALSE"), property, ..] => {
                verdicts.insert(property.to_owned(), json!(verdict == "true"));
            }
            ["events", _, "digest", state, "trail", trail, ..] if has_digests => {
                (result["digest"], result["trail"]) = (json!(state), json!(trail));
            }
            _ => {}
        }
    }
    result["events"] = json!({ "count": events.len(), "last": events.last(), "digest": digest(&events.join("\n")) });
    result["verdicts"] = verdicts.into();
    result
}

/// Asks the parser instead of reading the help, so that a hidden alias counts too.
pub fn flags(release: &Release, command: &str, flags: &[String]) -> Value {
    let help = |flag: Option<&str>| {
        release.quorum(&command.split_whitespace().chain(flag).chain(["--help"]).collect::<Vec<_>>())
    };
    let kind = |flag: &str| match help(Some(flag)) {
        output if output.status.success() => "switch",
        output if String::from_utf8_lossy(&output.stderr).contains("a value is required") => "value",
        _ => "unknown",
    };
    let flags: Value = flags.iter().map(|flag| (flag.clone(), kind(flag))).collect();
    json!({ "exists": help(None).status.success(), "flags": flags })
}

pub fn command(release: &Release, args: &[String], writes: Option<&str>) -> Value {
    let folder = release.scratch(&digest(&args.join(" ")));
    let args: Vec<String> = args.iter().map(|arg| arg.replace("OUT", &folder.to_string_lossy())).collect();
    let output = release.quorum(&args);
    let json = writes.map_or(output.stdout, |file| fs::read(folder.join(file)).unwrap_or_default());
    let mut result = json!({ "exit": output.status.code() });
    if let Ok(mut json) = serde_json::from_slice::<Value>(&json) {
        // Gradescope's tests have titles as names, so they're compared by position.
        if let Some(Value::Array(tests)) = json.get("tests") {
            let grade = |test: &Value| json!([test["score"], test["max_score"], test["status"]]);
            result["grades"] = tests.iter().map(grade).collect();
            json["tests"] = crate::facts::keys(&json["tests"]);
        }
        // A new format or protocol version changes these numbers in the files that are written.
        for version in ["format", "engine"] {
            json.get_mut(version).into_iter().for_each(|number| *number = json!({}));
        }
        result["json"] = facts(&json);
    }
    result
}

pub fn schema(release: &Release) -> Value {
    fn collect(value: &Value, names: &mut BTreeSet<String>) {
        let constants = value["enum"].as_array().into_iter().flatten().chain([&value["const"]]);
        names.extend(constants.filter_map(Value::as_str).map(str::to_owned));
        names.extend(value["properties"].as_object().into_iter().flat_map(Map::keys).cloned());
        let fields = value.as_object().into_iter().flat_map(Map::values);
        fields.chain(value.as_array().into_iter().flatten()).for_each(|inner| collect(inner, names));
    }
    let mut names = BTreeSet::new();
    collect(&serde_json::from_slice(&release.quorum(&["lesson", "schema"]).stdout).unwrap_or_default(), &mut names);
    set(names)
}
