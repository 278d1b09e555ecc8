/** Keeps a node's folders under other names, while it runs with new ones. The node must be down for each call. */
import { existsSync, renameSync } from 'node:fs';
import { removeKept } from '../sandbox/temporaryFolders.ts';

export class KeptFiles {
  /** Empty while the node has its own. */
  private folders: readonly string[] = [];

  /** Afterwards, none of these folders exists. */
  setAside(folders: readonly string[]): void {
    this.putBack();
    for (const folder of folders) {
      if (existsSync(folder)) renameSync(folder, keptAs(folder));
      this.folders = [...this.folders, folder];
    }
  }

  /** Removes whatever has taken their place. */
  putBack(): void {
    for (const folder of this.folders) {
      removeKept(folder);
      if (existsSync(keptAs(folder))) renameSync(keptAs(folder), folder);
    }
    this.folders = [];
  }
}

function keptAs(folder: string): string {
  return `${folder}.kept`;
}
