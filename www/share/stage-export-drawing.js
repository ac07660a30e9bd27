// @ts-check
// Redraws an HTML element as SVG shapes and text. The browser has done the layout, so this only measures the result.

import { shapesIn, slider, text, transform } from "./stage-export-content.js";
import { Definitions, borderWidths, decorations, ink, inset, length, outline, path, rgba, rounded, tag } from "./stage-export-shapes.js";

/** @typedef {import("./stage-export-shapes.js").Box} Box */
/** @typedef {{ z: number, markup: string }} Layer A positioned element, which is painted in the order of `z-index`. */
/** @typedef {{ layers: Layer[], clips: string[], decoration?: string, ellipsisAt?: number }} Context */

const LEFT_OUT = ".subjects, dialog, [popover]";
/** The room around the element, for shadows and badges. */
const MARGIN = 12;
const PSEUDO_ELEMENTS = ["before", "after"];
const SUBSTITUTE_STYLES = `display position inset width height box-sizing margin padding border-top border-right border-bottom
  border-left border-radius background box-shadow color opacity font-size font-weight font-family font-style line-height white-space
  vertical-align text-align flex order align-self justify-self place-items place-content grid-area transform transform-origin translate
  rotate scale clip-path mask-image z-index visibility`.split(/\s+/);

/** A constructed style sheet is allowed by the content security policy, unlike a `style` element. */
const whileMeasuring = new CSSStyleSheet();
whileMeasuring.replaceSync(PSEUDO_ELEMENTS.map(name => `[data-without-${name}]::${name} { display: none !important; }`).join(""));

/** @type {Promise<string> | undefined} */
let fontFace;

/**
 * Returns a complete SVG file, which refers to nothing outside itself.
 * @param {HTMLElement} element
 */
export async function draw(element) {
  // If the font can't be loaded, the picture uses the next one in the list, as the page does.
  const font = await (fontFace ??= embeddedFonts()).catch(() => {
    fontFace = undefined;
    return "";
  });
  if (!element.checkVisibility()) throw new Error("The stage isn't on the screen, so there's nothing to save.");
  if (!document.adoptedStyleSheets.includes(whileMeasuring)) document.adoptedStyleSheets.push(whileMeasuring);
  for (const animation of element.getAnimations({ subtree: true })) {
    const ends = animation.effect?.getComputedTiming().endTime !== Infinity;
    if (ends && animation.playState === "running") animation.finish();
  }
  const drawing = new Drawing(element);
  const shapes = drawing.element(element, { layers: [], clips: [] });
  const { width, height } = drawing;
  const definitions = tag("defs", {}, tag("style", {}, font) + [...drawing.definitions.byId.values()].join(""));
  const background = tag("rect", { width, height, ...ink("fill", getComputedStyle(document.body).backgroundColor) });
  const root = { xmlns: "http://www.w3.org/2000/svg", width, height, viewBox: `0 0 ${width} ${height}`, "xml:space": "preserve" };
  const rendering = { "xml:lang": document.documentElement.lang, "text-rendering": "geometricPrecision" };
  return { svg: tag("svg", { ...root, ...rendering }, definitions + background + shapes), width, height };
}

async function embeddedFonts() {
  const faces = [["Figtree", "300 900"], ["Shantell", "600"]].map(async ([family, weight]) => {
    const response = await quorumFetch(new URL(`fonts/${family.toLowerCase()}.woff2`, import.meta.url));
    if (!response.ok) throw new Error(`The font's request failed with status ${response.status}.`);
    const bytes = btoa(String.fromCharCode(...new Uint8Array(await response.arrayBuffer())));
    return `@font-face{font-family:${family};font-weight:${weight};src:url(data:font/woff2;base64,${bytes})}`;
  });
  return (await Promise.all(faces)).join("");
}

class Drawing {
  definitions = new Definitions();

