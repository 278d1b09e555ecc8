/** Whether a label fits on the band of a fault. The renderer and the page's script both ask. */

const characterWidth = 6.6;
/** So much of a band stays visible beside its label. */
const margin = 24;

/** The width is in pixels. */
export function bandLabelFits(label: string, width: number): boolean {
  return label.length * characterWidth + margin <= width;
}
