/** The site's sidebar, which repeats the manual's index: a group for each heading, and the first link of each list item. */

interface Group {
  readonly text: string;
  readonly items: readonly { readonly text: string; readonly link: string }[];
}

export function sidebarOf(index: string): readonly Group[] {
  const [, ...sections] = index.split(/^## /m);
  return sections.map((section) => {
    const links = [...section.matchAll(/^- \[(.+?)\]\((.+?)\)/gm)];
    return {
      text: section.slice(0, section.indexOf('\n')),
      items: links.map(([, text = '', link = '']) => ({ text, link })),
    };
  });
}
