// Stands before libfaketime in LD_PRELOAD: deadlines of timers and sleeps go to the kernel as they are. That library would reckon them by
// its own clock, and Swift's tasks would sleep for ever.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <semaphore.h>
#include <stdarg.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>
#include <errno.h>

int timerfd_settime(int file, int flags, const struct itimerspec *new_value, struct itimerspec *old_value) {
    return (int)syscall(SYS_timerfd_settime, file, flags, new_value, old_value);
}

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *request, struct timespec *remain) {
    return syscall(SYS_clock_nanosleep, clock, flags, request, remain) == 0 ? 0 : errno;
}

// While that library waits here it tells the real time, also to a signal's handler: PostgreSQL's timeouts would never be due.
int epoll_wait(int file, struct epoll_event *events, int most, int milliseconds) {
    return (int)syscall(SYS_epoll_pwait, file, events, most, milliseconds, NULL, 0);
}

// That library shares memory under the number of its first process, and names it in a variable that it sets before `main`. A Swift program
// whose variables were changed so does not find its arguments. Clocks that are a fixed time ahead have nothing to share, and without its
// semaphore the library leaves the variables alone.
sem_t *sem_open(const char *name, int flags, ...) {
    if (strncmp(name, "/faketime_", strlen("/faketime_")) == 0) {
        errno = ENOSYS;
        return SEM_FAILED;
    }
    mode_t mode = 0;
    unsigned value = 0;
    if (flags & O_CREAT) {
        va_list more;
        va_start(more, flags);
        mode = va_arg(more, mode_t);
        value = va_arg(more, unsigned);
        va_end(more);
    }
    sem_t *(*next)(const char *, int, ...) = dlsym(RTLD_NEXT, "sem_open");
    return next(name, flags, mode, value);
}
