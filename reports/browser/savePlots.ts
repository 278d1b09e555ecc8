/** Saves a chart as it is shown, in the format of the button that was pressed below it. */
import { standalone } from '../bench/standalone.ts';

/** About 300 dots per inch, across a page. */
const scale = 3;

async function asPng(svgUrl: string): Promise<string> {
  const image = new Image();
  image.src = svgUrl;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = scale * image.width;
  canvas.height = scale * image.height;
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.toDataURL('image/png');
}

async function save(chart: Element, format: string): Promise<void> {
  const svgUrl = `data:image/svg+xml,${encodeURIComponent(standalone(chart.outerHTML))}`;
  const link = document.createElement('a');
  link.download = `${chart.id}.${format}`;
  link.href = format === 'png' ? await asPng(svgUrl) : svgUrl;
  link.click();
}

export function startSavingPlots(): void {
  document.addEventListener('click', ({ target }) => {
    const button = target instanceof Element ? target.closest<HTMLButtonElement>('.save button') : null;
    const chart = button?.closest('.scroll')?.querySelector('svg');
    if (button && chart) void save(chart, button.value);
  });
}
