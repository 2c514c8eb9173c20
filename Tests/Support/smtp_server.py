"""A mail server for tests: prints its port, then one JSON line for every letter it takes.

Modes: plain | tls (STARTTLS demanded, user and password demanded) | refuse (550 for every recipient) | later (451) | vanish (takes the
whole letter and closes the connection without an answer) | silent (takes the whole letter and never answers) | spam (refuses the content)
| full-name (refuses clients that call themselves by a bare name) | signed (says whether DKIM holds, by the DNS record that is its argument)
| moody (by the figure before the @ it refuses for good or, the first time, greylists, stalls, or takes the letter and closes without an
answer). Three refuse us, not the letter: door (554 instead of a greeting) | password (530 to the sender) | sender (553, said when the
recipient is named, as Postfix does).

`answers STEP TAKES FILE` takes TAKES letters, and then answers at STEP (MAIL, RCPT or DATA) with the text of FILE for as long as that exists.
"""
import asyncio
import collections
import json
import logging
import socket
import ssl
import sys
from email import message_from_bytes, policy
from pathlib import Path

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import SMTP, AuthResult


def is_signed(content):
    import dkim

    return dkim.verify(content, dnsfunc=lambda name, timeout=5: sys.argv[2].encode())


class Taker:
    def __init__(self, mode):
        self.mode = mode
        # How often each recipient was named.
        self.asked = collections.Counter()
        self.taken = 0

    def answer(self, step):
        """The refusal that it was told to give at this step, if it has not relented."""
        if self.mode != "answers" or step != sys.argv[2] or self.taken < int(sys.argv[3]):
            return None
        try:
            return "\r\n".join(Path(sys.argv[4]).read_text().splitlines())
        except FileNotFoundError:
            return None

    def mood(self, address):
        """What a moody server does to a letter of this address now; nothing from the second time on, unless it refuses."""
        mood = ["refuses", "greylists", "stalls", "vanishes"][int(address.split("@")[0][-1]) % 4]
        return mood if mood == "refuses" or self.asked[address] == 1 else ""

    async def handle_MAIL(self, server, session, envelope, address, options):
        if refusal := self.answer("MAIL"):
            return refusal
        if self.mode == "password":
            return "530 5.7.0 Authentication required"
        envelope.mail_from = address
        return "250 OK"

    async def handle_RCPT(self, server, session, envelope, address, options):
        if refusal := self.answer("RCPT"):
            return refusal
        if self.mode == "sender":
            return f"553 5.7.1 <{envelope.mail_from}>: Sender address rejected: not owned by user"
        if self.mode == "full-name" and "." not in session.host_name:
            return f"504 5.5.2 <{session.host_name}>: Helo command rejected: need fully-qualified hostname"
        self.asked[address] += 1
        mood = self.mood(address) if self.mode == "moody" else ""
        if mood == "greylists":
            return "450 4.2.0 Greylisted, come back in a minute"
        if mood == "stalls":
            await asyncio.sleep(30)
        if self.mode == "refuse" or mood == "refuses":
            return "550 5.1.1 no such user here"
        if self.mode == "later":
            return "451 4.7.1 come back later"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        if refusal := self.answer("DATA"):
            return refusal
        self.taken += 1
        letter = message_from_bytes(envelope.content, policy=policy.default)
        parts = {part.get_content_type(): part.get_content() for part in letter.walk() if not part.is_multipart()}
        print(json.dumps({
            "from": envelope.mail_from, "to": envelope.rcpt_tos, "subject": letter["Subject"], "sender": letter["From"],
            "id": letter["Message-ID"], "type": letter.get_content_type(), "parts": parts, "tls": session.ssl is not None,
            "peer": session.peer[1], "unsubscribe": letter["List-Unsubscribe"],
            "head": envelope.content.partition(b"\r\n\r\n")[0].decode(errors="replace"),
            "hello": session.host_name, "isSigned": is_signed(envelope.content) if self.mode == "signed" else None,
        }), flush=True)
        if self.mode == "spam":
            return "554 5.7.1 Message rejected under suspicion of spam"
        if self.mode == "silent":
            await asyncio.sleep(3600)
        if self.mode == "vanish" or self.mode == "moody" and self.mood(envelope.rcpt_tos[0]) == "vanishes":
            server.transport.close()
            return "250 never arrives"
        return "250 taken"


class Unwelcoming(SMTP):
    """Greets nobody."""

    async def push(self, status):
        await super().push("554 5.7.1 No mail is taken from your address" if str(status).startswith("220") else status)


class Server(Controller):
    def factory(self):
        if mode == "door":
            return Unwelcoming(self.handler)
        if mode != "tls":
            return SMTP(self.handler, enable_SMTPUTF8=True)
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        context.load_cert_chain(sys.argv[2], sys.argv[3])
        return SMTP(self.handler, tls_context=context, require_starttls=True, auth_required=True, authenticator=self.check)

    @staticmethod
    def check(server, session, envelope, mechanism, data):
        # What is not handled here the library answers: 535.
        return AuthResult(success=(data.login, data.password) == (b"zvonok", b"right horse"), handled=False)


mode = sys.argv[1]
# A client that refuses our certificate is what the test wants, and no trouble of the server.
logging.getLogger("mail.log").setLevel(logging.CRITICAL)
logging.lastResort = None
with socket.socket() as free:
    free.bind(("127.0.0.1", 0))
    port = free.getsockname()[1]
controller = Server(Taker(mode), hostname="127.0.0.1", port=port)
controller.start()
print(port, flush=True)
sys.stdin.read()
controller.stop()
