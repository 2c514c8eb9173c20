"""An installer connects a turnstile."""
import subprocess
import uuid

from conftest import PHONE, fits, submit, wait_for
from playwright.sync_api import expect


def test_an_installer_tries_a_new_device_with_the_commands_of_its_page(visitor):
    """Both lines run as they are shown, and the page says in Russian what was wrong with a message."""
    page = visitor("operator", size=PHONE).go("/access/devices")
    name = f"trial-{uuid.uuid4().hex[:6]}"
    page.get_by_label("Название").fill(name)
    page.get_by_label("Место").fill("Проба")
    submit(page, "Зарегистрировать")
    lines = page.locator("pre").all_inner_texts()
    assert [line.split()[0] for line in lines] == ["mosquitto_pub", "amqp-publish"]
    fits(page)
    for line in lines:
        # An empty batch, so that the guard of other tests meets no unknown card.
        subprocess.run(["sh", "-c", line.replace('"direction":"in"', '"readings":[]')], check=True, timeout=30)
    page.get_by_role("link", name="Посмотреть, что присылает устройство").click()
    expect(page.get_by_role("heading", name="Последние сообщения")).to_be_visible()
    wait_for(lambda: page.reload() and page.get_by_text("Пакет «readings» пуст.").count() == 2, "both messages")
    page.get_by_text("Как подключить").click()
    fits(page)
    page.locator("summary", has_text="Вывести из работы").click()
    submit(page, "Вывести из работы", within="form[action$='/end']")
    expect(page.get_by_role("link", name="gate-1", exact=True)).to_be_visible()
    expect(page.get_by_role("link", name=name)).to_have_count(0)


def test_the_new_password_stays_in_the_page_where_a_mouse_opens_the_bridges_lines(visitor):
    """The form is far below the panel, which must not float as a short notice does."""
    page = visitor("operator", size=PHONE).go("/access/devices")
    name = f"trial-{uuid.uuid4().hex[:6]}"
    page.get_by_role("link", name="PERCo-Web", exact=True).click()
    page.get_by_label("Название").fill(name)
    page.get_by_label("Место").fill("Проба")
    page.get_by_label("Номер устройства в PERCo-Web").fill("4711")
    submit(page, "Зарегистрировать")
    try:
        expect(page.get_by_role("heading", name="Сохраните пароль сейчас")).to_be_in_viewport()
        expect(page.locator(".notice--near")).to_have_count(0)
        page.locator("summary", has_text="Строки для моста").click()
        expect(page.locator("pre", has_text=f"{name}:")).to_be_visible()
    finally:
        page.get_by_role("link", name="Посмотреть, что присылает устройство").click()
        page.locator("summary", has_text="Вывести из работы").click()
        submit(page, "Вывести из работы", within="form[action$='/end']")
