/* Linux's own asynchronous I/O. What depends on the file system, such as RWF_NOWAIT, is left out. */
#include "show.h"

static aio_context_t context;
static _Alignas(4096) char block[4096];

static long submit(struct iocb request) {
  static struct iocb kept, *list = &kept;
  kept = request;
  return syscall(SYS_io_submit, context, 1L, &list);
}

/* The result of the next request that ends. */
static long result(void) {
  struct io_event event;
  return syscall(SYS_io_getevents, context, 1L, 1L, &event, NULL) == 1 ? event.res : -1;
}

static struct iocb request(int command, int fd, void *buffer, long length, long offset) {
  return (struct iocb){.aio_lio_opcode = command, .aio_fildes = fd, .aio_buf = (long)buffer, .aio_nbytes = length, .aio_offset = offset};
}

static void ignore(int signal) {}

static void *awaitEvent(void *unused) {
  SHOW(result());
  return NULL;
}

int main(void) {
  int fd = open("file", O_RDWR | O_CREAT | O_TRUNC, 0600), counter = eventfd(0, 0);
  struct io_event got[4];
  SHOW(syscall(SYS_io_setup, 0, &context));
  SHOW(syscall(SYS_io_setup, 8, NULL));
  SHOW(syscall(SYS_io_setup, 8, &context));
  SHOW(syscall(SYS_io_setup, 8, &context));
  /* libaio reads the ring. */
  (void)((volatile int *)context)[4];

  struct iocb first = request(IOCB_CMD_PWRITEV, fd, (struct iovec[]){{"ab", 2}, {"cde", 3}}, 2, 1);
  struct iocb second = request(IOCB_CMD_FDSYNC, fd, NULL, 0, 0), bad = request(IOCB_CMD_PWRITE, 99, block, 1, 0);
  first.aio_data = -2;
  first.aio_rw_flags = RWF_DSYNC;
  first.aio_flags = second.aio_flags = IOCB_FLAG_RESFD;
  first.aio_resfd = second.aio_resfd = counter;
  SHOW(syscall(SYS_io_submit, context, 4L, (struct iocb *[]){&first, &second, &bad, &first}));
  SHOW(events(counter, 0));
  SHOW(syscall(SYS_io_getevents, context, 2L, 4L, got, NULL));
  SHOW(got[0].data == -2 && got[0].obj == (long)&first && got[1].obj == (long)&second);
  SHOW(got[0].res);
  SHOW(got[1].res);
  eventfd_t count;
  SHOW((eventfd_read(counter, &count), count));
  SHOW(lseek(fd, 0, SEEK_CUR));
  SHOW(submit(request(IOCB_CMD_PREAD, fd, block, 100, 2)));
  SHOW(result());
  SHOW(strcmp(block, "bcde"));

  SHOW(submit(bad));
  SHOW(submit(request(IOCB_CMD_PWRITE, open("file", O_RDONLY), block, 1, 0)));
  SHOW(submit(request(IOCB_CMD_PWRITE, fd, block, 1, -1)));
  SHOW(submit(request(IOCB_CMD_FSYNC, fd, block, 1, 0)));
  SHOW(submit(request(IOCB_CMD_NOOP, fd, NULL, 0, 0)));
  SHOW(submit((struct iocb){.aio_fildes = fd, .aio_flags = IOCB_FLAG_RESFD, .aio_resfd = fd}));
  SHOW(submit((struct iocb){.aio_fildes = fd, .aio_reserved2 = 1}));
  SHOW(syscall(SYS_io_submit, context, 0L, NULL));
  SHOW(syscall(SYS_io_submit, context, -1L, NULL));
  SHOW(syscall(SYS_io_submit, context, 1L, NULL));
  SHOW(syscall(SYS_io_cancel, context, &first, got));

  SHOW(syscall(SYS_io_getevents, context, 0L, 4L, got, NULL));
  SHOW(syscall(SYS_io_getevents, context, 2L, 1L, got, NULL));
  submit(request(IOCB_CMD_PWRITE, fd, block, 1, 0));
  SHOW(syscall(SYS_io_getevents, context, 2L, 4L, got, &(struct timespec){0, 1000000}));
  signal(SIGALRM, ignore);
  ualarm(5000, 5000);
  SHOW(result());
  ualarm(0, 0);

  /* A file system without direct I/O uses the page cache. */
  int isDirect = fcntl(fd, F_SETFL, O_DIRECT) == 0;
  SHOW(!isDirect || fcntl(fd, F_GETFL) & O_DIRECT);
  SHOW(fcntl(open(".", O_RDONLY), F_SETFL, O_DIRECT));
  pthread_t thread;
  pthread_create(&thread, NULL, awaitEvent, NULL);
  submit(request(IOCB_CMD_PWRITE, fd, block, sizeof block, 4096));
  pthread_join(thread, NULL);
  fcntl(fd, F_SETFL, 0);
  SHOW(fcntl(fd, F_GETFL) & O_DIRECT);

  if (fork() == 0) _exit(SHOW(submit(second)));
  wait(NULL);
  submit(second);
  SHOW(syscall(SYS_io_destroy, context));
  SHOW(events(counter, 0));
  SHOW(syscall(SYS_io_destroy, context));
  SHOW(result());

  /* Events that nobody collects fill the ring. */
  struct iocb reading = request(IOCB_CMD_PREAD, open("file", O_RDONLY), block, 1, 0);
  context = 0;
  SHOW(syscall(SYS_io_setup, 8, &context));
  for (int count = 0; count < 20000 && submit(reading) == 1; count++) continue;
  SHOW(submit(reading));
}
