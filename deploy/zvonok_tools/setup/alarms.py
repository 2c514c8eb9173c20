"""The saved keys, the remote for copies of backups, the operator's addresses, and the timers of zvonok-watch."""

import argparse

from .. import off_site, saved_keys
from ..installation import Installation
from ..system import ERRORS, Failed, run, say, succeeds, write_file
from ..watch import command as watch
from ..watch import mail

#: They concern no server, so they also go with --only.
OPTIONS = ("backup_remote", "mail_faults_to")


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--backup-remote", metavar="NAME:FOLDER", help="copy encrypted backups to this remote of rclone; `none` ends it")
    parser.add_argument(
        "--mail-faults-to", action="append", metavar="ADDRESS", help="mail what is wrong once a day; may be repeated; `none` ends it")


def refuse_unusable(installation: Installation, options: argparse.Namespace) -> None:
    if installation.is_staging and (options.backup_remote or options.mail_faults_to):
        raise Failed("a staging copy sends neither backups nor mail")
    if options.mail_faults_to != ["none"]:
        for address in options.mail_faults_to or []:
            mail.in_ascii(address)
    if options.backup_remote not in (None, off_site.NONE):
        off_site.refuse_unknown(installation, options.backup_remote)
    has_remote = (options.backup_remote or off_site.setting(installation)) not in ("", off_site.NONE)
    will_encrypt = options.encrypt_backups != ["none"] if options.encrypt_backups else installation.public_keys.exists()
    if has_remote and not will_encrypt and (options.backup_remote or options.encrypt_backups):
        raise Failed("only encrypted backups leave the machine: give --encrypt-backups a key, or say --backup-remote none")


def save(installation: Installation, options: argparse.Namespace) -> None:
    if options.backup_remote:
        write_file(off_site.setting_file(installation), f"{options.backup_remote}\n")
    if options.mail_faults_to == ["none"]:
        mail.addresses_file(installation).unlink(missing_ok=True)
    elif options.mail_faults_to:
        write_file(mail.addresses_file(installation), "".join(f"{mail.in_ascii(address)}\n" for address in options.mail_faults_to))


def make_first_copies(installation: Installation) -> None:
    """Through the units: what would fail at night fails now."""
    for service in installation.services():
        if not succeeds("systemctl", "start", f"zvonok-backup@{service}.service"):
            copies = [off_site.Copies.load(installation, name, off_site.setting(installation)) for name in (service, saved_keys.FOLDER)]
            failure = next((known.failure for known in copies if known.failure), f"see the log of zvonok-backup@{service}.service")
            raise Failed(f"no whole backup of {service} has left the machine: {failure}")
    say(f"Backups are copied to {off_site.setting(installation)}.")


def save_keys(installation: Installation) -> None:
    """A new key or passphrase must not wait for the night. A failure does not undo the setup, and the next backup tries again."""
    try:
        saved_keys.save(installation, installation.backups)
        off_site.send_keys(installation, installation.backups)
    except ERRORS as error:
        say(f"  {installation.configs} is not safe as it is now; remove the cause and run zvonok-setup again: {error}")


def start(installation: Installation, options: argparse.Namespace) -> None:
    run("systemctl", "enable", "--now", "zvonok-watch.timer", "zvonok-watch-mail.timer")
    if options.backup_remote and off_site.setting(installation) != off_site.NONE:
        make_first_copies(installation)
    else:
        save_keys(installation)
    for name, finding in watch.check_machine(installation).items():
        if not finding.is_ok:
            say(f"  {name}: {finding.text}")
    has_relay = installation.config("notifier").exists() and installation.settings("notifier").get("mail.url")
    if mail.recipients(installation) and not has_relay:
        say(f"No fault is mailed until {installation.config('notifier')} names a relay.")
