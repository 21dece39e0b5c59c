/*
 * Loaded into a server before all other libraries (LD_PRELOAD): with DETOUR_9082=40000 in its
 * environment, its connections to port 9082 go to port 40000, unless it has bound 9082 itself.
 * Detours compiles it.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

typedef int (*socket_function)(int, const struct sockaddr *, socklen_t);

typedef union {
  struct sockaddr any;
  struct sockaddr_in v4;
  struct sockaddr_in6 v6;
} ip_address;

static _Atomic char bound[1 << 16];

/* Copies an IP address, and returns where the copy has its port; NULL for other addresses. */
static in_port_t *copy_ip(ip_address *copy, const struct sockaddr *address, socklen_t length) {
  if (address == NULL || length < sizeof copy->v4 || length > sizeof *copy) {
    return NULL;
  }
  memcpy(copy, address, length);
  switch (copy->any.sa_family) {
    case AF_INET:
      return &copy->v4.sin_port;
    case AF_INET6:
      return &copy->v6.sin6_port;
    default:
      return NULL;
  }
}

int bind(int fd, const struct sockaddr *address, socklen_t length) {
  ip_address copy;
  in_port_t *port = copy_ip(&copy, address, length);
  int result = ((socket_function)dlsym(RTLD_NEXT, "bind"))(fd, address, length);
  if (result == 0 && port != NULL) {
    bound[*port] = 1;
  }
  return result;
}

int connect(int fd, const struct sockaddr *address, socklen_t length) {
  ip_address copy;
  in_port_t *port = copy_ip(&copy, address, length);
  if (port != NULL && !bound[*port]) {
    char variable[sizeof "DETOUR_65535"];
    snprintf(variable, sizeof variable, "DETOUR_%u", ntohs(*port));
    const char *detour = getenv(variable);
    if (detour != NULL) {
      *port = htons(atoi(detour));
      address = &copy.any;
    }
  }
  return ((socket_function)dlsym(RTLD_NEXT, "connect"))(fd, address, length);
}
