// Makes writes to `O_DSYNC` files wait as long as syncs do. `@quorate/storage-file` writes its log
// this way, and `delay.c` can't tell such a write from an ordinary one.
//
// Load this library with `LD_PRELOAD`. Go programs bypass it, so `ideal-log.go` makes the same
// call itself.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

static void wait_if_writing_through(int fd) {
  int flags = fcntl(fd, F_GETFL);
  // Syncing an invalid descriptor goes through the delay without touching the disk.
  if (flags >= 0 && (flags & O_DSYNC)) syscall(SYS_fdatasync, -1);
}

ssize_t pwrite64(int fd, const void *data, size_t size, off64_t position) {
  static typeof(pwrite64) *original;
  if (original == NULL) original = dlsym(RTLD_NEXT, "pwrite64");
  wait_if_writing_through(fd);
  return original(fd, data, size, position);
}

ssize_t pwrite(int fd, const void *data, size_t size, off_t position) {
  return pwrite64(fd, data, size, position);
}
