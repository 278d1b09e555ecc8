/** Saves a chart as a PNG file when the button below it is pressed. */
import { standalone } from '../bench/standalone.ts';

/** About 300 dots per inch, across a page. */
const scale = 3;

async function save(chart: Element): Promise<void> {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(standalone(chart.outerHTML))}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = scale * image.width;
  canvas.height = scale * image.height;
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const link = document.createElement('a');
  link.download = `${chart.id}.png`;
  link.href = canvas.toDataURL('image/png');
  link.click();
}

/** Listens on the document, because the controls replace some charts. */
export function startSavingPlots(): void {
  document.addEventListener('click', ({ target }) => {
    const button = target instanceof Element ? target.closest('button.save') : null;
    const chart = button?.parentElement?.querySelector('svg');
    if (chart) void save(chart);
  });
}
