"""Whether the archive could restore the present."""

import time
from dataclasses import dataclass

from ..installation import Installation
from ..system import ERRORS
from .archive import Archive, BaseBackup

DAY = 86_400
#: The position is read first: every segment before it is then either in the queue or reported as archived.
POSITION = """
select pg_current_wal_flush_lsn() - '0/0', left(pg_walfile_name(pg_current_wal_lsn()), 8), setting
from pg_settings where name = 'wal_segment_size';
select left(name, 24) from pg_ls_archive_statusdir() where name ~ '^[0-9A-F]{24}[.]ready$';
"""
FAILURE = """
select case
    when current_setting('archive_mode') = 'off' then 'PostgreSQL does not archive its WAL; zvonok-setup says why'
    when last_failed_time > coalesce(last_archived_time, '-infinity') then 'archiving WAL fails; see the log in /var/log/postgresql'
    when exists (select from pg_ls_archive_statusdir() where name like '%.ready' and modification < now() - interval '10 minutes')
        then 'WAL has waited for the archive for more than ten minutes'
end from pg_stat_archiver
"""


@dataclass
class State:
    #: Why archiving does not work now; empty when it does.
    failure: str = ""
    #: Whether WAL between the newest base backup and the present is missing. Only a new base backup ends that.
    has_gap: bool = False
    #: When the newest base backup of this server ended, in Unix time; 0 for none.
    base_made_at: float = 0

    def faults(self) -> list[str]:
        faults = [self.failure] if self.failure else []
        if self.has_gap:
            faults.append("WAL is missing from the archive: nothing after the gap can be restored until a new base backup exists")
        if not self.failure and time.time() - self.base_made_at > 9 * DAY:
            faults.append("the WAL archive has no base backup of the last nine days")
        return faults

    def needs_base_backup(self, now: float) -> bool:
        """The weekly one waits up to a day for the night."""
        age = now - self.base_made_at
        return self.has_gap or age > 7.5 * DAY or (age > 6.5 * DAY and time.localtime(now).tm_hour < 5)


def segment_number(name: str, segment_size: int) -> int:
    return int(name[8:16], 16) * (2**32 // segment_size) + int(name[16:24], 16)


def has_gap(archive: Archive, base: BaseBackup) -> bool:
    """At the queue's bound pgBackRest drops WAL and reports success, so the repository's files are compared with PostgreSQL's belief."""
    first_line, *queued = archive.server.sql(POSITION).splitlines()
    position, timeline, size = first_line.split("|")
    if not base.first_segment.startswith(timeline):
        return True
    end = min([int(position) // int(size), *(segment_number(name, int(size)) for name in queued)])
    archived = {segment_number(name, int(size)) for name in archive.segments(base)}
    return any(number not in archived for number in range(segment_number(base.first_segment, int(size)), end))


def of_archive(archive: Archive) -> State:
    try:
        failure, system_id = archive.server.sql(FAILURE), archive.server.system_id()
        bases = [base for base in archive.base_backups() if base.system_id == system_id]
        return State(failure, has_gap(archive, bases[-1]), bases[-1].ended_at) if bases else State(failure)
    except ERRORS as error:
        return State(str(error))


def of_this_machine(installation: Installation) -> State | None:
    """None where no WAL is meant to be archived."""
    if not installation.archives_wal:
        return None
    try:
        return of_archive(Archive.of(installation))
    except ERRORS as error:
        return State(str(error))
