/*
 * Loaded into a server before all other libraries (LD_PRELOAD), so that its reads of RocksDB's table
 * and blob files take longer. SlowReads compiles it, and shares the control file with it.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

/* Mapped, since opening a file for each read would show in a benchmark's CPU time. */
static struct {
  _Atomic int64_t delay_nanos;
  _Atomic int64_t delayed_reads;
} *control = MAP_FAILED;

__attribute__((constructor)) static void map_control(void) {
  const char *file = getenv("SLOW_READS_CONTROL");
  int fd = file == NULL ? -1 : open(file, O_RDWR | O_CLOEXEC);
  if (fd >= 0) {
    control = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    close(fd);
  }
}

/* Flushes and compactions read sequentially, and read-ahead hides a real disk's latency from them. */
static int in_background(void) {
  char thread[16] = "";
  prctl(PR_GET_NAME, thread);
  return strncmp(thread, "rocksdb:", strlen("rocksdb:")) == 0;
}

static int is_table_or_blob(int fd) {
  char link[64], path[PATH_MAX];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t length = readlink(link, path, sizeof path - 1);
  path[length < 0 ? 0 : length] = 0;
  const char *suffix = strrchr(path, '.');
  return suffix != NULL && (strcmp(suffix, ".sst") == 0 || strcmp(suffix, ".blob") == 0);
}

static void delay(int fd) {
  int before = errno;
  int64_t nanos = control == MAP_FAILED ? 0 : control->delay_nanos;
  if (nanos > 0 && !in_background() && is_table_or_blob(fd)) {
    control->delayed_reads++;
    struct timespec left = {nanos / 1000000000, nanos % 1000000000};
    while (nanosleep(&left, &left) != 0 && errno == EINTR) {
    }
  }
  errno = before;
}

typedef ssize_t (*pread_function)(int, void *, size_t, off64_t);

ssize_t pread64(int fd, void *buffer, size_t count, off64_t offset) {
  static _Atomic pread_function next;
  if (next == NULL) {
    next = (pread_function)dlsym(RTLD_NEXT, "pread64");
  }
  delay(fd);
  return next(fd, buffer, count, offset);
}

ssize_t pread(int fd, void *buffer, size_t count, off_t offset) {
  return pread64(fd, buffer, count, offset);
}
