// Runs a command and delays every packet and disk sync that it or its descendants make. The kernel
// intercepts both, so this works for programs in any language.
//
// Packets arrive from netfilter queue 0, and syncs from a seccomp filter that the command inherits.
// The caller must set up the queue, as `with-delays.ts` does.
//
// Usage: `delay PACKET_MICROSECONDS SYNC_MICROSECONDS COMMAND...`
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <libnetfilter_queue/libnetfilter_queue.h>
#include <linux/filter.h>
#include <linux/netfilter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { CAPACITY = 1 << 16, NS_PER_SECOND = 1000000000 };

// The packets or syncs that are being held back. They all wait equally long, so the oldest one is
// always due first.
struct queue {
  long delay_ns;
  unsigned long released, held;
  struct {
    __u64 id;
    long due_ns;
  } items[CAPACITY];
};
static struct queue packets, syncs;

static void check(int is_ok, const char *action) {
  if (is_ok) return;
  perror(action);
  exit(1);
}

static long now_ns(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * NS_PER_SECOND + now.tv_nsec;
}

static void hold(struct queue *queue, __u64 id) {
  unsigned long slot = queue->held++ % CAPACITY;
  queue->items[slot].id = id;
  queue->items[slot].due_ns = now_ns() + queue->delay_ns;
}

static __u64 release(struct queue *queue) {
  return queue->items[queue->released++ % CAPACITY].id;
}

// Returns how long it is until the oldest item is due, or one second if the queue is empty.
static long remaining_ns(const struct queue *queue) {
  if (queue->released == queue->held) return NS_PER_SECOND;
  long remaining = queue->items[queue->released % CAPACITY].due_ns - now_ns();
  return remaining > 0 ? remaining : 0;
}

static int on_packet(struct nfq_q_handle *source, struct nfgenmsg *message,
                     struct nfq_data *packet, void *context) {
  hold(&packets, ntohl(nfq_get_msg_packet_hdr(packet)->packet_id));
  return 0;
}

static struct nfq_q_handle *intercept_packets(struct nfq_handle *netfilter) {
  struct nfq_q_handle *source = nfq_create_queue(netfilter, 0, on_packet, NULL);
  check(source != NULL, "can't create a netfilter queue (the kernel needs NFQUEUE support)");
  // Leave packets unsegmented and in the kernel, so that delaying them takes little CPU time.
  nfq_set_mode(source, NFQNL_COPY_META, 0);
  nfq_set_queue_flags(source, NFQA_CFG_F_GSO, NFQA_CFG_F_GSO);
  nfq_set_queue_maxlen(source, CAPACITY - 1);
  nfnl_rcvbufsiz(nfq_nfnlh(netfilter), 64 << 20);
  return source;
}

// Returns a file descriptor that's notified of each sync. The sync blocks until we respond.
static int intercept_syncs(void) {
  struct sock_filter rules[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 2, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
  };
  struct sock_fprog filter = {sizeof rules / sizeof *rules, rules};
  // SPEC_ALLOW avoids CPU mitigations that would slow the command down. WAIT_KILLABLE_RECV stops
  // Go's preemption signals from restarting the delay.
  int flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_SPEC_ALLOW |
              SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV;
  int listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &filter);
  check(listener >= 0, "can't install a seccomp filter (Linux 5.19 or later is required)");
  return listener;
}

static void hold_new_packets(struct nfq_handle *netfilter) {
  char buffer[8192];
  int size;
  while ((size = recv(nfq_fd(netfilter), buffer, sizeof buffer, MSG_DONTWAIT)) > 0) {
    nfq_handle_packet(netfilter, buffer, size);
  }
}

static void hold_new_sync(int listener) {
  struct seccomp_notif call = {0};
  if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) == 0) hold(&syncs, call.id);
}

static void release_due_packets(struct nfq_q_handle *source) {
  long last = -1;
  while (remaining_ns(&packets) == 0) last = release(&packets);
  if (last >= 0) nfq_set_verdict_batch(source, last, NF_ACCEPT);
}

static void release_due_syncs(int listener) {
  while (remaining_ns(&syncs) == 0) {
    struct seccomp_notif_resp go = {release(&syncs), .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
    ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &go);
  }
}

static pid_t start_command(char **command, int netfilter_fd) {
  pid_t child = fork();
  check(child >= 0, "fork");
  if (child > 0) return child;
  close(netfilter_fd);
  // If this process is killed, let the command stop its servers and remove their data.
  prctl(PR_SET_PDEATHSIG, SIGTERM);
  execvp(command[0], command);
  perror(command[0]);
  exit(1);
}

int main(int argc, char **argv) {
  check(argc > 3, "usage: delay PACKET_MICROSECONDS SYNC_MICROSECONDS COMMAND...");
  packets.delay_ns = 1000 * atol(argv[1]);
  syncs.delay_ns = 1000 * atol(argv[2]);
  struct nfq_handle *netfilter = nfq_open();
  check(netfilter != NULL, "can't connect to netfilter");
  struct nfq_q_handle *source = intercept_packets(netfilter);
  int listener = intercept_syncs();

  // Wake up on time even when the servers are using every core. The command doesn't inherit this.
  int scheduled = sched_setscheduler(0, SCHED_FIFO | SCHED_RESET_ON_FORK, &(struct sched_param){1});
  check(scheduled == 0, "can't get real-time priority (in Docker, use --privileged)");
  pid_t child = start_command(argv + 3, nfq_fd(netfilter));

  enum { PACKET, SYNC, EXIT, EVENTS };
  struct pollfd events[EVENTS] = {
      [PACKET] = {nfq_fd(netfilter), POLLIN},
      [SYNC] = {listener, POLLIN},
      [EXIT] = {syscall(SYS_pidfd_open, child, 0), POLLIN},
  };
  while (!(events[EXIT].revents & POLLIN)) {
    long packet_ns = remaining_ns(&packets);
    long sync_ns = remaining_ns(&syncs);
    long wait_ns = packet_ns < sync_ns ? packet_ns : sync_ns;
    struct timespec timeout = {wait_ns / NS_PER_SECOND, wait_ns % NS_PER_SECOND};
    ppoll(events, EVENTS, &timeout, NULL);

    if (events[PACKET].revents != 0) hold_new_packets(netfilter);
    if (events[SYNC].revents & POLLIN) hold_new_sync(listener);
    release_due_packets(source);
    release_due_syncs(listener);
  }

  int status;
  waitpid(child, &status, 0);
  return WIFEXITED(status) ? WEXITSTATUS(status) : 1;
}
