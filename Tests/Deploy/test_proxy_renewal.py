"""How nginx, with the site of deploy/proxy.conf, renews a token and finds a shared asset."""

import http.server
import re
from pathlib import Path
from urllib.parse import quote, unquote

from lone_proxy import SERVICES, lone_proxy

RENEWAL = "/identity/session/renewal?to="
SENT = "a=1; __Host-renewal=secret1; __Host-session=old"
HIDDEN = SENT.replace("secret1", "hidden")
ROTATED = ["__Host-session=new; Path=/", "__Host-renewal=secret2; Path=/"]


class Services(http.server.BaseHTTPRequestHandler):
    """Behaves as the request's headers `Identity`, `Page` and `Holder` say."""

    #: The path, the proxy's offer and the cookies of each request.
    heard: list[tuple[str, str, str]] = []

    def answer(self, status: int, *fields: tuple[str, str]) -> None:
        self.send_response(status)
        for field in fields:
            self.send_header(*field)
        self.end_headers()

    def do_GET(self) -> None:
        offer, cookies = ", ".join(self.headers.get_all("Zvonok-Proxy", [])), self.headers.get("Cookie", "")
        self.heard.append((self.path, offer, cookies))
        page = self.headers.get("Page", "200")
        if "/assets/" in self.path:
            if not self.path.startswith("/ledger/"):
                self.answer(200 if self.path.split("/")[1] == self.headers["Holder"] else 404)
        elif self.path.startswith(RENEWAL):
            self.renew(offer)
        elif page == "refusing" or not cookies.startswith("__Host-session=new"):
            inside = [("X-Accel-Redirect", "@renewal")] if "renewal" in offer else []
            self.answer(303, ("Location", RENEWAL + quote(self.path, safe="")), *inside)
        elif page == "silent":
            self.rfile.read()
        elif page != "stopped":
            self.answer(int(page), ("Set-Cookie", "child=1"))

    do_POST = do_GET

    def renew(self, offer: str) -> None:
        identity = self.headers.get("Identity", "current")
        if identity == "refusing":
            self.answer(303, ("Location", "/identity/sign-in"), ("Set-Cookie", "__Host-renewal="))
        elif identity != "stopped":
            inside = [("X-Accel-Redirect", "@replay")] if (identity, offer) == ("current", "replay") else []
            self.answer(303, ("Location", unquote(self.path.removeprefix(RENEWAL))), *inside, *(("Set-Cookie", one) for one in ROTATED))


def test_both_cookies_come_with_every_answer(tmp_path: Path) -> None:
    with lone_proxy(tmp_path, Services) as nginx:
        def ask(path: str, header: str = "Page: 200", method: str = "GET") -> tuple[int, list[str], list[str]]:
            Services.heard.clear()
            head = nginx.curl(path, "--include", "--cookie", SENT, "--header", header, "--request", method)
            assert "x-accel" not in head and "strict-transport-security" in head
            return int(head.split()[1]), re.findall("(?m)^location: (.*)", head), re.findall("(?m)^set-cookie: (.*)", head)

        for path, inner in {"/?a=1": "/notifier/home?a=1", "/journal/a%2Fb?q=%D0%AF+%26": "/journal/a%2Fb?q=%D0%AF+%26"}.items():
            assert ask(path) == (200, [], [*ROTATED, "child=1"])
            assert Services.heard == [
                (inner, "assets renewal", HIDDEN), (RENEWAL + quote(inner, safe=""), "replay", SENT),
                (inner, "assets", f"__Host-session=new; {HIDDEN}")]
        for service, status in zip(SERVICES, (200, 303, 403, 404, 500, 503), strict=True):
            assert ask(f"/{service}/a", f"Page: {status}") == (status, [], [*ROTATED, "child=1"])

        poll = "/notifier/polls?a=1"
        detour = RENEWAL + quote(poll, safe="")
        for trouble in ("Page: stopped", "Page: silent", "Identity: old"):
            assert ask(poll, trouble) == (303, [poll], ROTATED)
        assert ask(poll, "Page: refusing") == (303, [detour], ROTATED)
        assert ask(poll, "Identity: stopped") == (303, [detour], [])
        assert ask(poll, "Identity: refusing") == (303, ["/identity/sign-in"], ["__Host-renewal="])

        # A client's own offer counts for nothing, and an address that a browser would read as another site is not repeated.
        assert ask(poll, "Zvonok-Proxy: renewal", "POST") == (303, [detour], [])
        assert ask(detour, "Zvonok-Proxy: replay") == (303, [poll], ROTATED)
        assert ask("//journal/a", "Page: stopped")[2] == [] and len(Services.heard) == 1
    assert "GET /ledger/a 303" in nginx.log("access")
    assert not re.search("secret|polls", nginx.log("access") + nginx.log("error"))


def test_a_shared_asset_comes_from_any_service_that_has_it(tmp_path: Path) -> None:
    """Ledger is stopped, and all but the holder are of another version."""
    with lone_proxy(tmp_path, Services) as nginx:
        def ask(holder: str, page: str) -> tuple[str, list[str]]:
            Services.heard.clear()
            asset = "/assets/large-text.0123456789ab.css"
            head = nginx.curl(f"/shared{asset}", "--include", "--header", f"Holder: {holder}", "--referer", f"https://localhost{page}")
            return head.split()[1], [path.removesuffix(asset)[1:] for path, _, _ in Services.heard]

        assert ask("journal", "/journal/diary") == ("200", ["journal"])
        assert ask("notifier", "/") == ask("notifier", "/other/") == ("200", ["notifier"])
        assert ask("notifier", "/ledger/money") == ("200", ["ledger", *SERVICES])
        assert ask("nobody", "/") == ("404", ["notifier", *SERVICES])
