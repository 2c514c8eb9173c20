"""What a person does in a browser's window: real clicks and keys, and waiting for what the page shows."""

from typing import Any

from drivers import Send, wait_for

#: WebDriver's codes of keys.
ENTER, F2 = "\ue006", "\ue032"
#: The visible elements that match a selector and contain a text.
SHOWN = """
    const shown = document.readyState !== "complete" ? [] : [...document.querySelectorAll(arguments[0])].filter((one) =>
        one.getClientRects().length && one.textContent.replace(/\\s+/g, " ").includes(arguments[1]));
"""
CENTRE = """
    const one = shown[arguments[2]];
    one?.scrollIntoView({ block: "center", behavior: "instant" });
    const box = one?.getClientRects()[0];
    const point = box && [Math.round(box.x + box.width / 2), Math.round(box.y + box.height / 2)];
    return point && one.contains(document.elementFromPoint(...point)) ? point : null;
"""


class Window:
    def __init__(self, send: Send, address: str) -> None:
        self.send = send
        self.address = address

    def resize(self, width: int, height: int) -> None:
        self.send("SetWindowRect", {"width": width, "height": height})

    def run(self, script: str, *arguments: object) -> Any:
        return self.send("ExecuteScript", {"script": script, "args": arguments})

    def go(self, path: str) -> None:
        self.send("Navigate", {"url": self.address + path})
        self.see("main")

    def reload(self) -> None:
        self.go(self.run("return location.pathname + location.search"))

    def count(self, selector: str, text: str = "") -> int:
        # Firefox returns nothing from a page that is replaced during the script.
        return int(self.run(SHOWN + "return shown.length", selector, text) or 0)

    def see(self, selector: str, text: str = "") -> None:
        try:
            wait_for(lambda: self.count(selector, text), f"«{selector}» shows «{text}»")
        except AssertionError as error:
            raise AssertionError(f"{error}\n{self.run('return location.href + document.body.innerText')}") from None

    def click(self, selector: str, text: str = "", index: int = 0) -> None:
        x, y = wait_for(lambda: self.run(SHOWN + CENTRE, selector, text, index), f"«{selector}» with «{text}» can be clicked")
        steps = [{"type": "pointerMove", "x": x, "y": y}, {"type": "pointerDown", "button": 0}, {"type": "pointerUp", "button": 0}]
        self.send("PerformActions", {"actions": [{"type": "pointer", "id": "mouse", "actions": steps}]})

    def type(self, keys: str) -> None:
        steps = [{"type": way, "value": key} for key in keys for way in ("keyDown", "keyUp")]
        self.send("PerformActions", {"actions": [{"type": "key", "id": "keyboard", "actions": steps}]})

    def fits(self) -> bool:
        """Whether nothing sticks out at the side."""
        return bool(self.run("return document.documentElement.scrollWidth <= document.documentElement.clientWidth"))
