// Runs the programs that `split.rs` has written, whole and in parts. Prints how often a part had to be loaded.
const [folder, programs] = process.argv.slice(2), PARTS = ["bg", "home", "lesson", "rest"];
const compile = name => new WebAssembly.Module(require("node:fs").readFileSync(`${folder}/${name}.wasm`));
let loads = 0;
for (let seed = 0; seed < programs; seed += 1) {
  const [whole, ...modules] = ["whole", ...PARTS].map(part => compile(`${seed}_${part}`));
  for (let input = 0; input < 12; input += 1) {
    const linked = {}, link = at => { linked[PARTS[at]] ??= new WebAssembly.Instance(modules[at], linked).exports; };
    linked.parts = { load: slot => PARTS.forEach((_, at) => { if (!linked.bg.Table0.get(slot)) { loads += 1; link(at); } }) };
    // The core, and sometimes one entry page's part.
    [0, input % 3].forEach(link);
    const [expected, found] = [new WebAssembly.Instance(whole).exports, linked.bg].map(({ run, trace }) => {
      try { return `${run(input, 7 * input + seed)} ${trace.value}`; } catch (trap) { return `${trap.message} ${trace.value}`; }
    });
    if (found !== expected) throw new Error(`program ${seed} with input ${input}: expected ${expected}, found ${found}`);
    const trace = linked.bg.trace.value;
    linked[PARTS[input % 3]].warm_up();
    if (linked.bg.trace.value !== trace) throw new Error(`program ${seed}: warming up has run its code`);
  }
}
console.log(loads);
