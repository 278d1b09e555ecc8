/** The site's sidebar, which repeats the README's list of pages: a group for each heading under "Manual", with its links. */

interface Group {
  readonly text: string;
  readonly items: readonly { readonly text: string; readonly link: string }[];
}

export function sidebarOf(readme: string): readonly Group[] {
  const [, list = ''] = readme.split(/^## Manual$/m);
  const [, ...sections] = list.split(/^### /m);
  return sections.map((section) => {
    const links = [...section.matchAll(/\[(.+?)\]\((.+?)\)/g)];
    return {
      text: section.slice(0, section.indexOf('\n')),
      items: links.map(([, text = '', link = '']) => ({ text, link })),
    };
  });
}
