"""A pupil hands in a photo of his exercise book from a telephone."""

import base64
import struct
from collections.abc import Callable
from pathlib import Path

from assignments import set_assignment
from conftest import PHONE, Visitor, fits
from playwright.sync_api import Page, expect
from school import Demo

LATITUDE = struct.pack(">6I", 55, 1, 45, 1, 21, 1)
#: Orientation 6, which turns the picture clockwise, and a GPS directory with the latitude.
EXIF = (
    b"Exif\0\0MM\0*" + struct.pack(">IH HHIHH HHII I", 8, 2, 0x0112, 3, 1, 6, 0, 0x8825, 4, 1, 38, 0)
    + struct.pack(">H HHII I", 1, 2, 5, 3, 56, 0) + LATITUDE
)
#: Grainy paper with a red corner at the top left, as the camera's sensor saw it.
DRAW = """([width, height]) => {
  const canvas = Object.assign(document.createElement("canvas"), { width, height }), context = canvas.getContext("2d");
  const grain = context.createImageData(500, 500);
  grain.data.forEach((_, at) => { grain.data[at] = at % 4 === 3 ? 255 : 215 + Math.random() * 20; });
  for (let x = 0; x < width; x += 500) for (let y = 0; y < height; y += 500) context.putImageData(grain, x, y);
  context.fillStyle = "red";
  context.fillRect(0, 0, width / 8, width / 8);
  return canvas.toDataURL("image/jpeg", 1).split(",")[1];
}"""
#: A picture's size, and whether its top right corner is red.
LOOK = """async (picture) => {
  await picture.decode();
  const context = document.createElement("canvas").getContext("2d");
  context.drawImage(picture, 0, 0, 100, 100);
  const [red, green] = context.getImageData(97, 2, 1, 1).data;
  return [picture.naturalWidth, picture.naturalHeight, red > 200 && green < 50];
}"""


def photo(page: Page, width: int, height: int) -> bytes:
    plain = base64.b64decode(page.evaluate(DRAW, [width, height]))
    return plain[:2] + b"\xff\xe1" + struct.pack(">H", len(EXIF) + 2) + EXIF + plain[2:]


def test_a_large_photo_is_handed_in_with_three_presses(
    visitor: Callable[..., Visitor], family: list[dict[str, str]], demo: Demo, tmp_path: Path
) -> None:
    """HW-5, HW-6: it arrives once, small, upright and without its place, over a slow connection that breaks."""
    task, text, due = set_assignment(demo, family[0]["id"])
    pupil = visitor("pupil", PHONE)
    page = pupil.go(f"/journal/children/{family[0]['id']}/diary?week={due}")
    original = tmp_path / "IMG_0001.jpg"
    original.write_bytes(photo(page, 4000, 3000))
    assert original.stat().st_size >= 12_000_000

    page.locator(".next-day li, section.day span", has_text=text).get_by_role("link", name="Сдать работу").first.click()
    with page.expect_file_chooser() as chooser:
        page.get_by_text("Добавить фото или файлы").click()
    chooser.value.set_files(original)
    expect(page.locator("#handin-chosen canvas")).to_be_visible()
    fits(page)
    network = pupil.context.new_cdp_session(page)
    network.send("Network.enable")
    slow = {"offline": False, "latency": 100, "downloadThroughput": 200_000, "uploadThroughput": 100_000}
    network.send("Network.emulateNetworkConditions", slow)

    # The worst break: the server has stored the photo, and its answer is lost.
    def lose_answer(paused: dict[str, str]) -> None:
        network.send("Fetch.failRequest", {"requestId": paused["requestId"], "errorReason": "ConnectionReset"})
        network.send("Fetch.disable")

    network.on("Fetch.requestPaused", lose_answer)
    network.send("Fetch.enable", {"patterns": [{"urlPattern": "*/files", "requestStage": "Response"}]})
    page.get_by_role("button", name="Отправить учителю").click()
    page.wait_for_function("() => document.getElementById('handin-status').textContent.startsWith('Нет связи')")
    expect(page.locator("main")).to_contain_text("Работа отправлена учителю")
    pupil.complaints.remove("Failed to load resource: net::ERR_CONNECTION_RESET")

    picture = page.locator(".handin-version img")
    assert picture.evaluate(LOOK) == [1200, 1600, True]
    stored = page.request.get(picture.get_attribute("src") or "").body()
    assert len(stored) < 400_000 and LATITUDE not in stored
    assert demo.ask(f"select count(*) from journal.submission_file where task_id = '{task}'") == [["1"]]
    fits(page)

    # A form without scripts brings the original, which the server must leave upright.
    replaced = page.request.post(
        page.url, headers={"origin": demo.facts["address"]},
        multipart={"files": {"name": "2.jpg", "mimeType": "image/jpeg", "buffer": photo(page, 160, 120)}})
    assert replaced.ok
    page.reload()
    assert picture.evaluate(LOOK) == [120, 160, True]
    assert LATITUDE not in page.request.get(picture.get_attribute("src") or "").body()
