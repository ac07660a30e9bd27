// Steps through the first events of the sandbox's run, and lists the labels on the stage that can't be read.
const EVENTS_MAX = 60;
const [done] = arguments;
const one = css => document.querySelector(css), all = css => [...document.querySelectorAll(css)];
const seen = element => element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
const problems = new Map();
let looks = 0;

// The glyphs in a line of text are shorter than its box, and it's fine if two boxes touch.
const ink = element => {
  const { left, right, top, bottom } = element.getBoundingClientRect();
  const spare = (bottom - top) * 0.16;
  const stage = element.closest('.drawing').getBoundingClientRect();
  return { left: left + 1, right: right - 1, top: top + spare, bottom: bottom - spare, stage, words: element.textContent.trim() };
};
const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

const unreadable = () => {
  const texts = all('.drawing text').filter(text => text.textContent.trim() && seen(text)).map(ink);
  const glyphs = all('.drawing .flight-ground').filter(seen).map(glyph => {
    const { left, right, top, bottom } = glyph.getBoundingClientRect();
    return { left: left + 3, right: right - 3, top: top + 3, bottom: bottom - 3, words: 'a message' };
  });
  const found = [];
  texts.forEach((text, index) => {
    const { stage } = text;
    if (text.left < stage.left || text.right > stage.right || text.top < stage.top || text.bottom > stage.bottom) {
      found.push(`“${text.words}” is cut off`);
    }
    for (const other of [...texts.slice(index + 1), ...glyphs]) {
      if (meet(text, other)) found.push(`“${text.words}” and “${other.words}” cover each other`);
    }
  });
  for (const story of all('.story')) {
    if (story.scrollHeight > story.clientHeight + 1) found.push(`“${story.textContent}” is cut off`);
  }
  for (const node of all('.drawing [data-node]')) {
    const id = node.dataset.node;
    if (!seen(node.querySelector('.node-name'))) found.push(`${id} has no name`);
    // A person who hasn't asked for anything has an empty caption.
    const words = id.startsWith('c') ? '' : 'text';
    if (!one(`.drawing [data-caption-of="${id}"] ${words}`)) found.push(`${id} has no role`);
  }
  const kinds = new Set(all('.drawing [data-message]').filter(seen).map(message => message.dataset.kind));
  const named = new Set(all('.drawing .flight-name').filter(seen).map(name => name.closest('.flight').querySelector('[data-kind]').dataset.kind));
  for (const kind of kinds) if (!named.has(kind)) found.push(`no ${kind} has a name`);
  return found;
};

const look = async () => {
  looks += 1;
  reportProgress('work');
  let found = unreadable();
  if (found.some(problem => !problems.has(problem))) {
    // Messages can be a frame ahead of the rest of the picture, so only count overlaps that last.
    for (let frame = 0; frame < 12; frame += 1) await new Promise(requestAnimationFrame);
    found = unreadable();
  }
  const at = `event ${one('.clock').dataset.event}`;
  for (const problem of found) if (!problems.has(problem)) problems.set(problem, at);
};

// This counts rounds and frames, and not time, so that a busy machine gets as many as an idle one.
const until = async test => {
  let rounds = 1000, frames = 150;
  do await new Promise(next => setTimeout(next)).then(settled); while (!test() && --rounds);
  // The stage is redrawn after it's resized.
  const fits = svg => Math.abs(svg.viewBox.baseVal.height - svg.parentElement.clientHeight) + Math.abs(svg.viewBox.baseVal.width - svg.parentElement.clientWidth) < 2;
  while (!all('.drawing').every(fits) && --frames) await new Promise(requestAnimationFrame);
};

(async () => {
  await until(() => true);
  await look();
  for (let count = 0; count < EVENTS_MAX; count += 1) {
    const moment = () => `${one('.clock').dataset.event} ${one('.clock').dataset.us}`, before = moment();
    const forward = one('[data-action=forward]');
    if (forward.ariaDisabled === 'true') break;
    forward.click();
    await until(() => moment() !== before);
    await look();
  }
  return [...problems].map(([problem, at]) => `${at}: ${problem}`);
})().then(found => done({ looks, problems: found }), error => done({ error: String(error) }));
