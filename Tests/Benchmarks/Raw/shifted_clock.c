// In LD_PRELOAD, moves a program's date by ZVONOK_BENCH_SHIFT seconds. The tests use libfaketime for this, but that library makes
// every reading of any clock many times slower, which a benchmark would measure.
// If ZVONOK_BENCH_CLOCK names a file, its eight bytes hold the shift instead, and a change of them moves every running program's date.
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

static time_t fixed_shift;
static const volatile time_t *shift = &fixed_shift;
static int (*read_clock)(clockid_t, struct timespec *);

__attribute__((constructor)) static void prepare(void) {
    const char *seconds = getenv("ZVONOK_BENCH_SHIFT");
    fixed_shift = seconds ? atol(seconds) : 0;
    const char *name = getenv("ZVONOK_BENCH_CLOCK");
    int file = name ? open(name, O_RDONLY) : -1;
    if (file >= 0) {
        void *shared = mmap(NULL, sizeof(time_t), PROT_READ, MAP_SHARED, file, 0);
        if (shared != MAP_FAILED) shift = shared;
        close(file);
    }
    read_clock = dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t clock, struct timespec *moment) {
    // Another library's constructor may run before ours.
    int status = read_clock ? read_clock(clock, moment) : (int)syscall(SYS_clock_gettime, clock, moment);
    if (status == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) moment->tv_sec += *shift;
    return status;
}

int gettimeofday(struct timeval *restrict moment, void *restrict zone) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    TIMESPEC_TO_TIMEVAL(moment, &now);
    return zone ? (int)syscall(SYS_gettimeofday, NULL, zone) : 0;
}

time_t time(time_t *result) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (result) *result = now.tv_sec;
    return now.tv_sec;
}

// A date counts from 1970 and a monotonic deadline from the machine's start, so their size tells them apart.
static int is_date(struct timespec deadline) { return deadline.tv_sec > 1000000000 && deadline.tv_sec < 4000000000; }

static struct timespec for_kernel(struct timespec deadline) {
    if (is_date(deadline)) deadline.tv_sec -= *shift;
    return deadline;
}

int pthread_cond_timedwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex, const struct timespec *restrict deadline) {
    struct timespec real = for_kernel(*deadline);
    return pthread_cond_clockwait(condition, mutex, is_date(*deadline) ? CLOCK_REALTIME : CLOCK_MONOTONIC, &real);
}

int sem_timedwait(sem_t *restrict semaphore, const struct timespec *restrict deadline) {
    struct timespec real = for_kernel(*deadline);
    return sem_clockwait(semaphore, CLOCK_REALTIME, &real);
}

int timerfd_settime(int file, int flags, const struct itimerspec *timer, struct itimerspec *old) {
    struct itimerspec real = {.it_interval = timer->it_interval, .it_value = for_kernel(timer->it_value)};
    return (int)syscall(SYS_timerfd_settime, file, flags, &real, old);
}
