// Stands before libfaketime in LD_PRELOAD: deadlines of timers and sleeps go to the kernel as they are. That library would reckon them by
// its own clock, and Swift's tasks would sleep for ever.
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
