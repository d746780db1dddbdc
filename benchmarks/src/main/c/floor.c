// The least that three members can spend on one Kubernetes update: they pass it over loopback, each
// makes one durable write, and each sends one watch event. There is no TLS, protocol or store.
//
//   floor DIRECTORY UPDATES_PER_SECOND SECONDS
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

constexpr int MEMBERS = 3;
constexpr int LEADER = 0;

// The mean of the load: two leases of 500 bytes for each pod of 6 KiB.
constexpr int VALUE_BYTES = 2400;

constexpr size_t BLOCK_BYTES = 4096;
constexpr size_t LOG_BLOCKS = 16384;
constexpr long NANOS_PER_SECOND = 1'000'000'000;

enum kind { UPDATE, APPEND, APPENDED, COMMIT, EVENT, END };

struct header {
    enum kind kind;
    int index;
};

// A TCP connection between a member and its client, or its leader.
struct connection {
    int at_member;
    int at_other;
};

struct member {
    int id;
    int log;
    struct connection client;
    struct connection leader;
    sem_t has_entries;
    atomic_int appended;
    int committed;
};

static struct member members[MEMBERS];

static long check(long result, const char *what) {
    if (result < 0) {
        err(EXIT_FAILURE, "%s", what);
    }
    return result;
}

// An event has the previous value too.
static size_t payload_bytes(enum kind kind) {
    return kind == EVENT ? 2 * VALUE_BYTES : kind == UPDATE || kind == APPEND ? VALUE_BYTES : 0;
}

static void send_message(int to, enum kind kind, int index) {
    static char payload[2 * VALUE_BYTES];
    struct header header = {kind, index};
    struct iovec parts[] = {{&header, sizeof header}, {payload, payload_bytes(kind)}};
    check(writev(to, parts, 2), "writev");
}

static struct header receive_message(int from) {
    struct header header = {END, 0};
    char payload[2 * VALUE_BYTES];
    check(recv(from, &header, sizeof header, MSG_WAITALL), "recv");
    if (payload_bytes(header.kind) > 0) {
        check(recv(from, payload, payload_bytes(header.kind), MSG_WAITALL), "recv");
    }
    return header;
}

static struct connection connect_on_loopback() {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    socklen_t length = sizeof address;
    int listener = (int) check(socket(AF_INET, SOCK_STREAM, 0), "socket");
    int dialled = (int) check(socket(AF_INET, SOCK_STREAM, 0), "socket");
    check(bind(listener, (struct sockaddr *) &address, length), "bind");
    check(listen(listener, 1), "listen");
    check(getsockname(listener, (struct sockaddr *) &address, &length), "getsockname");
    check(connect(dialled, (struct sockaddr *) &address, length), "connect");
    int accepted = (int) check(accept(listener, nullptr, nullptr), "accept");
    close(listener);
    int on = 1;
    check(setsockopt(dialled, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on), "setsockopt");
    check(setsockopt(accepted, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on), "setsockopt");
    return (struct connection) {accepted, dialled};
}

static void write_zeros(int file, size_t first_block, size_t blocks) {
    alignas(BLOCK_BYTES) static char zeros[LOG_BLOCKS * BLOCK_BYTES];
    check(pwrite(file, zeros, blocks * BLOCK_BYTES, (off_t) (first_block * BLOCK_BYTES)), "pwrite");
}

// The file is filled first, so that later writes change no metadata.
static int create_log(const char *directory) {
    int log = (int) check(open(directory, O_TMPFILE | O_WRONLY | O_DIRECT | O_DSYNC, 0600), directory);
    write_zeros(log, 0, LOG_BLOCKS);
    return log;
}

static void *write_log(void *argument) {
    struct member *self = argument;
    size_t writes = 0;
    for (int durable = 0; sem_wait(&self->has_entries) == 0;) {
        int appended = self->appended;
        if (appended > durable) {
            write_zeros(self->log, writes++ % LOG_BLOCKS, 1);
            durable = appended;
            if (self->id != LEADER) {
                send_message(self->leader.at_member, APPENDED, durable);
            }
        }
    }
    return nullptr;
}

static void send_to_followers(enum kind kind, int index) {
    for (int id = LEADER + 1; id < MEMBERS; id++) {
        send_message(members[id].leader.at_other, kind, index);
    }
}

