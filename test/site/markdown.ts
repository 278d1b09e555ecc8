/** Links and headings in the project's Markdown. */

/** The end of a link within the project. It captures the path, which may be empty, and the anchor. */
export const localLink = /\]\(([^)#\s:]*)(?:#([^)]*))?\)/g;

/** As GitHub derives it. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\d _-]/gu, '')
    .replaceAll(' ', '-');
}
