// @ts-check
// Draws the recap of a failing run (`recap.rs`). Each event leads to the stage, and each message or write to its line.
import { element } from "./workshop-elements.js";

/** @import { Say, Words } from "./workshop-elements.js" */
/** @typedef {{ event: number, label: string, effects: [Words, { file: string, line: number } | null][] }} RecapEvent */

/**
 * @param {{ turning_point: number | null, events: RecapEvent[] }} recap
 * @param {Say} say
 * @param {{ showEvent(event: number): void, goTo(line: number, file: string): void }} actions
 */
export function drawRecap({ turning_point: point, events }, say, { showEvent, goTo }) {
  /** @param {RecapEvent["effects"][0]} effect */
  const drawEffect = ([words, place]) => element("p", {},
    place && element("button", { "data-action": "effect-line", onclick: () => goTo(place.line, place.file) },
      place.file ? `${place.file}:${place.line}` : say("workshop-line", { line: String(place.line) })),
    element("span", {}, say(words)));
  /** @param {RecapEvent} told */
  const drawEvent = ({ event, label, effects }) => element("div", { class: event && event === point ? "told turning" : "told" },
    element("button", { "data-action": "show-event", title: say("workshop-show-event", { event: String(event) }), onclick: () => showEvent(event) },
      `${event}. ${label}`),
    effects.map(drawEffect));
  return element("div", { class: "code-recap" },
    point !== null && element("p", {}, point ? say("workshop-turning-point", { event: String(point) }) : say("workshop-no-fault-needed")),
    events.filter(({ event }) => event && event === point).map(drawEvent),
    element("details", {}, element("summary", {}, say("workshop-events")), events.filter(told => told.event || told.effects.length).map(drawEvent)));
}