  /** @param {HTMLElement} root */
  constructor(root) {
    const { left, top, right, bottom } = root.getBoundingClientRect();
    const start = root.querySelector(":scope > .subjects")?.getBoundingClientRect().bottom || top;
    this.root = root;
    // A lecture is zoomed. Rectangles include the zoom, but styles don't.
    this.zoom = root.currentCSSZoom ?? 1;
    this.left = Math.round(left / this.zoom) - MARGIN;
    this.top = Math.round(start / this.zoom) - MARGIN;
    this.width = Math.round((right - left) / this.zoom) + 2 * MARGIN;
    this.height = Math.round((bottom - start) / this.zoom) + 2 * MARGIN;
  }

  /** @param {DOMRect} rectangle */
  place = ({ x, y, width, height }) => {
    const { zoom, left, top } = this;
    return { x: x / zoom - left, y: y / zoom - top, width: width / zoom, height: height / zoom };
  };

  /**
   * Returns the element's markup, or adds it to the context's layers if it's painted out of order.
   * @param {Element} element
   * @param {Context} context
   * @returns {string}
   */
  element(element, context) {
    if (!(element instanceof HTMLElement || element instanceof SVGSVGElement) || element.matches(LEFT_OUT)) return "";
    const style = getComputedStyle(element);
    if (style.display === "contents") return this.children(element, style, context);
    const isForScreenReaders = style.clipPath === "inset(50%)" || style.clip !== "auto";
    if (!element.checkVisibility() || style.opacity === "0" || isForScreenReaders) return "";

    const isMoved = [style.transform, style.translate, style.rotate, style.scale].some(value => value !== "none");
    const hasEffect = style.opacity !== "1" || style.filter !== "none" || style.clipPath !== "none";
    const isGroup = element === this.root || isMoved || hasEffect || style.zIndex !== "auto" || style.isolation === "isolate";
    const isLayer = element !== this.root && (isGroup || style.position !== "static");
    const layer = { z: Number(style.zIndex) || 0, markup: "" };
    if (isLayer) context.layers.push(layer);
    const inner = isGroup ? { ...context, layers: [], clips: [] } : context;

    let markup = this.upright(element, style, box => {
      let content = this.box(element, style, box, inner);
      if (!isGroup) return content;
      const layers = inner.layers.sort((a, b) => a.z - b.z);
      content += layers.map(({ markup }) => markup).join("");
      const polygon = /^polygon\((.*)\)$/.exec(style.clipPath)?.[1].split(", ").map(point => point.split(" "));
      const points = polygon?.map(([x, y]) => `${box.x + length(x, box.width)} ${box.y + length(y, box.height)}`);
      return points ? this.definitions.clip(`M${points.join("L")}Z`, content) : content;
    });
    if (hasEffect && markup) {
      markup = tag("g", { opacity: style.opacity, style: style.filter === "none" ? undefined : `filter:${style.filter}` }, markup);
    }
    if (!isLayer) return markup;
    layer.markup = context.clips.reduce((content, clip) => this.definitions.clip(clip, content), markup);
    return "";
  }

  /**
   * Measures a rotated or scaled element without its transform, and applies the transform to the markup instead.
   * @param {HTMLElement | SVGSVGElement} element
   * @param {CSSStyleDeclaration} style
   * @param {(box: Box) => string} paint
   */
  upright(element, style, paint) {
    const measure = () => rounded(this.place(element.getBoundingClientRect()), style);
    if (style.transform === "none" && style.rotate === "none" && style.scale === "none") return paint(measure());
    const [scaleX, scaleY = scaleX] = style.scale === "none" ? [1] : style.scale.split(" ").map(Number);
    const matrix = new DOMMatrix().rotate(parseFloat(style.rotate) || 0).scale(scaleX, scaleY).multiply(new DOMMatrix(style.transform));
    if (matrix.a === 1 && matrix.b === 0 && matrix.c === 0 && matrix.d === 1) return paint(measure());

    const [originX, originY] = style.transformOrigin.split(" ").map(parseFloat);
    const before = element.style.cssText;
    for (const name of ["transition", "transform", "rotate", "scale"]) element.style.setProperty(name, "none", "important");
    try {
      const box = measure();
      const [x, y] = [box.x + originX, box.y + originY];
      return tag("g", { transform: transform(new DOMMatrix().translate(x, y).multiply(matrix).translate(-x, -y)) }, paint(box));
    } finally {
      // The transform has to be back before transitions are, or it would be animated.
      element.style.cssText = `${before};transition:none!important`;
      element.getBoundingClientRect();
      element.style.cssText = before;
    }
  }

