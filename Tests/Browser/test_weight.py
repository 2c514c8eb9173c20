"""What a telephone fetches for a page: requests and bytes on the wire, at the first visit and at the next."""

import base64
import hashlib
import ssl
import time
from urllib.parse import urlsplit

import pytest
from conftest import PHONE, Visitor, signed_in_state
from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

FIRST_BYTES, FIRST_REQUESTS = 150_000, 24
REPEATED_BYTES, REPEATED_REQUESTS = 30_000, 12


@pytest.fixture(scope="module")
def caching(demo, launch):
    """A browser that trusts the proxy's key: with an ignored error of a certificate it would keep nothing."""
    address = urlsplit(demo.facts["address"])
    certificate = x509.load_pem_x509_certificate(ssl.get_server_certificate(("127.0.0.1", address.port)).encode())
    key = certificate.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    pin = base64.b64encode(hashlib.sha256(key).digest()).decode()
    browser = launch("chromium-headless-shell", f"--ignore-certificate-errors-spki-list={pin}")
    yield browser
    browser.close()


class Wire:
    """Somebody's new browser, and what it gets from the network."""

    def __init__(self, demo, browser, who):
        person = next(one for one in demo.facts["signIns"] if one["who"] == who)
        self.visitor = Visitor(demo, browser, PHONE, signed_in_state(demo, browser, person))
        self.page, self.asked, self.sizes = self.visitor.page, {}, {}
        tools = self.visitor.context.new_cdp_session(self.page)
        tools.on("Network.requestWillBeSent", lambda said: self.asked.update({said["requestId"]: said}))
        tools.on("Network.loadingFinished", lambda said: self.sizes.update({said["requestId"]: said["encodedDataLength"]}))
        tools.on("Network.loadingFailed", lambda said: self.sizes.update({said["requestId"]: 0}))
        tools.send("Network.enable")

    def load(self, path):
        self.asked, self.sizes = {}, {}
        self.visitor.go(path)
        return self.fetched()

    def fetched(self):
        """Address and bytes of all that came over the network, once nothing more has been asked for a while."""
        self.page.evaluate("document.fonts.ready")
        seen = None
        while seen != set(self.asked) or seen - set(self.sizes) - self._streams():
            seen = set(self.asked)
            self.page.wait_for_timeout(400)
        return [(self.asked[one]["request"]["url"], size) for one, size in self.sizes.items() if size and one in seen]

    def _streams(self):
        return {one for one, said in self.asked.items() if said.get("type") == "EventSource"}


@pytest.mark.parametrize(("who", "path"), [("guardian", "/"), ("pupil", "/journal/diary"), ("subjectTeacher", None)])
def test_a_page_is_light_at_first_and_lighter_again(demo, caching, visitor, who, path):
    if path is None:
        path = visitor(who).go("/journal/gradebook").locator("main a[href*='/gradebook']").first.get_attribute("href")
    wire = Wire(demo, caching, who)
    first = wire.load(path)
    # A child of whom there has just been news is drawn again, with his fragments; the next visit checks that nothing comes twice.
    assert sum(size for _, size in first) <= FIRST_BYTES and len(dict(first)) <= FIRST_REQUESTS, first
    assert any(address.endswith(".woff2") for address, _ in first)
    end = time.time() + 40
    again = wire.load(path)
    while len(dict(again)) < len(again) and time.time() < end:
        again = wire.load(path)
    assert len(dict(again)) == len(again) <= REPEATED_REQUESTS, again
    assert sum(size for _, size in again) <= REPEATED_BYTES, again
    print(who, len(first), sum(size for _, size in first), len(again), sum(size for _, size in again))


def test_a_tatar_or_yakut_name_brings_the_whole_font(demo, caching):
    wire = Wire(demo, caching, "guardian")
    assert not [address for address, _ in wire.load("/") if "/fonts/" in address]
    wire.page.evaluate("document.querySelector('main').append('Гөлназ Җәлилова, Ньургуйаана Баҕатаева')")
    wire.page.evaluate("document.body.offsetHeight")
    assert [urlsplit(address).path for address, _ in wire.fetched() if "/fonts/" in address] == ["/fonts/PTS55F.ttf"]
