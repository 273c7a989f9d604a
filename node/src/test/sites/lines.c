// Slow lines between network devices, for kernels without netem.
//
//   lines DESCRIPTOR...
//
// Each descriptor is an open TUN device. The last byte of a packet's IPv4 destination selects the
// device that receives it: 1 is the first. Each direction between two devices is a separate line
// with a queue of 200 ms. Packets keep their order.
//
// Every row on standard input sets all lines: DELAY_MS JITTER_MS MBIT LOSS_PERCENT [DEVICE]. With a
// device, only its lines have the delay. The program ends when standard input is closed.
#define _GNU_SOURCE
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { MAX_DEVICES = 9, MAX_PACKET = 65535, IPV4_HEADER = 20 };
static const double QUEUE_SECONDS = 0.2;

typedef struct Packet {
  struct Packet *next;
  double due;
  size_t size;
  unsigned char data[];
} Packet;

typedef struct {
  Packet *head, *tail;
  double busy_until;
} Line;

static int devices, only_delayed;
static struct pollfd inputs[MAX_DEVICES + 1];
static Line lines[MAX_DEVICES][MAX_DEVICES];
static double delay, jitter, bytes_per_second, loss;

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec + time.tv_nsec / 1e9;
}

static double later(double one, double other) { return one > other ? one : other; }

static bool read_settings(void) {
  char row[128];
  only_delayed = 0;
  if (!fgets(row, sizeof row, stdin) ||
      sscanf(row, "%lf %lf %lf %lf %d", &delay, &jitter, &bytes_per_second, &loss, &only_delayed) < 4) {
    return false;
  }
  delay /= 1e3;
  jitter /= 1e3;
  bytes_per_second *= 1e6 / 8;
  loss /= 100;
  return true;
}

static double delay_between(int from, int to) {
  return !only_delayed || only_delayed == from + 1 || only_delayed == to + 1 ? delay : 0;
}

static void enqueue(int from, int to, const unsigned char *data, size_t size, double time) {
  Line *line = &lines[from][to];
  if (line->busy_until > time + QUEUE_SECONDS) return;
  // A lost packet has used the line, too.
  line->busy_until = later(line->busy_until, time) + size / bytes_per_second;
  if (drand48() < loss) return;

  Packet *packet = malloc(sizeof *packet + size);
  if (!packet) abort();
  packet->next = NULL;
  packet->due = line->busy_until + delay_between(from, to) + jitter * drand48();
  packet->size = size;
  memcpy(packet->data, data, size);
  if (line->head) {
    line->tail->next = packet;
  } else {
    line->head = packet;
  }
  line->tail = packet;
}

static void receive(int from, double time) {
  static unsigned char data[MAX_PACKET];
  ssize_t size;
  while ((size = read(inputs[from].fd, data, sizeof data)) >= IPV4_HEADER) {
    int to = data[IPV4_HEADER - 1] - 1;
    if (data[0] >> 4 == 4 && to >= 0 && to < devices) enqueue(from, to, data, size, time);
  }
}

static void deliver(Line *line, int to, double time) {
  while (line->head && line->head->due <= time) {
    Packet *packet = line->head;
    if (write(inputs[to].fd, packet->data, packet->size) < 0) perror("lines: a packet was lost");
    line->head = packet->next;
    free(packet);
  }
}

int main(int argc, char **argv) {
  devices = argc - 1;
  // A buffer would hide rows from ppoll.
  setvbuf(stdin, NULL, _IONBF, 0);
  if (devices < 2 || devices > MAX_DEVICES || !read_settings()) {
    fputs("usage: lines DESCRIPTOR..., with DELAY_MS JITTER_MS MBIT LOSS_PERCENT as input\n", stderr);
    return 2;
  }
  for (int i = 0; i < devices; i++) inputs[i] = (struct pollfd){atoi(argv[i + 1]), POLLIN, 0};
  inputs[devices] = (struct pollfd){STDIN_FILENO, POLLIN, 0};
  srand48(getpid());

  while (!inputs[devices].revents || read_settings()) {
    double time = now(), next = time + 0.5;
    for (int from = 0; from < devices; from++) {
      if (inputs[from].revents) receive(from, time);
      for (int to = 0; to < devices; to++) {
        Line *line = &lines[from][to];
        deliver(line, to, time);
        if (line->head && line->head->due < next) next = line->head->due;
      }
    }
    ppoll(inputs, devices + 1, &(struct timespec){0, later(next - now(), 0) * 1e9}, NULL);
  }
  return 0;
}
