// The code editor: CodeMirror, with completion and hover text for the lab's API.
import * as cm from "./workshop-codemirror.js";

// What follows `this.`, as a snippet, with the ID of its text. The most useful come first.
const API = [
  ["memory", "workshop-api-memory"],
  ["disk", "workshop-api-disk"],
  ["reply(${client}, ${reply})", "workshop-api-reply"],
  ["send(${to}, ${message})", "workshop-api-send"],
  ["setTimer(${name}, ${ms})", "workshop-api-set-timer"],
  ["cancelTimer(${name})", "workshop-api-cancel-timer"],
  ["id", "workshop-api-id"],
  ["servers", "workshop-api-servers"],
  ["peers", "workshop-api-peers"],
];
const HANDLERS = [
  ["start()", "workshop-api-start"],
  ["request(client, op)", "workshop-api-request"],
  ["message(from, m)", "workshop-api-message"],
  ["timer(name)", "workshop-api-timer"],
];
const CONSOLE = [["log(${text})", "workshop-api-log"]];

const nameOf = snippet => snippet.split("(")[0];
const signatureOf = snippet => snippet.replace(/[${}]/g, "");

const COLORS = cm.HighlightStyle.define([
  { tag: [cm.tags.keyword, cm.tags.self], color: "var(--k-append-ink)" },
  { tag: cm.tags.string, color: "var(--k-vote-ink)" },
  { tag: [cm.tags.number, cm.tags.bool, cm.tags.null], color: "var(--k-request-vote-ink)" },
  { tag: cm.tags.comment, color: "var(--ink-3)" },
  { tag: cm.tags.function(cm.tags.propertyName), color: "var(--accent)" },
]);

const THEME = cm.EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", background: "var(--surface)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.55", scrollbarWidth: "thin" },
  ".cm-content": { padding: "10px 0" },
  ".cm-cursor": { borderColor: "var(--ink)" },
  ".cm-gutters": { border: "0", background: "var(--surface)", color: "var(--ink-3)" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "36px", paddingRight: "8px" },
  ".cm-activeLine": { background: "transparent" },
  "&.cm-focused .cm-activeLine": { background: "color-mix(in srgb, var(--accent) 9%, transparent)" },
  ".cm-selectionBackground": { background: "color-mix(in srgb, var(--accent) 24%, transparent) !important" },
  ".cm-lintRange-error": { background: "var(--lost-wash)", textDecoration: "underline wavy var(--lost)" },
  ".cm-tooltip": { border: "1px solid var(--line-strong)", borderRadius: "6px", background: "var(--surface)" },
  ".cm-tooltip-autocomplete > ul > li[aria-selected]": { background: "var(--accent)", color: "var(--on-accent)" },
  ".cm-completionDetail": { marginLeft: "0", fontStyle: "normal" },
  ".help, .cm-tooltip.cm-completionInfo, .cm-diagnostic": { maxWidth: "320px", padding: "6px 10px", font: "13px/20px var(--sans)" },
  ".help code": { display: "block", font: "600 12px/20px var(--mono)" },
});

// The entries that fit a position: after `this.`, after `console.`, or as a method of the class.
function entriesAt(state, position) {
  const before = state.sliceDoc(state.doc.lineAt(position).from, position);
  if (before.endsWith("this.")) return API;
  if (before.endsWith("console.")) return CONSOLE;
  return cm.syntaxTree(state).resolveInner(position, 0).name === "ClassBody" ? HANDLERS : [];
}

function completions(say) {
  return ({ state, explicit, pos }) => {
    const from = pos - /\w*$/.exec(state.sliceDoc(state.doc.lineAt(pos).from, pos))[0].length;
    const entries = entriesAt(state, from);
    if (entries === HANDLERS && from === pos && !explicit) return null;
    const options = entries.map(([snippet, about], index) => {
      const label = nameOf(snippet), detail = signatureOf(snippet).slice(label.length);
      return cm.snippetCompletion(entries === HANDLERS ? `${snippet} {\n\t\${}\n}` : snippet, { label, detail, info: say(about), boost: 20 - index });
    });
    return { from, options, validFor: /^\w*$/ };
  };
}

