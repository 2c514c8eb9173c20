"""E-mail to the operator, straight to Notifier's relay: it has to leave while database, broker and Notifier are down."""

import email.utils
import re
import smtplib
import ssl
import urllib.parse
from email.message import EmailMessage
from pathlib import Path

from ..installation import Installation
from ..system import Failed


def addresses_file(installation: Installation) -> Path:
    return installation.configs / "operator-addresses"


def recipients(installation: Installation) -> list[str]:
    file = addresses_file(installation)
    return file.read_text().split() if file.exists() and not installation.is_staging else []


def in_ascii(address: str) -> str:
    """The address as it travels, with its domain in punycode."""
    try:
        if parts := re.fullmatch(r"([A-Za-z0-9._%+'=-]+)@([\w.-]+)", address.strip()):
            return f"{parts[1]}@{parts[2].encode('idna').decode()}"
    except UnicodeError:
        pass
    raise Failed(f"«{address}» is no address like name@example.org")


def send(installation: Installation, subject: str, text: str) -> None:
    settings = installation.settings("notifier")
    relay = urllib.parse.urlsplit(installation.setting("notifier", "mail.url"))
    sender = in_ascii((settings.get("mail.from") or "zvonok@localhost").rpartition("<")[2].rstrip("> "))
    domain = sender.partition("@")[2]
    message = EmailMessage()
    headers = {
        "From": f"Zvonok <{sender}>", "To": ", ".join(recipients(installation)), "Subject": subject, "Date": email.utils.formatdate(),
        "Message-ID": email.utils.make_msgid(domain=domain), "Auto-Submitted": "auto-generated"}
    for header, value in headers.items():
        message[header] = value
    message.set_content(text, cte="quoted-printable")
    host, greeting = relay.hostname or "", settings.get("mail.name") or domain
    try:
        context = ssl.create_default_context(cafile=settings.get("mail.authority") or None)
        with (smtplib.SMTP_SSL(host, relay.port or 465, greeting, timeout=60, context=context) if relay.scheme == "smtps"
              else smtplib.SMTP(host, relay.port or 25, greeting, timeout=60)) as server:
            server.ehlo()
            if relay.scheme != "smtps" and (server.has_extn("starttls") or settings.get("mail.requireTLS", "").lower() != "false"):
                server.starttls(context=context)
            if user := settings.get("mail.user"):
                server.login(user, settings.get("mail.password", ""))
            if refused := server.send_message(message):
                raise smtplib.SMTPRecipientsRefused(refused)
    except (OSError, ValueError) as error:
        raise Failed(f"the relay {host} did not take the e-mail: {error}") from None
