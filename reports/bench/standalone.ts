/**
 * Makes a chart of the page into an SVG file for a document. Word processors know neither the page's classes nor CSS variables,
 * so each class becomes plain attributes, for white paper. The page's script uses this too, to save a plot.
 */

type Attributes = Readonly<Record<string, string | number>>;

export const dashPatterns = ['none', '8 4', '2 3', '10 3 2 3', '4 6', '16 4'];

const [ink, grey, pale] = ['#111111', '#555555', '#dddddd'];
/** They differ in lightness too. Shapes and dashes tell lines apart without them. */
const colours = ['#0b4f9e', '#d9730d', '#1b8a4b', '#b3246b', ink, '#8a8a8a'];

/** Of an element's classes, a later one here overrides an earlier one. */
const looks: readonly (readonly [className: string, Attributes])[] = [
  ['chart', { xmlns: 'http://www.w3.org/2000/svg', 'font-family': 'Arial, sans-serif', 'font-size': 12 }],
  ['paper', { fill: '#ffffff' }],
  ['plot-title', { 'font-size': 14, 'font-weight': 'bold' }],
  ['tick', { fill: '#333333' }],
  ['grid', { stroke: pale }],
  ['band', { fill: '#c9e6cf' }],
  ...colours.map((colour, at) => [`colour-${at}`, { stroke: colour, fill: colour }] as const),
  ...dashPatterns.map((pattern, at) => [`dashes-${at}`, { 'stroke-dasharray': pattern }] as const),
  ['line', { fill: 'none', 'stroke-width': 1.5 }],
  ['interval', { 'stroke-dasharray': 'none', 'stroke-width': 1.3 }],
  ['hollow', { fill: '#ffffff' }],
  ['leader', { stroke: grey, 'stroke-width': 0.7 }],
  ['front', { fill: 'none', stroke: grey, 'stroke-width': 1.5, 'stroke-dasharray': '4 3' }],
  ['required', { stroke: '#b42318', 'stroke-width': 1.5 }],
  ['dot', { fill: '#ffffff', stroke: grey, 'stroke-width': 1.5 }],
  ['dot unbeaten', { fill: '#8fb8e8' }],
  ['dot excluded', { fill: '#999999', stroke: 'none' }],
  ['dot chosen', { fill: '#14602f', stroke: ink }],
  ['dot recommended', { fill: '#14602f', stroke: ink }],
  ['dot broken', { 'stroke-dasharray': '2 2' }],
  ['line recommended', { 'stroke-width': 3 }],
  ['line-name', { fill: ink, stroke: 'none' }],
  ['line-name recommended', { 'font-weight': 'bold' }],
  ['line-name chosen', { 'font-weight': 'bold' }],
];

/** `markup` is an `<svg>` element as Preact or a browser writes it, with each `<`, `>` and `"` of an attribute escaped. */
export function standalone(markup: string): string {
  const plain = markup.replace(/(<\w+[^<>]*?) class="([^"]*)"/g, (_, start: string, names: string) => {
    const own = names.split(' ');
    const matching = looks.filter(([wanted]) => wanted.split(' ').every((name) => own.includes(name)));
    const attributes = new Map(matching.flatMap(([, look]) => Object.entries(look)));
    return start + [...attributes].map(([name, value]) => ` ${name}="${value}"`).join('');
  });
  // XML does not know this entity, which a browser writes.
  return `<?xml version="1.0" encoding="UTF-8"?>\n${plain.replaceAll('&nbsp;', '\u00a0')}\n`;
}
