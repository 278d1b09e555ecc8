/** The outline of a page as text: headings, panels, the titles and descriptions of diagrams, and table headings. */

const landmarks =
  /<(section|article|header|nav|h1|h2|h3|title|desc|summary|caption|th|p class="(?:lead|explanation|note|warning)")([^>]*)>([^<]*)/g;

const entities: Readonly<Record<string, string>> = { '&lt;': '<', '&gt;': '>', '&amp;': '&', '&quot;': '"' };

/** Decodes the HTML entities in a text. */
export function decoded(text: string): string {
  return text.replace(/&(?:lt|gt|amp|quot);/g, (entity) => entities[entity] ?? entity);
}

export function outlineOf(html: string): string {
  const body = html.slice(html.indexOf('<body>')).replace(/<script[^]*?<\/script>/g, '');
  const lines = [...body.matchAll(landmarks)].map(([, element = '', attributes = '', text = '']) => {
    const [, id] = / id="([^"]*)"/.exec(` ${attributes}`) ?? [];
    const name = element.replace(/ class="(.*)"/, '.$1');
    return `${name}${id === undefined ? '' : `#${id}`} ${decoded(text).trim()}`.trim();
  });
  // The tooltips of bars and bands depend on the seed, so keep only one of each kind.
  const seen = new Set<string>();
  const kept = lines.filter((line) => {
    const kind = line.replace(/\d[\d,.]*/g, 'N');
    return (
      !line.startsWith('title') || line.includes('#') || (!seen.has(kind) && seen.add(kind) !== undefined)
    );
  });
  return `${kept.join('\n')}\n`;
}

/** The script elements of a page, including embedded data. */
export function scriptsOf(html: string): { attributes: string; text: string }[] {
  return [...html.matchAll(/<script([^>]*)>([^]*?)<\/script>/g)].map(([, attributes = '', text = '']) => ({
    attributes,
    text,
  }));
}
