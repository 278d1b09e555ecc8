/*
 * A Node addon that starts a traced process, runs one thread until it stops, and copies memory. It knows the meaning of
 * no system call. tracer.ts documents its functions.
 */
#define _GNU_SOURCE
#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <stdint.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/user.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* Node-API is a stable ABI, so Node's headers need not be installed. */
typedef void *Handle;
int napi_get_cb_info(Handle env, Handle info, size_t *count, Handle *args, Handle *self, void **data);
int napi_get_value_int64(Handle env, Handle value, int64_t *result);
int napi_get_buffer_info(Handle env, Handle value, void **data, size_t *length);
int napi_create_int64(Handle env, int64_t value, Handle *result);
int napi_create_external_arraybuffer(Handle env, void *data, size_t length, void *free, void *hint, Handle *result);
int napi_create_function(Handle env, const char *name, size_t length, Handle (*call)(Handle, Handle), void *data,
                         Handle *result);
int napi_set_named_property(Handle env, Handle object, const char *name, Handle value);

enum { arguments_max = 7, stack_bytes = 8 << 20, watch_interval_us = 20000 };

/* The turn in progress, for the thread that watches it. Between turns, `running_tid` is 0. */
static _Atomic long turn, running_pid, running_tid;

static long system_call(const int64_t *args) {
  return syscall(args[0], args[1], args[2], args[3], args[4], args[5], args[6]);
}

static long read_memory(const int64_t *args) {
  struct iovec there = {(void *)args[1], args[3]}, here = {(void *)args[2], args[3]};
  return process_vm_readv(args[0], &here, 1, &there, 1, 0);
}

static long write_memory(const int64_t *args) {
  struct iovec there = {(void *)args[1], args[3]}, here = {(void *)args[2], args[3]};
  return process_vm_writev(args[0], &here, 1, &there, 1, 0);
}

static long resume(const int64_t *args) {
  long pid = args[0], tid = args[1], request = args[2], signal = args[3], are_changed = args[5];
  struct iovec registers = {(void *)args[4], sizeof(struct user_regs_struct)};
  if (are_changed) ptrace(PTRACE_SETREGSET, tid, NT_PRSTATUS, &registers);
  turn++;
  running_pid = pid;
  running_tid = tid;
  if (request) ptrace(request, tid, 0, signal);
  int status;
  long found = TEMP_FAILURE_RETRY(waitpid(tid, &status, __WALL));
  running_tid = 0;
  if (found < 0) return -1;
  if (WIFSTOPPED(status)) ptrace(PTRACE_GETREGSET, tid, NT_PRSTATUS, &registers);
  return status;
}

/* Points `list` at `count` consecutive strings, and returns what follows them. */
static char *split(char *strings, char **list, long count) {
  for (long at = 0; at < count; at++, strings += strlen(strings) + 1) list[at] = strings;
  list[count] = NULL;
  return strings;
}

/* Only the soft limit, so that the program can raise it as it could for real. */
static int set_limit(int resource, rlim_t value) {
  struct rlimit limit;
  return getrlimit(resource, &limit) || setrlimit(resource, &(struct rlimit){value, limit.rlim_max});
}

/*
 * If the parent has died before this, no signal comes, and the tracer is the process that adopted the child. That one
 * would leave it stopped for ever. Returns 0 on success.
 */
static int tie_to(pid_t parent) {
  return prctl(PR_SET_PDEATHSIG, SIGKILL) || getppid() != parent || ptrace(PTRACE_TRACEME, 0, 0, 0);
}

/* Leaves a new child with nothing of this process's state. Returns 0 on success. */
static int prepare_child(int page, int page_target) {
  const long none[4] = {0};
  setsid();
  umask(022);
  for (int signal = 1; signal < NSIG; signal++) syscall(SYS_rt_sigaction, signal, none, NULL, 8);
  syscall(SYS_rt_sigprocmask, SIG_SETMASK, none, NULL, 8);
  int null = open("/dev/null", O_RDWR);
  if (null < 0 || dup2(page, page_target) < 0) return -1;
  for (int fd = 0; fd < 3; fd++) dup2(null, fd);
#ifdef SYS_close_range
  if (syscall(SYS_close_range, 3, page_target - 1, 0) < 0)
#endif
    for (int fd = 3; fd < page_target; fd++) close(fd);
  return set_limit(RLIMIT_NOFILE, page_target) || set_limit(RLIMIT_STACK, stack_bytes) || set_limit(RLIMIT_CORE, 0) ||
         personality(ADDR_NO_RANDOMIZE) < 0 || prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
}