static void append(struct member *self, int index) {
    if (self->id == LEADER) {
        send_to_followers(APPEND, index);
    }
    self->appended = index;
    sem_post(&self->has_entries);
}

static void commit(struct member *self, int index) {
    if (self->id == LEADER && index > self->committed) {
        send_to_followers(COMMIT, index);
    }
    while (self->committed < index) {
        send_message(self->client.at_member, EVENT, ++self->committed);
    }
}

static void handle(struct member *self, struct header message) {
    switch (message.kind) {
        case UPDATE:
            if (self->id == LEADER) {
                append(self, self->appended + 1);
            } else {
                send_message(self->leader.at_member, UPDATE, 0);
            }
            break;
        case APPEND:
            append(self, message.index);
            break;
        case APPENDED:
        case COMMIT:
            commit(self, message.index);
            break;
        case EVENT:
        case END:
            exit(EXIT_SUCCESS);
    }
}

[[noreturn]] static void run_member(struct member *self) {
    pthread_t writer;
    sem_init(&self->has_entries, 0, 0);
    pthread_create(&writer, nullptr, write_log, self);
    struct pollfd sockets[MEMBERS] = {{.fd = self->client.at_member, .events = POLLIN}};
    nfds_t count = 1;
    for (int id = LEADER + 1; id < MEMBERS; id++) {
        if (self->id == LEADER || self->id == id) {
            struct connection link = members[id].leader;
            int end = self->id == LEADER ? link.at_other : link.at_member;
            sockets[count++] = (struct pollfd) {.fd = end, .events = POLLIN};
        }
    }
    while (true) {
        check(poll(sockets, count, -1), "poll");
        for (nfds_t i = 0; i < count; i++) {
            if (sockets[i].revents != 0) {
                handle(self, receive_message(sockets[i].fd));
            }
        }
    }
}

static void *read_events(void *argument) {
    const struct member *member = argument;
    while (receive_message(member->client.at_other).kind != END) {
    }
    return nullptr;
}

static void send_updates(long per_second, long updates) {
    struct timespec start;
    clock_gettime(CLOCK_MONOTONIC, &start);
    for (long sent = 0; sent < updates; sent++) {
        long nanos = start.tv_nsec + sent * NANOS_PER_SECOND / per_second;
        struct timespec due = {start.tv_sec + nanos / NANOS_PER_SECOND, nanos % NANOS_PER_SECOND};
        clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &due, nullptr);
        send_message(members[sent % MEMBERS].client.at_other, UPDATE, 0);
    }
}

static void end_members() {
    for (int id = 0; id < MEMBERS; id++) {
        send_message(members[id].client.at_other, END, 0);
    }
    for (int status = 0; wait(&status) > 0;) {
        if (status != 0) {
            errx(EXIT_FAILURE, "a member has failed");
        }
    }
}

static double micros(struct timeval time) {
    return (double) time.tv_sec * 1e6 + (double) time.tv_usec;
}

int main(int count, char **arguments) {
    long per_second = count == 4 ? strtol(arguments[2], nullptr, 10) : 0;
    long seconds = count == 4 ? strtol(arguments[3], nullptr, 10) : 0;
    if (per_second <= 0 || seconds <= 0) {
        errx(2, "usage: floor DIRECTORY UPDATES_PER_SECOND SECONDS");
    }
    for (int id = 0; id < MEMBERS; id++) {
        members[id].id = id;
        members[id].log = create_log(arguments[1]);
        members[id].client = connect_on_loopback();
        members[id].leader = connect_on_loopback();
    }
    for (int id = 0; id < MEMBERS; id++) {
        if (check(fork(), "fork") == 0) {
            check(prctl(PR_SET_PDEATHSIG, SIGKILL), "prctl");
            run_member(&members[id]);
        }
    }
    for (int id = 0; id < MEMBERS; id++) {
        pthread_t reader;
        pthread_create(&reader, nullptr, read_events, &members[id]);
    }
    long updates = per_second * seconds;
    send_updates(per_second, updates);
    sleep(1); // For the last events.
    end_members();

    struct rusage usage;
    getrusage(RUSAGE_CHILDREN, &usage);
    printf("The floor for an update: %.0f µs of CPU time, and %.1f wake-ups\n",
           (micros(usage.ru_utime) + micros(usage.ru_stime)) / (double) updates,
           (double) usage.ru_nvcsw / (double) updates);
}