function hoverText(say) {
  return cm.hoverTooltip(({ state }, position) => {
    const word = state.wordAt(position);
    const entry = word && entriesAt(state, word.from).find(([snippet]) => nameOf(snippet) === state.sliceDoc(word.from, word.to));
    if (!entry) return null;
    const dom = Object.assign(document.createElement("div"), { className: "help" });
    dom.append(Object.assign(document.createElement("code"), { textContent: signatureOf(entry[0]) }), say(entry[1]));
    return { pos: word.from, end: word.to, above: true, create: () => ({ dom }) };
  });
}

export class Editor {
  #view;
  #extensions; #plain;
  // The learner's own code with its undo history, while other code is shown.
  #own;

  constructor(element, code, { say, onChange, onSave }) {
    const save = () => (onSave(), true);
    this.#plain = [
      cm.lineNumbers(), cm.highlightActiveLine(), cm.EditorView.lineWrapping, THEME, cm.EditorState.readOnly.of(true),
      cm.EditorView.contentAttributes.of({ "aria-label": say("workshop-title"), tabindex: "0" }),
    ];
    this.#extensions = [
      cm.lineNumbers(), cm.history(), cm.drawSelection(), cm.highlightActiveLine(), cm.indentOnInput(), cm.bracketMatching(),
      cm.closeBrackets(), cm.javascript(), cm.syntaxHighlighting(COLORS), THEME, hoverText(say),
      cm.autocompletion({ icons: false, interactionDelay: 0 }), cm.javascriptLanguage.data.of({ autocomplete: completions(say) }),
      cm.keymap.of([
        { key: "Mod-s", run: save }, { key: "Mod-Enter", run: save }, { key: "Tab", run: cm.acceptCompletion }, cm.indentWithTab,
        ...cm.closeBracketsKeymap, ...cm.defaultKeymap, ...cm.historyKeymap,
      ]),
      cm.EditorView.contentAttributes.of({ "aria-label": say("workshop-title"), "aria-description": say("workshop-escape"), tabindex: "0" }),
      cm.EditorView.updateListener.of(update => { if (update.docChanged) onChange(); }),
    ];
    // In a shadow root, CodeMirror adds its styles in a way that the content security policy allows.
    const root = element.attachShadow({ mode: "open" });
    this.#view = new cm.EditorView({ parent: root, root, doc: code, extensions: this.#extensions });
    // The page's shortcuts would take keys away from the editor.
    element.addEventListener("keydown", event => event.stopPropagation());
  }

  get code() {
    return this.#view.state.doc.toString();
  }

  // Whether it shows the learner's own code.
  get isOwn() {
    return !this.#own;
  }

  // Replaces the learner's code, in a way that can be undone.
  replace(code) {
    this.showOwn();
    const changes = { from: 0, to: this.#view.state.doc.length, insert: code };
    this.#view.dispatch({ changes, annotations: cm.isolateHistory.of("full") });
  }

  // Shows code that can't be edited.
  showOther(code) {
    this.#own ??= this.#view.state;
    this.#view.setState(cm.EditorState.create({ doc: code, extensions: [this.#extensions, cm.EditorState.readOnly.of(true)] }));
  }

  /** @param {string} code Code in another language, which can't be edited here. */
  showPlain(code) {
    this.#view.setState(cm.EditorState.create({ doc: code, extensions: this.#plain }));
  }

  showOwn() {
    if (this.#own) this.#view.setState(this.#own);
    this.#own = undefined;
  }

  // Marks a line as wrong. Without a line, it removes the mark.
  mark(number, message) {
    const line = number && this.#line(number);
    const marks = line ? [{ from: line.to - line.text.trimStart().length, to: line.to, severity: "error", message }] : [];
    this.#view.dispatch(cm.setDiagnostics(this.#view.state, marks));
  }

  goTo(number) {
    const { from, to } = this.#line(number);
    this.#view.dispatch({ selection: { anchor: to }, effects: cm.EditorView.scrollIntoView(from, { y: "center" }) });
    this.#view.focus();
  }

  destroy() {
    this.#view.destroy();
  }

  #line(number) {
    const { doc } = this.#view.state;
    return doc.line(Math.min(number, doc.lines));
  }
}
