//! Adds random statements to a learner's code. Changing its bytes would mostly give syntax errors.

use super::{Rng, mutate, truncate};

/// In these patterns, `@` stands for a place, `$` for a value, and `§` for a statement.
const STATEMENTS: &str = "@ = $;  @ ??= $;  delete @;  @?.push?.($);  @?.splice?.($, $, $);  @?.sort?.();  $;  \
    Object.assign(@ ?? {}, $);  Object.freeze(@);  Object.defineProperty(@, $, { get() { § }, enumerable: true });  \
    Object.setPrototypeOf(@, $);  this.send($, $);  this.send(this.id, { kind: 'A', a: $ });  this.reply($, $);  \
    this.setTimer($, $);  this.cancelTimer($);  console.log($, $);  try { § } catch { § }  if ($) { § }  throw $;  \
    for (const key in $) { § }  for (let i = 0; i < 9; i++) { § § }  { let a = $; § }  (async () => { § })();  /* ` */";
const PLACES: &str = "this.disk  this.disk.a  this.disk.b  this.disk.log  this.memory  this.memory.a  this.a  @.a  @[0]  \
    @.length  @.toJSON  @.__proto__  @[$]";
const VALUES: &str = "@  @  @  0  -0  1.5  2 ** 53  NaN  1n  null  undefined  true  'n1'  'c1'  '\\ud800'  '\"\\n\\0'  \
    '__proto__'  'x'.repeat(7e4)  Symbol()  []  [$]  [$, , $]  ({})  ({ a: $ })  ({ [$]: $, ...$ })  ({ toJSON() { § } })  \
    new Array(1e5)  new Map([[$, $]])  new Set([$])  Object.create(null)  new String('a')  /[/']+/g  `${$}`  $ + $  \
    (() => { § })  (function* () { § })()  new class { #a = $; }  structuredClone($)  JSON.stringify($)  this";

/// Adds a statement after any line, or sometimes changes the text in any other way.
pub fn mutate_code(code: &str, seed: u64) -> String {
    let mut rng = Rng(seed);
    if rng.below(8) == 0 {
        return mutate(code, seed);
    }
    let (statement, mut lines) = (expand("§", 0, &mut rng), code.lines().collect::<Vec<_>>());
    let ends: Vec<_> = (0..lines.len()).filter(|at| lines[*at].ends_with(';')).map(|at| at + 1).chain([0]).collect();
    lines.insert(*rng.pick(&ends), &statement);
    truncate(lines.join("\n"))
}

fn expand(pattern: &str, depth: usize, rng: &mut Rng) -> String {
    let part = |(at, sign): (usize, char)| {
        let (patterns, simplest) = match sign {
            '§' => (STATEMENTS, ";"),
            '@' => (PLACES, "this.disk.a"),
            '$' if !pattern[at..].starts_with("${") => (VALUES, "1"),
            _ => return sign.to_string(),
        };
        let chosen = if depth > 4 { simplest } else { *rng.pick(&patterns.split("  ").collect::<Vec<_>>()) };
        expand(chosen, depth + 1, rng)
    };
    pattern.char_indices().map(part).collect()
}
