// Preloaded into browsers instead of libfaketime, under which Chromium's waiting threads spin. It shifts only `gettimeofday`, from which
// Chromium and Node take the date, by the seconds in FAKETIME. Timers and deadlines use other clocks and stay as they are.
#include <stdlib.h>
#include <sys/time.h>
#include <time.h>

static long long offset;

__attribute__((constructor)) static void read_offset(void) {
    const char *seconds = getenv("FAKETIME");
    offset = seconds ? atoll(seconds) : 0;
}

int gettimeofday(struct timeval *restrict moment, void *restrict zone) {
    struct timespec now;
    if (clock_gettime(CLOCK_REALTIME, &now) != 0) return -1;
    moment->tv_sec = now.tv_sec + offset;
    moment->tv_usec = now.tv_nsec / 1000;
    return 0;
}
