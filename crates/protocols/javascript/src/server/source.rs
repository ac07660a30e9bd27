//! Turns a learner's module into a function that returns its class.
//!
//! The function runs again for every handler. So nothing outside of the memory and the disk can survive a step, and going back
//! in a run can't go wrong. Learners who expect otherwise get an error instead of a surprise: top-level variables are
//! rejected, and top-level constants are frozen.

use quorum_kernel::text;

use super::mistake::Problem;

/// The most code, in bytes.
pub const CODE_BYTES_MAX: usize = 64 << 10;

/// Returns the function as a script. Each line keeps its number.
pub fn as_function(code: &str) -> Result<String, Problem> {
    if code.len() > CODE_BYTES_MAX {
        return Err((text!("node-mistake-code-size", max = CODE_BYTES_MAX), None));
    }
    let (mut body, mut ending) = (String::new(), String::new());
    let (mut depth, mut is_comment) = (0, false);
    for (number, line) in (1..).zip(code.trim_start_matches('\u{feff}').lines()) {
        is_comment |= line.trim_start().starts_with("/*");
        let mut line = line.to_owned();
        if is_comment {
            is_comment = !line.contains("*/");
        } else {
            // Braces in strings can make the depth wrong. Then an error is missed, but the code still can't keep state.
            if depth == 0 && (line.starts_with("let ") || line.starts_with("var ")) {
                return Err((text!("node-mistake-variable"), Some(number)));
            }
            if is_private_field(&line) {
                return Err((text!("node-mistake-private"), Some(number)));
            }
            depth += line.matches('{').count() as i64 - line.matches('}').count() as i64;
            line = without_export(line, &mut ending);
            if let Some(name) = line.strip_prefix("const ").and_then(first_name) {
                ending += &format!("if (typeof {name} === 'object') $freeze({name});");
            }
        }
        body += &line;
        body.push('\n');
    }
    Ok(format!("(function ($freeze, $class) {{ {body};{ending} return $class; }})"))
}

/// Only a module can export. `ending` is the code at the end of the function.
fn without_export(line: String, ending: &mut String) -> String {
    let Some(exported) = line.trim_start().strip_prefix("export ") else { return line };
    match exported.strip_prefix("default ") {
        // The class stays a declaration, so that other code can use its name.
        Some(class) if let Some(name) = class.strip_prefix("class ").and_then(first_name) => {
            *ending += &format!("$class ??= {name};");
            class.to_owned()
        }
        Some(value) => format!("$class = {value}"),
        None => exported.to_owned(),
    }
}

/// A private field can't be frozen, so it would silently be reset for every handler.
fn is_private_field(line: &str) -> bool {
    let after_name = line.trim_start().strip_prefix('#').and_then(|rest| rest.strip_prefix(first_name(rest)?));
    after_name.is_some_and(|rest| rest.trim_start().starts_with(['=', ';']) && !rest.contains("=>"))
}

fn first_name(code: &str) -> Option<&str> {
    let name = code.split(|c: char| !c.is_alphanumeric() && c != '_' && c != '$').next()?;
    (!name.is_empty() && name != "extends").then_some(name)
}
