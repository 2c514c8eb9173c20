"""A browser without scripts: it sends a page's form with the values and ticks that the page has put there."""

import html.parser
import urllib.error
import urllib.parse
import urllib.request
from dataclasses import dataclass, field

from school import Demo


@dataclass
class Form:
    action: str
    values: list[tuple[str, str]] = field(default_factory=list)


class FormReader(html.parser.HTMLParser):
    """Collects the posting forms of a page. A box that the page demands is ticked; buttons send nothing."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.forms: list[Form] = []
        self.values: list[tuple[str, str]] = []
        self.select: str | None = None
        self.area: str | None = None
        self.feed(text)

    def handle_starttag(self, tag: str, attributes: list[tuple[str, str | None]]) -> None:
        given = {name: value or "" for name, value in attributes}
        name = None if "disabled" in given else given.get("name")
        if tag == "form" and given.get("method") == "post":
            self.forms.append(Form(given["action"]))
            self.values = self.forms[-1].values
        elif tag == "input" and name and given.get("type") != "file":
            if given.get("type") not in ("checkbox", "radio") or "checked" in given or "required" in given:
                self.values.append((name, given.get("value", "")))
        elif tag == "select":
            self.select = name
        elif tag == "textarea" and name:
            self.area = name
            self.values.append((name, ""))
        elif tag == "option" and self.select:
            if not self.values or self.values[-1][0] != self.select:
                self.values.append((self.select, given["value"]))
            elif "selected" in given:
                self.values[-1] = (self.select, given["value"])

    def handle_data(self, data: str) -> None:
        if self.area:
            self.values[-1] = (self.area, self.values[-1][1] + data)

    def handle_endtag(self, tag: str) -> None:
        if tag == "form":
            self.values = []
        elif tag == "textarea":
            self.area = None


class Browser:
    """Sends every request once, and waits long for its answer; a refusal ends the program."""

    def __init__(self, demo: Demo, who: str | None = None) -> None:
        self.address: str = demo.facts["address"]
        self.opener = demo.signed_in(who) if who else demo.opener()

    def open(self, path: str, values: list[tuple[str, str]] | None = None) -> str:
        body = None if values is None else urllib.parse.urlencode(values).encode()
        request = urllib.request.Request(self.address + path, body, {"Origin": self.address, "Accept": "text/html"})
        try:
            with self.opener.open(request, timeout=300) as answer:
                return answer.read().decode()
        except urllib.error.HTTPError as refusal:
            text = refusal.read().decode()
            said = [line.strip() for line in text.splitlines() if "wrong" in line or "alarm" in line]
            raise SystemExit(f"{path}: {refusal.code} {str(said or text)[:1500]}") from None

    def form(self, page: str, action: str | None = None) -> Form | None:
        """Returns the page's fullest form that goes to `action`, which is by default the page's own address."""
        wanted = action or page.partition("?")[0]
        found = [form for form in FormReader(self.open(page)).forms if form.action.partition("?")[0] == wanted]
        return max(found, key=lambda form: len(form.values), default=None)

    def submit(self, page: str, action: str | None = None, typed: dict[str, str] | None = None) -> str:
        """Sends a form as it stands but for what is typed, and returns the page that answers."""
        form = self.form(page, action)
        if form is None:
            raise SystemExit(f"{page} has no form for {action or 'itself'}")
        typed = typed or {}
        if unknown := set(typed) - {name for name, _ in form.values}:
            raise SystemExit(f"the form of {page} has no field {', '.join(sorted(unknown))}")
        return self.open(form.action, [(name, typed.get(name, value)) for name, value in form.values])
