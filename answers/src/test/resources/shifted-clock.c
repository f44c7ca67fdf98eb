// For LD_PRELOAD. Moves the wall clock by $SHIFT_SECONDS and leaves the monotonic clock, as a laptop's sleep does.
// It acts once $SHIFT_AFTER exists, in processes whose command line contains $SHIFT_IN, and then creates $SHIFT_PROOF.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static const char *trigger; // null in a process that keeps its clock
static _Atomic long shift;

// glibc passes the arguments of main.
__attribute__((constructor)) static void select_process(int count, char **arguments) {
    const char *text = getenv("SHIFT_IN");
    for (int each = 0; text && each < count; each++) {
        if (strstr(arguments[each], text)) trigger = getenv("SHIFT_AFTER");
    }
}

static long current_shift(void) {
    int error = errno;
    if (!shift && trigger && access(trigger, F_OK) == 0) {
        shift = atol(getenv("SHIFT_SECONDS"));
        close(creat(getenv("SHIFT_PROOF"), 0600));
    }
    errno = error;
    return shift;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    static int (*real)(clockid_t, struct timespec *);
    if (!real) real = dlsym(RTLD_NEXT, "clock_gettime");
    int result = real(clock, time);
    if (result == 0 && clock == CLOCK_REALTIME) time->tv_sec += current_shift();
    return result;
}
