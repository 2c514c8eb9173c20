"""Rebuilds a lost machine on a bare one, from the remote of its backups.

  zvonok-rebuild safe:zvonok --private-key /media/safe/zvonok.key

It fetches the keys and the newest dumps, sets the machine up, restores all services, and backs them up again. It needs the packages
and a login to the storage in /etc/zvonok/rclone/rclone.conf. The old machine must stay off. After a failure, repeat the command.
"""

import argparse
import os
import re
import subprocess
import tempfile
from collections.abc import Iterable
from pathlib import Path

from . import arguments, file_store, off_site, saved_keys
from .dumps import STAMP, Dump, stamp_of
from .installation import SERVICES, Installation
from .off_site import RemoteFolder
from .pitr import archiving
from .pitr.server import Server
from .saved_keys import SavedKeys
from .setup import alarms, choices, database, proxy
from .setup.command import address, require_packages
from .system import Failed, say, write_file


def pass_over(error: Failed, options: argparse.Namespace) -> None:
    """Older files mean older data, so only the operator decides to take them."""
    if not options.skip_unreadable:
        raise Failed(f"{error}\n--skip-unreadable takes an older file instead")
    say(f"passed over: {str(error).splitlines()[0]}")


def fetch_keys(remote: RemoteFolder, options: argparse.Namespace, not_after: str | None = None) -> SavedKeys:
    """Returns the newest keys of a machine that had all six services."""
    names = [name for name in remote.listed() if saved_keys.NAME.fullmatch(name) and stamp_of(Path(name)) <= (not_after or "~")]
    for name in sorted(names, reverse=True):
        remote.fetch([name])
        try:
            saved = SavedKeys.opened(remote.local / name, options.private_key)
        except Failed as error:
            pass_over(error, options)
            continue
        if all(remote.installation.config(service) in saved.contents for service in SERVICES):
            return saved
    raise Failed(f"{remote.address} has no readable keys of a machine with all six services; see «A lost machine» in backup.md")


def fetch_dump(remote: RemoteFolder, service: str, options: argparse.Namespace) -> tuple[Path, bool]:
    """Fetches the newest dump that has a school, with its handed-in files. Returns it, and whether a newer one is empty."""
    listed, follows_empty = remote.listed(), False
    for name in sorted((name for name in listed if re.fullmatch(rf"{service}-{STAMP}\.dump\.age", name)), reverse=True):
        file = remote.local / name
        is_ours = not file.exists()
        remote.fetch([name])
        try:
            with Dump.opened(file, service, options.private_key) as dump:
                has_school = bool(dump.schools)
        except Failed as error:
            if is_ours:
                file.unlink(missing_ok=True)
            pass_over(error, options)
            continue
        if has_school:
            remote.fetch(listed.keys() & {file_store.list_name(name)})
            remote.fetch(listed.keys() & file_store.named_by([file]))
            # The check need not report this copy as missing, nor the next backup download its files again.
            with off_site.recorded(remote.installation, service, options.remote) as copies:
                copies.checked, copies.newest = [name], off_site.made_at(file)
            say(f"{service}: fetched {file}")
            return file, follows_empty
        follows_empty = True
        if is_ours:
            file.unlink()
    raise Failed(f"{remote.address} has no readable backup with a school")


def sealing_key(installation: Installation, saved: SavedKeys) -> str | None:
    return saved.settings(installation, "identity").get("secrets.key")


def fetch_backups(installation: Installation, options: argparse.Namespace, scratch: Path) -> SavedKeys:
    """Brings the dumps into the folder of backups, and returns the keys that belong to them."""
    keys = RemoteFolder.of(installation, options.remote, scratch / saved_keys.FOLDER)
    saved = fetch_keys(keys, options)
    refuse_machine_in_use(installation, saved)
    fetched = [fetch_dump(RemoteFolder.of(installation, options.remote, installation.backups / name), name, options) for name in SERVICES]
    if any(follows_empty for _, follows_empty in fetched):
        # A machine that was set up anew has sent the empty dumps, and perhaps keys of its own with them. If it had the school's key,
        # its files are the ones to take, because they may name a WAL archive with later data.
        of_dumps = fetch_keys(keys, options, not_after=max(stamp_of(dump) for dump, _ in fetched))
        if sealing_key(installation, saved) != sealing_key(installation, of_dumps):
            return of_dumps
    return saved