static long spawn(const int64_t *args) {
  char *paths[3], *argv[args[1] + 1], *env[args[2] + 1];
  split(split(split((char *)args[0], paths, 2), argv, args[1]), env, args[2]);

  /* Otherwise each stop of the child would run Node's handler. */
  struct sigaction on_child;
  sigaction(SIGCHLD, NULL, &on_child);
  on_child.sa_flags |= SA_NOCLDSTOP;
  sigaction(SIGCHLD, &on_child, NULL);

  volatile int failure = 0;
  pid_t parent = getpid();
  pid_t pid = vfork();
  if (pid == 0) {
    if (chdir(paths[0]) == 0 && prepare_child(args[3], args[4]) == 0 && tie_to(parent) == 0)
      execve(paths[1], argv, env);
    failure = errno;
    _exit(127);
  }
  if (failure == 0) return pid;
  waitpid(pid, NULL, 0);
  errno = failure;
  return -1;
}

static void *watch_turns(void *limit_ms) {
  for (long seen = -1, since_ms = 0;; usleep(watch_interval_us)) {
    long current = turn, pid = running_pid, tid = running_tid;
    clockid_t clock;
    struct timespec used;
    if (tid == 0 || clock_getcpuclockid(pid, &clock) || clock_gettime(clock, &used)) continue;
    long used_ms = used.tv_sec * 1000 + used.tv_nsec / 1000000;
    if (current != seen) {
      seen = current;
      since_ms = used_ms;
    } else if (used_ms - since_ms > (long)limit_ms && current == turn) {
      syscall(SYS_tgkill, pid, tid, SIGSTOP);
      seen = -1;
    }
  }
  return NULL;
}

static long limit_turns(const int64_t *args) {
  pthread_t thread;
  return -pthread_create(&thread, NULL, watch_turns, (void *)args[0]);
}

/* An argument is a number, or a Buffer, which stands for its address. Returns the data of the function. */
static void *read_arguments(Handle env, Handle info, int64_t *args) {
  size_t count = arguments_max;
  Handle given[arguments_max];
  void *data, *address;
  napi_get_cb_info(env, info, &count, given, NULL, &data);
  for (size_t at = 0; at < count && at < arguments_max; at++)
    if (napi_get_value_int64(env, given[at], &args[at]) && !napi_get_buffer_info(env, given[at], &address, NULL))
      args[at] = (int64_t)address;
  return data;
}

static Handle call_with_numbers(Handle env, Handle info) {
  int64_t args[arguments_max] = {0};
  long (*function)(const int64_t *) = read_arguments(env, info, args);
  long result = function(args);
  Handle value;
  napi_create_int64(env, result == -1 ? -errno : result, &value);
  return value;
}

static Handle map(Handle env, Handle info) {
  int64_t args[arguments_max] = {0};
  read_arguments(env, info, args);
  void *memory = mmap(NULL, args[1], PROT_READ | PROT_WRITE, MAP_SHARED, args[0], 0);
  Handle value = NULL;
  if (memory != MAP_FAILED) napi_create_external_arraybuffer(env, memory, args[1], NULL, NULL, &value);
  return value;
}

static void add(Handle env, Handle exports, const char *name, Handle (*call)(Handle, Handle), void *data) {
  Handle function;
  napi_create_function(env, name, strlen(name), call, data, &function);
  napi_set_named_property(env, exports, name, function);
}

Handle napi_register_module_v1(Handle env, Handle exports) {
  add(env, exports, "systemCall", call_with_numbers, system_call);
  add(env, exports, "read", call_with_numbers, read_memory);
  add(env, exports, "write", call_with_numbers, write_memory);
  add(env, exports, "resume", call_with_numbers, resume);
  add(env, exports, "spawn", call_with_numbers, spawn);
  add(env, exports, "limitTurns", call_with_numbers, limit_turns);
  add(env, exports, "map", map, NULL);
  return exports;
}
