// @ts-check
// Encodes frames as a GIF with one palette, in which each frame only has the pixels that changed.

import { GIFEncoder, quantize } from "./stage-export-gifenc.js";

/** The palette's last index. It keeps the previous frame's pixel. */
const UNCHANGED = 255;
/** The most common colors stay exact, because quantizing would merge similar backgrounds. */
const EXACT_COLORS = 96;
/** GIF's disposal method that leaves a frame in place under the next one. */
const KEEP = 1;

export class Frames {
  /** @type {{ places: Uint32Array, colors: Uint32Array, ms: number }[]} */
  #changes = [];
  /** @type {Uint32Array | undefined} */
  #previous;
  /** @type {Map<number, number>} */
  #counts = new Map();

  /**
   * @param {ImageData} image
   * @param {number} ms
   */
  add(image, ms) {
    const pixels = new Uint32Array(image.data.buffer);
    const previous = this.#previous;
    const changed = new Uint32Array(pixels.length);
    let count = 0;
    for (let place = 0; place < pixels.length; place++) {
      if (!previous || pixels[place] !== previous[place]) changed[count++] = place;
    }
    this.#previous = pixels;
    if (count === 0) {
      this.#changes[this.#changes.length - 1].ms += ms;
      return;
    }
    const places = changed.slice(0, count);
    const colors = places.map(place => pixels[place]);
    for (const color of colors) this.#counts.set(color, (this.#counts.get(color) ?? 0) + 1);
    this.#changes.push({ places, colors, ms });
  }

  /**
   * @param {number} width
   * @param {number} height
   */
  encode(width, height) {
    const palette = this.#palette();
    const indexes = new Map([...this.#counts.keys()].map(color => [color, nearest(palette, channels(color))]));
    while (palette.length <= UNCHANGED) palette.push([0, 0, 0]);
    const gif = GIFEncoder();
    const shown = new Uint8Array(width * height).fill(UNCHANGED);
    this.#changes.forEach(({ places, colors, ms }, number) => {
      const frame = new Uint8Array(width * height).fill(UNCHANGED);
      places.forEach((place, at) => {
        const index = indexes.get(colors[at]) ?? 0;
        if (index !== shown[place]) frame[place] = shown[place] = index;
      });
      const options = number === 0 ? { palette } : { transparent: true, transparentIndex: UNCHANGED };
      // Browsers show a frame for 100 ms if it asks for less than 20.
      gif.writeFrame(frame, width, height, { ...options, delay: Math.max(20, ms), dispose: KEEP });
    });
    gif.finish();
    return new Blob([gif.bytes()], { type: "image/gif" });
  }

  /** @returns {number[][]} */
  #palette() {
    const colors = [...this.#counts].sort((a, b) => b[1] - a[1]).map(([color]) => color);
    const rare = new Uint8Array(Uint32Array.from(colors.slice(EXACT_COLORS)).buffer);
    const approximate = rare.length > 0 ? quantize(rare, UNCHANGED - EXACT_COLORS) : [];
    return [...colors.slice(0, EXACT_COLORS).map(channels), ...approximate];
  }
}

/** @param {number} color */
function channels(color) {
  return [color & 255, (color >> 8) & 255, (color >> 16) & 255];
}

/**
 * @param {number[][]} palette
 * @param {number[]} color
 */
function nearest(palette, [red, green, blue]) {
  let best = 0;
  let least = Infinity;
  palette.forEach((other, index) => {
    const distance = (other[0] - red) ** 2 + (other[1] - green) ** 2 + (other[2] - blue) ** 2;
    if (distance < least) [best, least] = [index, distance];
  });
  return best;
}
