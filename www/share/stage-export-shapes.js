// @ts-check
// Writes SVG markup for colors and for CSS boxes: backgrounds, borders, outlines and shadows.

/** @typedef {{ x: number, y: number, width: number, height: number }} Rectangle */
/** @typedef {Rectangle & { radii: number[] }} Box The radii go clockwise from the top left. */
/** @typedef {Record<string, string | number | null | undefined>} Attributes */

const SIDES = ["top", "right", "bottom", "left"];
const CORNERS = ["top-left", "top-right", "bottom-right", "bottom-left"];
/** A blurred shadow is this many translucent shapes, because slide programs ignore filters. */
const BLUR_STEPS = 6;

/** Converts colors and measures fonts. */
export const probe = /** @type {OffscreenCanvasRenderingContext2D} */ (
  new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true })
);
/** @type {Map<string, number[]>} */
const knownColors = new Map();

/** @param {number} number */
export const round = number => Math.round(number * 100) / 100;

/** @param {string} text */
export const escape = text => text.replace(/[&<>"]/g, character => `&#${character.charCodeAt(0)};`);

/**
 * @param {string} name
 * @param {Attributes} attributes Those without a value are left out.
 */
export function tag(name, attributes, content = "") {
  const written = Object.entries(attributes)
    .filter(([, value]) => value !== undefined && value !== null && value !== "")
    .map(([key, value]) => ` ${key}="${typeof value === "number" ? round(value) : escape(String(value))}"`);
  return `<${name}${written.join("")}${content ? `>${content}</${name}>` : "/>"}`;
}

/**
 * Returns a color's red, green and blue from 0 to 255, and its opacity from 0 to 1.
 * @param {string} color
 */
export function rgba(color) {
  let known = knownColors.get(color);
  if (!known) {
    probe.clearRect(0, 0, 1, 1);
    probe.fillStyle = color;
    probe.fillRect(0, 0, 1, 1);
    const [red, green, blue, alpha] = probe.getImageData(0, 0, 1, 1).data;
    knownColors.set(color, (known = [red, green, blue, alpha / 255]));
  }
  return known;
}

/**
 * Returns a color as a hexadecimal number and an opacity, which every program understands.
 * @param {string} property
 * @param {string} color
 * @returns {Attributes}
 */
export function ink(property, color, opacity = 1) {
  if (color === "none" || /^(url|context)/.test(color)) return { [property]: color };
  const [red, green, blue, alpha] = rgba(color);
  const hex = `#${((red << 16) | (green << 8) | blue).toString(16).padStart(6, "0")}`;
  return { [property]: hex, [`${property}-opacity`]: alpha * opacity < 1 ? (alpha * opacity).toFixed(3) : undefined };
}

/**
 * @param {string} value A length in pixels or a percentage.
 * @param {number} whole
 */
export function length(value, whole) {
  return (parseFloat(value) || 0) * (value.endsWith("%") ? whole / 100 : 1);
}

/**
 * @param {Rectangle} rectangle
 * @param {CSSStyleDeclaration} style
 * @returns {Box}
 */
export function rounded(rectangle, style) {
  const side = Math.min(rectangle.width, rectangle.height);
  const radii = CORNERS.map(corner => length(style.getPropertyValue(`border-${corner}-radius`), side));
  const room = radii.map((radius, at) => (at % 2 ? rectangle.height : rectangle.width) / (radius + radii[(at + 1) % 4]) || 1);
  return { ...rectangle, radii: radii.map(radius => radius * Math.min(1, ...room)) };
}

/** @param {CSSStyleDeclaration} style */
export const borderWidths = style => SIDES.map(side => parseFloat(style.getPropertyValue(`border-${side}-width`)) || 0);

/**
 * @param {Box} box
 * @param {number[]} distances One for all sides, or four from the top. Negative ones enlarge the box.
 * @returns {Box}
 */
export function inset({ x, y, width, height, radii }, [top, right = top, bottom = top, left = top]) {
  return {
    x: x + left,
    y: y + top,
    width: Math.max(0, width - left - right),
    height: Math.max(0, height - top - bottom),
    radii: radii.map((radius, at) => radius && Math.max(0, radius - (at === 0 || at === 3 ? left : right))),
  };
}

/** @param {Box} box */
export function path({ x, y, width, height, radii }) {
  const [a, b, c, d] = radii.map(radius => round(Math.min(radius, Math.max(width, height) / 2)));
  const [left, top, right, bottom] = [x, y, x + width, y + height];
  /** @type {(radius: number, toX: number, toY: number) => string} */
  const arc = (radius, toX, toY) => (radius ? `A${radius} ${radius} 0 0 1 ${round(toX)} ${round(toY)}` : "");
  return (
    `M${round(left + a)} ${round(top)}H${round(right - b)}${arc(b, right, top + b)}V${round(bottom - c)}${arc(c, right - c, bottom)}` +
    `H${round(left + d)}${arc(d, left, bottom - d)}V${round(top + a)}${arc(a, left + a, top)}Z`
  );
}

/** @type {(outer: Box, inner: Box, paint: Attributes) => string} */
const ring = (outer, inner, paint) => tag("path", { d: path(outer) + path(inner), "fill-rule": "evenodd", ...paint });

/** @type {(d: string, width: number, kind: string, color: string) => string} */
function line(d, width, kind, color) {
  const dashes = { dashed: `${width * 3} ${width * 2}`, dotted: `${width} ${width}` }[kind];
  return tag("path", { d, fill: "none", ...ink("stroke", color), "stroke-width": width, "stroke-dasharray": dashes });
}

/** The definitions that a drawing's shapes refer to. */
export class Definitions {
  /** @type {Map<string, string>} */
  byId = new Map();

  /**
   * @param {string} d The path that stays visible.
   * @param {string} content
   */
  clip(d, content) {
    if (!content) return "";
    const id = `clip-${this.byId.size}`;
    this.byId.set(id, tag("clipPath", { id }, tag("path", { d, "clip-rule": "evenodd" })));
    return tag("g", { "clip-path": `url(#${id})` }, content);
  }
}

/**
 * Returns everything that CSS paints behind an element's content.
 * @param {Box} box
 * @param {CSSStyleDeclaration} style
 * @param {Definitions} definitions
 */
export function decorations(box, style, definitions) {
  if (box.width <= 0 || box.height <= 0) return "";
  const color = rgba(style.backgroundColor)[3] > 0 ? tag("path", { d: path(box), ...ink("fill", style.backgroundColor) }) : "";
  const [outer, inner] = [false, true].map(inside => shadows(box, style, inside, definitions));
  return outer + color + gradients(box, style) + inner + borders(box, style, definitions);
}

/** @type {(box: Box, style: CSSStyleDeclaration) => string} */
export function outline(box, style) {
  const width = parseFloat(style.outlineWidth);
  if (style.outlineStyle === "none" || !width) return "";
  return line(path(inset(box, [-parseFloat(style.outlineOffset) - width / 2])), width, style.outlineStyle, style.outlineColor);
}

/**
 * SVG has no equivalent for most CSS gradients. A program that can't show HTML shows the background color instead.
 * @type {(box: Box, style: CSSStyleDeclaration) => string}
 */
function gradients({ x, y, width, height }, style) {
  if (!style.backgroundImage.includes("gradient(")) return "";
  const copied = ["background-image", "background-size", "background-position", "background-repeat", "border-radius", "mask-image"];
  const css = copied.map(name => `${name}:${style.getPropertyValue(name)};`).join("");
  const html = tag("div", { xmlns: "http://www.w3.org/1999/xhtml", style: `${css}height:${round(height)}px` });
  return tag("foreignObject", { x, y, width, height }, html);
}

/** @type {(box: Box, style: CSSStyleDeclaration, inside: boolean, definitions: Definitions) => string} */
function shadows(box, style, inside, definitions) {
  const padding = inside ? inset(box, borderWidths(style)) : box;
  const around = inset(box, [-100]);
  let shapes = "";
  for (const [, color, numbers, keyword] of [...style.boxShadow.matchAll(/(\w+\([^)]*\))((?: \S+px){4})( inset)?/g)].reverse()) {
    if (Boolean(keyword) !== inside) continue;
    const [right, down, blur, spread] = numbers.trim().split(" ").map(parseFloat);
    const moved = { ...padding, x: padding.x + right, y: padding.y + down };
    const steps = blur ? BLUR_STEPS : 1;
    for (let step = 0; step < steps; step++) {
      const reach = spread + blur * 1.5 * ((step + 0.5) / steps - 0.5);
      const paint = ink("fill", color, 1 / steps);
      shapes += inside ? ring(around, inset(moved, [reach]), paint) : tag("path", { d: path(inset(moved, [-reach])), ...paint });
    }
  }
  if (!inside && rgba(style.backgroundColor)[3] === 1) return shapes;
  return definitions.clip(inside ? path(padding) : path(around) + path(box), shapes);
}

/** @type {(box: Box, style: CSSStyleDeclaration, definitions: Definitions) => string} */
function borders(box, style, definitions) {
  const widths = borderWidths(style);
  if (!widths.some(Boolean)) return "";
  const inner = inset(box, widths);
  const sides = SIDES.map((side, at) => {
    const [kind, color] = ["style", "color"].map(part => style.getPropertyValue(`border-${side}-${part}`));
    if (!widths[at] || rgba(color)[3] === 0) return "";
    if (kind === "solid") return ring(box, inner, ink("fill", color));
    return line(path(inset(box, widths.map(width => width / 2))), widths[at], kind, color);
  });
  if (sides.every((side, at) => side === sides[0] && widths[at])) return sides[0];
  // Each side gets the wedge between its two corners. The wedge reaches inward far enough to cover a rounded corner.
  const half = Math.min(box.width / (widths[1] + widths[3]), box.height / (widths[0] + widths[2]));
  const [from, to] = [box, inset(box, widths.map(width => width * half))].map(({ x, y, width, height }) =>
    [[x, y], [x + width, y], [x + width, y + height], [x, y + height]].map(point => point.map(round).join(" ")));
  return sides.map((side, at) => definitions.clip(`M${from[at]}L${from[(at + 1) % 4]}L${to[(at + 1) % 4]}L${to[at]}Z`, side)).join("");
}
