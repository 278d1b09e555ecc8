/** The descriptors of a process. Each is also open for real, if only as a placeholder, so Linux numbers them and keeps their flags. */
import { message } from '../../../contract/messages/index.ts';
import { Unsupported } from '../../machine.ts';
import { errno, fail } from '../errors.ts';
import { sharedLayout } from '../sharedPage.ts';
import type { OpenFile } from './openFile.ts';

export class DescriptorTable {
  private readonly files = new Map<number, OpenFile>();

  constructor(inherited?: DescriptorTable) {
    for (const [fd, file] of inherited?.files ?? []) this.set(fd, file);
  }

  numbers(): number[] {
    return [...this.files.keys()];
  }

  find(fd: number): OpenFile | undefined {
    return this.files.get(fd);
  }

  get(fd: number): OpenFile {
    return this.files.get(fd) ?? fail(errno.EBADF);
  }

  /** Takes the result of a real call that opens a descriptor, and returns it. An error changes nothing. */
  set(fd: number, file: OpenFile): number {
    if (fd < 0) return fd;
    file.retain();
    this.close(fd);
    this.files.set(fd, file);
    // A real run may allow many more, so the program is not left to fail with EMFILE.
    if (this.files.size >= sharedLayout.descriptor)
      throw new Unsupported(message('descriptor-limit', { limit: this.files.size }));
    return fd;
  }

  /** Returns whether it was open. */
  close(fd: number): boolean {
    this.files.get(fd)?.release();
    return this.files.delete(fd);
  }

  closeAll(): void {
    for (const fd of this.files.keys()) this.close(fd);
  }
}
