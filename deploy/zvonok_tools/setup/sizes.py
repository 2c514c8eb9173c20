"""The limits for a number of schools. `deploy/up` imports this module for its own proxy, so it needs only the standard library."""

import re

MOST_SCHOOLS = 1000
#: What a service's memory limit grows by with each further school, in MB. Journal holds timetables. Notifier gets room for
#: 50 more streams, by which the operator may raise `http.maximumStreams`.
MEGABYTES_PER_SCHOOL = {"journal": 6, "notifier": 6}
#: What Debian's nginx.conf and postgresql.conf set. A line with such a value is not the operator's choice.
DEBIANS = {"worker_connections": "768", "max_connections": "100", "shared_buffers": "128MB", "max_wal_size": "1GB"}
#: Follows a directive with the value that was written, which shows a later edit.
NGINX_MARK = "# zvonok-setup wrote"


def proxy_connections(schools: int) -> int:
    """For each worker of nginx, since one may get most clients. A stream holds two connections, and a page that polls one."""
    return max(8192, 256 * schools)


def of_service(service: str, schools: int) -> dict[str, str]:
    """For one school, these are the unit's own limits."""
    return {
        "MemoryMax": f"{512 + MEGABYTES_PER_SCHOOL.get(service, 1) * (schools - 1)}M",
        "LimitNOFILE": str(max(65536, proxy_connections(schools))),
    }


def of_database(schools: int, machine_megabytes: int) -> dict[str, str]:
    """For one school, these are Debian's settings. The buffers take at most a quarter of the machine's memory."""
    further = schools - 1
    return {
        "max_connections": str(min(100 + 2 * further, 250)),
        "shared_buffers": f"{max(128, min(128 + 32 * further, machine_megabytes // 4))}MB",
        "max_wal_size": f"{min(1024 + 32 * further, 16384)}MB",
    }


def with_directive(config: str, name: str, wanted: int, place: str) -> tuple[str, int]:
    """Returns nginx's configuration and the directive's value in it. A missing directive is added where the pattern `place` ends."""
    line = f"{name} {wanted}; {NGINX_MARK} {wanted}\n"
    found = re.search(rf"(?m)^[^#\n]*?\b(?P<all>{name}\s+(?P<value>\d+)\s*;(?: {NGINX_MARK} (?P<written>\d+))?\n?)", config)
    if not found:
        return re.sub(place, lambda before: before[0] + line, config, count=1), wanted
    if found["value"] != (found["written"] or DEBIANS.get(name)):
        return config, int(found["value"])
    return config[:found.start("all")] + line + config[found.end("all"):], wanted


def with_proxy_limits(config: str, schools: int) -> tuple[str, list[str]]:
    """Returns nginx.conf with raised limits, and a warning for each of the operator's own values that is too low."""
    needed = proxy_connections(schools)
    config, connections = with_directive(config, "worker_connections", needed, r"(?m)^[^#\n]*?\bevents\s*\{\n?")
    # A connection may also hold a temporary file.
    config, files = with_directive(config, "worker_rlimit_nofile", 2 * connections, r"\A")
    limits = [("worker_connections", connections, needed), ("worker_rlimit_nofile", files, connections)]
    return config, [f"your {name} {value} stays, but should be at least {least}" for name, value, least in limits if value < least]
