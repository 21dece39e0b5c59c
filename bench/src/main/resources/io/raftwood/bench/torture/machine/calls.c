/*
 * Loaded into a server before all other libraries (LD_PRELOAD), so that its calls of the C library
 * can be delayed, failed or blocked. CallFaults compiles it, and shares the control file with it.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <netdb.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

/* As in CallFaults: a word for each kind of call, with a delay in milliseconds or an effect. */
enum { SYNC, DISK, LOOKUP, LOG, KINDS };
enum { FAIL = -1, HANG = -2 };

/* Mapped, so that a call costs one more load from memory while there is no fault. */
static _Atomic int32_t *control = MAP_FAILED;
static const char *directory;

__attribute__((constructor)) static void map_control(void) {
  const char *file = getenv("TORTURE_CALLS_CONTROL");
  directory = getenv("TORTURE_CALLS_BELOW");
  int fd = file == NULL || directory == NULL ? -1 : open(file, O_RDWR | O_CREAT | O_CLOEXEC, 0644);
  if (fd >= 0 && ftruncate(fd, KINDS * sizeof *control) == 0) {
    control = mmap(NULL, KINDS * sizeof *control, PROT_READ, MAP_SHARED, fd, 0);
  }
  if (fd >= 0) {
    close(fd);
  }
}

static int effect(int kind) {
  return control == MAP_FAILED ? 0 : control[kind];
}

static void sleep_millis(long millis) {
  struct timespec left = {millis / 1000, millis % 1000 * 1000000};
  while (nanosleep(&left, &left) != 0 && errno == EINTR) {
  }
}

/* Waits as long as the control file says; 1 if the call is to fail. */
static int hindered(int kind) {
  while (effect(kind) == HANG) {
    sleep_millis(50);
  }
  int now = effect(kind);
  if (now > 0) {
    sleep_millis(now);
  }
  return now == FAIL;
}

static int within(const char *path, const char *top) {
  size_t length = strlen(top);
  return strncmp(path, top, length) == 0 && (path[length] == '/' || path[length] == 0);
}

static int path_below(long name) {
  const char *path = (const char *)name;
  char top[PATH_MAX];
  return path != NULL &&
         (within(path, directory) || (realpath(directory, top) != NULL && within(path, top)));
}

static int fd_below(long fd) {
  char link[64], path[PATH_MAX];
  snprintf(link, sizeof link, "/proc/self/fd/%d", (int)fd);
  ssize_t length = readlink(link, path, sizeof path - 1);
  path[length < 0 ? 0 : length] = 0;
  return path_below((long)path);
}

#define STRUCK(kind, condition) (effect(kind) != 0 && (condition) && hindered(kind))

/*
 * All these calls take at most six integers or pointers, which travel in registers. So one
 * signature serves them all; the label keeps it apart from the declaration in the headers.
 */
#define WRAP(name, fails)                                                            \
  long wrap_##name(long a, long b, long c, long d, long e, long f) __asm__(#name);   \
  long wrap_##name(long a, long b, long c, long d, long e, long f) {                 \
    static long (*_Atomic next)(long, long, long, long, long, long);                 \
    int before = errno;                                                              \
    if (next == NULL) {                                                              \
      next = (long (*)(long, long, long, long, long, long))dlsym(RTLD_NEXT, #name);  \
    }                                                                                \
    if (fails) {                                                                     \
      errno = EIO;                                                                   \
      return -1;                                                                     \
    }                                                                                \
    errno = before;                                                                  \
    return next(a, b, c, d, e, f);                                                   \
  }

#define OF_FD(name) WRAP(name, STRUCK(DISK, fd_below(a)))
#define OF_PATH(name) WRAP(name, STRUCK(DISK, path_below(a)))
#define OF_PATH_AT(name) WRAP(name, STRUCK(DISK, path_below(b) || fd_below(a)))
#define OF_SYNC(name) WRAP(name, STRUCK(DISK, fd_below(a)) || STRUCK(SYNC, fd_below(a)))
#define OF_WRITE(name) \
  WRAP(name, STRUCK(DISK, fd_below(a)) || STRUCK(LOG, (int)a == STDOUT_FILENO || (int)a == STDERR_FILENO))
#define AND_64(wrap, name) wrap(name) wrap(name##64)

OF_SYNC(fsync) OF_SYNC(fdatasync) OF_SYNC(sync_file_range)
OF_WRITE(write) OF_WRITE(writev)
OF_FD(read) OF_FD(readv) AND_64(OF_FD, pread) AND_64(OF_FD, pwrite) AND_64(OF_FD, sendfile)
AND_64(OF_FD, ftruncate) AND_64(OF_FD, fallocate) AND_64(OF_FD, posix_fallocate)
AND_64(OF_FD, fstat) AND_64(OF_FD, fstatfs) AND_64(OF_FD, fstatvfs)
AND_64(OF_PATH, open) OF_PATH(__open_2) AND_64(OF_PATH, fopen) OF_PATH(opendir) OF_PATH(access)
AND_64(OF_PATH, stat) AND_64(OF_PATH, lstat) AND_64(OF_PATH, statfs) AND_64(OF_PATH, statvfs)
OF_PATH(rename) OF_PATH(link) OF_PATH(unlink) OF_PATH(remove) OF_PATH(mkdir) OF_PATH(rmdir)
AND_64(OF_PATH_AT, openat) AND_64(OF_PATH_AT, fstatat) OF_PATH_AT(statx)
OF_PATH_AT(renameat) OF_PATH_AT(unlinkat)

/* RocksDB is built against a glibc whose stat and fstat have these names. */
WRAP(__xstat, STRUCK(DISK, path_below(b)))
WRAP(__fxstat, STRUCK(DISK, fd_below(b)))

/* A node's name spells its address. Any other name is this machine's: no resolver is ever asked. */
int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints,
                struct addrinfo **found) {
  __typeof__(&getaddrinfo) next = (__typeof__(&getaddrinfo))dlsym(RTLD_NEXT, "getaddrinfo");
  struct addrinfo numeric = hints == NULL ? (struct addrinfo){0} : *hints;
  numeric.ai_flags |= AI_NUMERICHOST;
  unsigned char part[4];
  char address[16];
  if (name == NULL || sscanf(name, "ip-%hhu-%hhu-%hhu-%hhu", part, part + 1, part + 2, part + 3) != 4) {
    return next(name, service, &numeric, found) == 0 ? 0 : next("127.0.0.1", service, &numeric, found);
  }
  snprintf(address, sizeof address, "%d.%d.%d.%d", part[0], part[1], part[2], part[3]);
  return hindered(LOOKUP) ? EAI_AGAIN : next(address, service, &numeric, found);
}
