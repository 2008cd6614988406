// Rendering helpers for the dashboard. Data from the database is inserted as text, never as markup.

const SVG = 'http://www.w3.org/2000/svg';

/** An element with attributes and children; what is missing is left out. */
export function make(tag, attributes = {}, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

function draw(tag, attributes = {}, ...children) {
  return fill(document.createElementNS(SVG, tag), attributes, children);
}

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined && value !== false && value !== '') element.setAttribute(name, value);
  }
  element.append(...children.flat(Infinity).filter(child => child !== undefined && child !== ''));
  return element;
}

/**
 * Changes only what is different, so that the focus, the selection and the open details stay. An element with a data-key is reused only
 * for a child with the same key.
 */
export function show(parent, children) {
  const keyOf = node => node.dataset?.key;
  const keys = new Set(children.map(keyOf));
  [...parent.children].filter(old => keyOf(old) && !keys.has(keyOf(old))).forEach(old => old.remove());
  children.forEach((child, i) => {
    const old = parent.childNodes[i];
    if (!old || keyOf(old) !== keyOf(child)) parent.insertBefore(child, old ?? null);
    else if (old.nodeName !== child.nodeName) old.replaceWith(child);
    else if (old.nodeType === Node.TEXT_NODE) {
      if (old.data !== child.data) old.data = child.data;
    } else if (!old.isEqualNode(child)) {
      for (const {name} of [...old.attributes]) {
        if (!child.hasAttribute(name) && name !== 'open') old.removeAttribute(name);
      }
      for (const {name, value} of child.attributes) {
        if (old.getAttribute(name) !== value && name !== 'open') old.setAttribute(name, value);
      }
      show(old, [...child.childNodes]);
    }
  });
  while (parent.childNodes.length > children.length) parent.lastChild.remove();
}

function scaled(count, units, step) {
  let i = 0;
  for (; count >= step && i < units.length - 1; i++) count /= step;
  return (i && count < 100 ? count.toFixed(1).replace('.0', '') : Math.round(count)) + units[i];
}

export const bytes = count => scaled(count, ['\u00a0B', '\u00a0kB', '\u00a0MB', '\u00a0GB', '\u00a0TB'], 1000);
export const number = count => scaled(count, ['', '\u00a0k', '\u00a0M', '\u00a0G'], 1000);

export function span(ms) {
  if (ms && ms < 1) return Math.round(ms * 1000) + '\u00a0µs';
  if (ms < 1000) return Math.round(ms) + '\u00a0ms';
  return ms < 60000 ? (ms / 1000).toFixed(ms < 10000 ? 2 : 1) + '\u00a0s' : Math.round(ms / 60000) + '\u00a0min';
}

const clockTime = ms => new Date(ms).toLocaleTimeString([], {hour: '2-digit', minute: '2-digit'});

/** The next round number above. */
function ceiling(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 3, 5, 10].find(step => step * power >= value) * power;
}

/**
 * Lines over the same time.
 *
 * @param series each with a name and points, the latest last and null for a gap
 * @param everyMs between two points
 * @param format of a value
 * @param axis its end nowMs, its spanMs, and marks with agoMs, a text and, for an outage, durationMs
 * @param summarize computes the legend's value from the visible points
 */
export function chart(series, everyMs, format, {nowMs, spanMs, marks}, summarize = points => points.at(-1) ?? points.at(-2)) {
  const width = 300;
  const height = 80;
  const lines = series.map(({name, points}, i) =>
    ({name, kind: i ? 'two' : 'one', points: points.slice(-1 - spanMs / everyMs)}));
  const most = ceiling(Math.max(10, ...lines.flatMap(line => line.points)));
  const x = agoMs => Math.max(0, width - agoMs * width / spanMs).toFixed(1);
  const y = value => (height - value / most * (height - 2)).toFixed(1);
  const drawn = lines.map(({kind, points}) => {
    let stroke = '';
    let area = '';
    points.forEach((value, i) => {
      if (value === null) return;
      const left = x((points.length - 1 - i) * everyMs);
      const isFirst = (points[i - 1] ?? null) === null;
      const to = `L${left} ${y(value)}`;
      stroke += (isFirst ? `M${left} ${y(value)}` : '') + to;
      area += (isFirst ? `M${left} ${height}` : '') + to + ((points[i + 1] ?? null) === null ? `V${height}Z` : '');
    });
    return [draw('path', {class: 'area ' + kind, d: area}), draw('path', {class: 'line ' + kind, d: stroke})];
  });
  const grid = [0.5, 1].map(part => draw('path', {class: 'grid', d: `M0 ${y(most * part)}H${width}`}));
  const events = marks.filter(mark => mark.agoMs - (mark.durationMs ?? 0) < spanMs).map(({agoMs, durationMs, text}) =>
    draw('path', durationMs === undefined ? {class: 'mark', d: `M${x(agoMs)} 0V${height}`}
      : {class: 'outage', d: `M${x(agoMs)} 0V${height}H${x(agoMs - durationMs)}V0Z`}, draw('title', {}, text)));
  const legend = ({points}) => (summarize(points) ?? null) === null ? '–' : format(summarize(points));
  const label = lines.map(line => `${line.name} ${legend(line)}, peak ${format(Math.max(0, ...line.points))}`);
  return [
    make('dl', {class: 'legend'}, lines.map(line => make('div', {class: line.kind},
      make('dt', {}, line.name), make('dd', {}, legend(line))))),
    make('figure', {},
      draw('svg', {viewBox: `0 0 ${width} ${height}`, preserveAspectRatio: 'none', role: 'img', 'aria-label': label.join('; ')},
        grid, drawn, events),
      make('span', {class: 'most', 'aria-hidden': 'true'}, format(most)),
      make('figcaption', {}, [1, 0.5, 0].map(part => make('span', {}, clockTime(nowMs - part * spanMs))))),
  ];
}

/** A bar that is filled by a part from 0 to 1. */
export function bar(part, kind = '') {
  return draw('svg', {class: 'bar ' + kind, viewBox: '0 0 100 1', preserveAspectRatio: 'none', 'aria-hidden': 'true'},
    draw('rect', {width: 100, height: 1}),
    draw('rect', {class: 'full', width: (100 * Math.min(1, Math.max(0, part))).toFixed(1), height: 1}));
}