def has_servers(installation: Installation, saved: SavedKeys) -> bool:
    """Whether zvonok-setup had put database, broker and proxy on the lost machine."""
    return installation.configs / choices.FILE.name in saved.contents


def refuse_machine_in_use(installation: Installation, saved: SavedKeys) -> None:
    if not has_servers(installation, saved):
        if any(installation.config(service).exists() for service in SERVICES):
            raise Failed(f"{installation.configs} has configurations already, so this machine is not rebuilt")
        return
    require_packages(installation)
    database.start()
    if Server.of_debian().has_schools():
        raise Failed("this machine's database has a school, so it is not rebuilt; zvonok-restore restores its services")


def put_back(installation: Installation, saved: SavedKeys, remote: str) -> None:
    """The machine's own files stay, such as the login with which the remote was just read."""
    if other := [str(file) for file in map(installation.config, SERVICES) if not saved.is_current(file)]:
        raise Failed(f"this machine has other keys than the saved ones, in {', '.join(other)}. Take a machine that was never set up")
    saved.write_missing(installation)
    write_file(off_site.setting_file(installation), f"{remote}\n")
    say(f"{installation.configs} is back, from {saved.path.name}")


def step(words: Iterable[str | Path], failure: str) -> None:
    if subprocess.run(list(words), check=False).returncode != 0:
        raise Failed(failure)


def set_up(options: argparse.Namespace) -> None:
    words: list[str | Path] = ["zvonok-setup"]
    if choices.Choices.load().certificate:
        # The certificate's original files were lost with the machine.
        words += ["--certificate", proxy.TLS / "proxy.pem", "--key", proxy.TLS / "proxy.key"]
    if options.private_address:
        words += ["--private-address", options.private_address]
    step(words, "the machine is not set up, so nothing is restored: remove the cause and repeat the command")


def restore(installation: Installation, options: argparse.Namespace) -> None:
    failure = "zvonok-restore did not finish: do what it says above. If it has restored nothing, repeat this command"
    if installation.archives_wal and not options.ignore_archive:
        step(["zvonok-restore", "--to", "latest"], f"{failure}; if the WAL archive is lost, with --ignore-archive")
    else:
        step(["zvonok-restore", "all", "--skip-empty", "--ignore-archive", "--private-key", options.private_key], failure)


def rebuild(installation: Installation, options: argparse.Namespace) -> None:
    if installation.is_staging:
        raise Failed("this machine is a staging copy; take a machine that was never set up")
    off_site.refuse_unknown(installation, options.remote)
    with tempfile.TemporaryDirectory() as scratch:
        saved = fetch_backups(installation, options, Path(scratch))
    put_back(installation, saved, options.remote)
    if not has_servers(installation, saved):
        raise Failed(
            "the keys and the dumps are back, and the rest is left to you, because zvonok-setup did not make this installation's "
            "servers: set them and the services up as before, and run zvonok-restore if the database was lost too")
    if installation.archives_wal and not options.ignore_archive:
        try:
            archiving.require_pgbackrest()
        except Failed as error:
            raise Failed(f"{error}. Mount the archive too; if it is lost, --ignore-archive takes the dumps") from None
    set_up(options)
    restore(installation, options)
    try:
        alarms.make_first_copies(installation)
    except Failed as error:
        raise Failed(f"the machine is rebuilt and runs, but {error}") from None
    say(f"The machine is rebuilt. Point the name {choices.Choices.load().host} at it.")


def command_line() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("remote", metavar="NAME:FOLDER", help="the remote of rclone to which the lost machine copied its backups")
    arguments.add_private_key(parser, is_required=True)
    parser.add_argument("--ignore-archive", action="store_true", help="restore the dumps although the machine had a WAL archive")
    parser.add_argument("--skip-unreadable", action="store_true", help="pass over newer files that are damaged or have another key")
    parser.add_argument("--private-address", type=address, metavar="ADDRESS", help="if this machine's differs from the lost one's")
    return parser


def main() -> None:
    options = command_line().parse_args()
    if os.geteuid() != 0:
        raise Failed("run it as root")
    # `su` leaves root without the folder of runuser.
    os.environ["PATH"] = f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/sbin"
    rebuild(Installation(), options)