  /**
   * @param {HTMLElement | SVGSVGElement} element
   * @param {CSSStyleDeclaration} style
   * @param {Box} box
   * @param {Context} context
   */
  box(element, style, box, context) {
    const padding = inset(box, borderWidths(style));
    const isInline = style.display === "inline" && element instanceof HTMLElement;
    const clip = style.overflowX !== "visible" && !isInline ? path(padding) : undefined;
    const isCut = clip && style.textOverflow === "ellipsis" && element.scrollWidth > element.clientWidth;
    const children = this.children(element, style, {
      layers: context.layers,
      clips: clip ? [...context.clips, clip] : context.clips,
      decoration: style.textDecorationLine === "none" ? context.decoration : style.textDecorationLine,
      ellipsisAt: isCut ? padding.x + padding.width - parseFloat(style.paddingRight) : context.ellipsisAt,
    });
    if (style.visibility !== "visible") return children;
    const content = this.replaced(element, style, padding) + children;
    const boxes = isInline ? [...element.getClientRects()].map(line => rounded(this.place(line), style)) : [box];
    return (
      boxes.map(part => decorations(part, style, this.definitions)).join("") +
      (clip ? this.definitions.clip(clip, content) : content) +
      (element.matches(":focus-visible") ? "" : outline(box, style))
    );
  }

  /** @type {(element: Element, style: CSSStyleDeclaration, box: Box) => string} */
  replaced(element, style, box) {
    const { x, y, width, height } = box;
    if (element instanceof SVGSVGElement) {
      const toDrawing = new DOMMatrix().translate(-this.left, -this.top).scale(1 / this.zoom);
      const matrix = toDrawing.multiply(DOMMatrix.fromMatrix(element.getScreenCTM() ?? undefined));
      return tag("g", { transform: transform(matrix) }, shapesIn(element, this.definitions));
    }
    if (element instanceof HTMLCanvasElement) return tag("image", { x, y, width, height, href: element.toDataURL() });
    return element instanceof HTMLInputElement && element.type === "range" ? slider(element, box, style) : "";
  }

  /** @type {(element: Element, style: CSSStyleDeclaration, context: Context) => string} */
  children(element, style, context) {
    if (element instanceof SVGSVGElement) return "";
    const before = this.pseudoElement(element, "before", context);
    const children = [...(element.shadowRoot ?? element).childNodes].map(child => {
      if (child instanceof Element) return this.element(child, context);
      return child instanceof Text && style.visibility === "visible" ? text(child, { ...context, style }, this.place) : "";
    });
    return before + children.join("") + this.pseudoElement(element, "after", context);
  }

  /**
   * A pseudo-element can't be measured, so a real element replaces it for a moment.
   * @type {(element: Element, name: string, context: Context) => string}
   */
  pseudoElement(element, name, context) {
    const style = getComputedStyle(element, `::${name}`);
    if (style.content === "none" || style.content === "normal" || style.display === "none") return "";
    const words = /^"((?:[^"\\]|\\.)*)"/.exec(style.content)?.[1].replace(/\\(.)/g, "$1") ?? "";
    const isPainted = rgba(style.backgroundColor)[3] > 0 || style.backgroundImage !== "none" || style.boxShadow !== "none";
    if (!words && !isPainted && !borderWidths(style).some(Boolean)) return "";
    const substitute = document.createElement("pseudo-element");
    substitute.textContent = words;
    substitute.style.cssText = `all:unset;${SUBSTITUTE_STYLES.map(property => `${property}:${style.getPropertyValue(property)}`).join(";")}`;
    element.toggleAttribute(`data-without-${name}`, true);
    element.insertBefore(substitute, name === "before" ? element.firstChild : null);
    try {
      return this.element(substitute, context);
    } finally {
      substitute.remove();
      element.removeAttribute(`data-without-${name}`);
    }
  }
}
