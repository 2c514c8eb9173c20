"""Saves a small sample of every list in all the forms in which people, Windows and spreadsheets save it: `save_lists.py FOLDER`.

Each list gets a folder, each form a file in it; `00 …` is the clean one. Nothing of the product's own writes them: texts are encoded by
Python, XLSX comes from openpyxl, ODS and XLS are put together here.
"""
import csv
import datetime
import io
import struct
import sys
import unicodedata
import zipfile
from decimal import Decimal
from pathlib import Path
from xml.sax.saxutils import escape

import openpyxl


class Code(str):
    """Digits that are signs: a spreadsheet that takes them for a quantity drops the zeros in front."""


Cell = str | Code | int | Decimal | datetime.date | datetime.time | datetime.datetime
Row = list[Cell]


def day(text: str) -> datetime.date:
    return datetime.date.fromisoformat(text)


def moment(text: str) -> datetime.datetime:
    return datetime.datetime.fromisoformat(text)


def hour(text: str) -> datetime.time:
    return datetime.time.fromisoformat(text)


MASHA, EGOR, TEACHER = Code("000412"), Code("000413"), Code("000014")
# Our names of the columns, those of schools, and the rows.
LISTS: dict[str, tuple[str, str, list[Row]]] = {
    "pupils": (
        "class|pupil_number|surname|given_name|patronymic|gender|birth_date", "Класс|Номер|Фамилия|Имя|Отчество|Пол|Дата рождения",
        [["7Б", MASHA, "Ёлкина", "Маша", "Ильинична", "ж", day("2013-05-14")],
         ["7Б", EGOR, "Щукин", "Егор", "Расул оглы", "м", day("2013-02-03")],
         ["8А", Code("000499"), "Ли", "Мэй", "", "ж", day("2012-12-31")]]),
    "guardians": (
        "pupil_number|guardian_number|relation|surname|given_name|patronymic|gender|phone|email",
        "Номер ученика|Номер родителя|Кем приходится|Фамилия родителя|Имя родителя|Отчество родителя|Пол родителя|Телефон|Почта",
        [[MASHA, Code("000900"), "мать", "Ёлкина", "Инна", "Марковна", "ж", Code("89160000077"), "inna@example.org"],
         [EGOR, Code("000901"), "отец", "Щукин", "Расул", "", "м", "", ""]]),
    "staff": (
        "staff_number|surname|given_name|patronymic|gender|role|subject|room",
        "Табельный номер|Фамилия|Имя|Отчество|Пол|Должность|Предмет|Кабинет",
        [[TEACHER, "Громова", "Ирина", "Петровна", "ж", "Учитель", "Биология", 12],
         [Code("000015"), "Зуева", "Вера", "Львовна", "ж", "Повар", "", ""]]),
    "classes": ("class", "Класс", [["7Б"], ["8А"], ["11В"]]),
    "menu": (
        "ration|date|meal|dish|yield_g|kcal|price_rub", "Рацион|Дата|Приём пищи|Блюдо|Выход, г|Калорийность|Цена",
        [["1-4 классы", day("2027-01-20"), "Завтрак", "Каша «Дружба»", 150, Decimal("220.5"), Decimal("16.13")],
         ["1-4 классы", day("2027-01-20"), "Завтрак", "Чай с лимоном, сахар", 200, 60, Decimal("5")],
         ["1-4 классы", day("2027-01-21"), "Обед", "Плов", 200, 330, Decimal("1041.2")]]),
    "products": (
        "name|price|group", "Название|Цена|Группа",
        [["Булочка с маком", Decimal("35.5"), "Выпечка"], ["Пирог «Осенний», целый", Decimal("1250"), "Выпечка"], ["Сок", 40, ""]]),
    "balances": (
        "full_name|class|former_number|balance", "ФИО|Класс|Лицевой счёт|Остаток",
        [["Ёлкина Маша", "7Б", Code("0041200731"), Decimal("1250.5")], ["Щукин Егор", "7Б", Code("0041200732"), Decimal("-128")]]),
    "cards": (
        "person_number|number", "Личный номер|Номер карты", [[MASHA, Code("0001234567")], [EGOR, Code("0023456789")]]),
    "terminal-users": ("user|person_number", "Номер в терминале|Личный номер", [[901, MASHA], [17, EGOR]]),
    "terminal-log": (
        "user|time|direction", "Пользователь|Дата и время|Направление",
        [[901, moment("2026-11-19 08:05:11"), 0], [17, moment("2026-11-19 08:07:00"), 0], [901, moment("2026-11-19 13:40:02"), 1]]),
    "bells": (
        "number|starts|ends", "Урок|Начало|Конец",
        [[1, hour("08:30"), hour("09:15")], [2, hour("09:25"), hour("10:10")], [3, hour("10:30"), hour("11:15")]]),
    "terms": (
        "name|starts|ends", "Четверть|Начало|Окончание",
        [["1 четверть", day("2026-09-01"), day("2026-10-25")], ["2 четверть", day("2026-11-02"), day("2026-12-28")]]),
    "days": (
        "date|works_as|name", "Дата|Учимся как|Причина",
        [[day("2026-11-27"), "выходной", "Праздник"], [day("2026-11-28"), "пятница", "Перенос"]]),
    "timetable": (
        "class|day|number|subject|teacher|room", "Класс|День недели|Урок|Предмет|Учитель|Кабинет",
        [["7Б", "среда", 2, "Биология", TEACHER, 12], ["7Б", "пятница", 3, "Биология", TEACHER, 12],
         ["7Б", "пятница", 4, "История", "", ""]]),
    "lessons": (
        "class|date|number|subject|topic|homework", "Класс|Дата|Урок|Предмет|Тема урока|Домашнее задание",
        [["7Б", day("2026-11-20"), 3, "Биология", "Цветок", ""],
         ["7Б", day("2026-11-18"), 2, "Биология", "Листья; корни", "§ 4, вопросы 1–3"]]),
    "marks": (
        "pupil_number|date|number|value|weight|work", "Номер ученика|Дата|Урок|Оценка|Вес|Вид работы",
        [[MASHA, day("2026-11-18"), 2, 5, 1, "Диктант"], [EGOR, day("2026-11-18"), 2, 4, 1, "Диктант"],
         [MASHA, day("2026-11-20"), 3, 3, 2, ""]]),
    "absences": (
        "pupil_number|date|number|state", "Номер ученика|Дата|Урок|Пропуск",
        [[MASHA, day("2026-11-18"), 2, "б"], [EGOR, day("2026-11-20"), 3, "оп 10"]]),
    "remarks": (
        "pupil_number|date|text|for", "Номер ученика|Дата|Замечание|Кому",
        [[MASHA, day("2026-11-18"), "Опоздала, забыла «Биологию»", "родителям"],
         [EGOR, day("2026-11-18"), "Молодец!", "родителям и ученику"]]),
    "results": (
        "pupil_number|year|grade|part|subject|value", "Номер ученика|Учебный год|Параллель|Четверть|Предмет|Оценка",
        [[MASHA, 2025, 6, 1, "Биология", 5], [EGOR, 2025, 6, 1, "Биология", 4], [MASHA, 2025, 6, "year", "Биология", 5]]),
    "register": (
        "txn_id|date|account|sum", "Номер платежа|Дата платежа|Лицевой счёт|Сумма, руб.",
        [[100234, day("2026-11-19"), Code("0270000001"), Decimal("1250")],
         [100235, day("2026-11-19"), Code("0270000002"), Decimal("10.5")]]),
    "subsidies": (
        "account|title|certificate|issuer|valid_from|valid_until|pays_for|amount|every",
        "Лицевой счёт|Дотация|Номер справки|Кем выдана|Действует с|Действует по|На что|Сумма|Как часто",
        [[Code("0270000001"), "Многодетная семья", "17-А", "УСЗН", day("2026-09-01"), day("2027-05-31"), "питание класса", Decimal("61.47"),
          "учебный день"]]),
    "ledger-days": ("date|works_as", "Дата|Учимся как", [[day("2026-11-27"), "выходной"], [day("2026-11-28"), "пятница"]]),
}


def plain(cell: Cell) -> str:
    """As a program writes it."""
    if isinstance(cell, datetime.datetime):
        return f"{cell:%Y-%m-%d %H:%M:%S}"
    return f"{cell:%H:%M}" if isinstance(cell, datetime.time) else str(cell)


def russian(cell: Cell) -> str:
    """As Excel shows it here, and saves it as text."""
    if isinstance(cell, datetime.datetime):
        return f"{cell:%d.%m.%Y} {cell.hour}:{cell:%M:%S}"
    if isinstance(cell, datetime.date):
        return f"{cell:%d.%m.%Y}"
    if isinstance(cell, datetime.time):
        return f"{cell.hour}:{cell:%M}"
    return f"{cell:,.2f}".replace(",", "\u00a0").replace(".", ",") if isinstance(cell, Decimal) else str(cell)


def text(rows: list[list[str]], separator: str, end: str = "\r\n", *, quoted: bool = False) -> str:
    whole = io.StringIO()
    csv.writer(whole, delimiter=separator, lineterminator=end, quoting=csv.QUOTE_ALL if quoted else csv.QUOTE_MINIMAL).writerows(rows)
    return whole.getvalue()


def old(whole: str, encoding: str) -> bytes:
    """In a table that lacks «» and long hyphens; nothing where it cannot be written so."""
    try:
        return whole.encode(encoding)
    except UnicodeEncodeError:
        return b""


def kept(cell: Cell) -> object:
    """As openpyxl takes it."""
    if isinstance(cell, Decimal):
        return float(cell)
    return None if cell == "" else str(cell) if isinstance(cell, Code) else cell


def xlsx(sheets: list[tuple[str, list[Row]]], hidden: str = "") -> bytes:
    book = openpyxl.Workbook()
    book.remove(book.worksheets[0])
    for name, rows in sheets:
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append([kept(cell) for cell in row])
        if name == hidden:
            sheet.sheet_state = "hidden"
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def ods(rows: list[Row]) -> bytes:
    def cell(value: Cell) -> str:
        if value == "":
            return "<table:table-cell/>"
        if isinstance(value, datetime.time):
            kind = f'"time" office:time-value="PT{value:%H}H{value:%M}M00S"'
        elif isinstance(value, datetime.date):
            kind = f'"date" office:date-value="{value.isoformat()}"'
        elif isinstance(value, int | Decimal):
            kind = f'"float" office:value="{value}"'
        else:
            kind = '"string"'
        return f"<table:table-cell office:value-type={kind}><text:p>{escape(russian(value))}</text:p></table:table-cell>"

    spaces = " ".join(f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"' for name in ("office", "table", "text"))
    body = "".join("<table:table-row>" + "".join(map(cell, row)) + "</table:table-row>" for row in rows)
    content = (f'<?xml version="1.0" encoding="UTF-8"?><office:document-content {spaces} office:version="1.2"><office:body>'
               f'<office:spreadsheet><table:table table:name="Лист1">{body}</table:table></office:spreadsheet></office:body>'
               '</office:document-content>')
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("content.xml", content, zipfile.ZIP_DEFLATED)
    return file.getvalue()


def xls(rows: list[Row]) -> bytes:
    """Excel 97: records of a workbook with one sheet, in a compound file."""
    def record(kind: int, body: bytes = b"") -> bytes:
        return struct.pack("<HH", kind, len(body)) + body

    def words(value: str, form: str) -> bytes:
        return struct.pack(form, len(value.encode("utf-16-le")) // 2) + b"\x01" + value.encode("utf-16-le")

    def begin(kind: int) -> bytes:
        return record(0x809, struct.pack("<HHHHII", 0x600, kind, 0x0DBB, 0x07CC, 0, 6))

    # Formats by their place: general, a day, an hour, both.
    formats = (0, 14, 20, 22)
    font = record(0x31, struct.pack("<HHHHHBBBB", 200, 0, 0x7FFF, 400, 0, 0, 0, 204, 0) + words("Arial", "<B"))
    styles = b"".join(record(0xE0, struct.pack("<HHHBBBBIIH", 0, code, 1, 32, 0, 0, 0, 0, 0, 0x20C0)) for code in formats)
    epoch = datetime.datetime(1899, 12, 30)

    def cell(row: int, column: int, value: Cell) -> bytes:
        if isinstance(value, datetime.datetime):
            style, number = 3, (value - epoch) / datetime.timedelta(days=1)
        elif isinstance(value, datetime.date):
            style, number = 1, float((datetime.datetime.combine(value, datetime.time()) - epoch).days)
        elif isinstance(value, datetime.time):
            style, number = 2, (value.hour * 60 + value.minute) / 1440
        elif isinstance(value, int | Decimal):
            style, number = 0, float(value)
        else:
            return record(0x204, struct.pack("<HHH", row, column, 0) + words(value, "<H")) if value else b""
        return record(0x203, struct.pack("<HHHd", row, column, style, number))

    cells = b"".join(cell(row, column, value) for row, line in enumerate(rows) for column, value in enumerate(line))
    sheet = begin(0x10) + cells + record(0x0A)
    head = begin(5) + record(0x42, struct.pack("<H", 1200)) + font * 4 + styles
    bound = record(0x85, struct.pack("<IH", 0, 0) + words("Лист1", "<B"))
    start = len(head) + len(bound) + 4
    bound = record(0x85, struct.pack("<IH", start, 0) + words("Лист1", "<B"))
    stream = head + bound + record(0x0A) + sheet
    # Anything shorter than 4096 bytes would live in small sectors.
    stream += b"\0" * (max(4096, -(-len(stream) // 512) * 512) - len(stream))
    none = 0xFFFFFFFF
    sectors = len(stream) // 512
    chain = [0xFFFFFFFD, 0xFFFFFFFE, *range(3, 2 + sectors), 0xFFFFFFFE]
    table = struct.pack("<128I", *chain, *[none] * (128 - len(chain)))

    def entry(name: str, kind: int, child: int, first: int, size: int) -> bytes:
        title = (name + "\0").encode("utf-16-le") if name else b""
        rest = struct.pack("<HBBIII16sIQQIII", len(title), kind, 1, none, none, child, b"", 0, 0, 0, first, size, 0)
        return title.ljust(64, b"\0") + rest

    folder = entry("Root Entry", 5, 1, 0xFFFFFFFE, 0) + entry("Workbook", 2, none, 2, len(stream)) + entry("", 0, none, 0, 0) * 2
    header = bytes.fromhex("D0CF11E0A1B11AE1") + b"\0" * 16 + struct.pack(
        "<HHHHH6sIIIIIIIIII", 0x3E, 3, 0xFFFE, 9, 6, b"", 0, 1, 1, 0, 4096, 0xFFFFFFFE, 0, 0xFFFFFFFE, 0, 0)
    return header + struct.pack("<108I", *[none] * 108) + table + folder + stream


def forms(ours: list[str], theirs: list[str], rows: list[Row]) -> dict[str, bytes]:
    """Each form by its name and the ending of its file."""
    clean = [ours] + [[plain(cell) for cell in row] for row in rows]
    usual = [theirs] + [[russian(cell) for cell in row] for row in rows]
    typed: list[Row] = [list(theirs), *rows]
    width = len(theirs)
    blank = [""] * width
    lost: list[Row] = [list(theirs)] + [[int(cell) if isinstance(cell, Code) else cell for cell in row] for row in rows]
    # Another order, a column that counts the rows, another that nobody needs, capitals.
    mixed = [["№ п/п", *(title.upper() for title in reversed(theirs)), "Примечание"]] + [
        [str(number), *reversed(row), "без изменений"] for number, row in enumerate(usual[1:], 1)]
    # Forms of the state number their columns; with two of them nobody does.
    numbers = [[str(number) for number in range(1, width + 1)]] if width > 2 else []
    titled = [["Утверждаю: директор", *blank[1:]], blank, usual[0], *numbers, usual[1], blank, *usual[2:]]
    spaced = [[f"  {cell}\u00a0" if cell else " " for cell in row] for row in usual]
    return {
        "00 чистый CSV.csv": text(clean, ",", "\n").encode(),
        "01 UTF-8 с меткой.csv": text(usual, ";").encode("utf-8-sig"),
        "02 Excel, windows-1251.csv": text(usual, ";").encode("cp1251"),
        "03 Excel, «Текст Юникод».txt": text(usual, "\t").encode("utf-16"),
        "04 UTF-16 без метки.txt": text(usual, "\t", "\n").encode("utf-16-be"),
        "05 KOI8-R.csv": old(text(usual, "|", "\n"), "koi8-r"),
        "06 DOS.csv": old(text(usual, ";"), "cp866"),
        "07 Mac.csv": unicodedata.normalize("NFD", text(usual, ";", "\r")).encode(),
        "08 sep= и кавычки.csv": ("sep=;\r\n" + text(usual, ";", quoted=True)).encode("cp1251"),
        "09 шапка ниже, пустые строки.csv": text(titled, ";").encode("cp1251"),
        "10 другой порядок, лишние столбцы.csv": text(mixed, ";").encode("cp1251"),
        "11 лишние пробелы.csv": text(spaced, ";").encode(),
        "12 без пустых клеток в конце.csv": "\r\n".join(line.rstrip(";") for line in text(usual, ";").split("\r\n")).encode("cp1251"),
        "13 XLSX.xlsx": xlsx([("Лист1", typed)]),
        "14 XLSX, всё текстом.xlsx": xlsx([("Лист1", [list(row) for row in usual])]),
        "15 XLSX, второй лист.xlsx": xlsx([("Титул", [["Список школы"]]), ("Черновик", typed[:2]), ("Список", typed)], hidden="Черновик"),
        "16 XLS.xls": xls(typed),
        "17 ODS.ods": ods(typed),
        "18 нули потеряны.xlsx": xlsx([("Лист1", lost)]),
    }


def main() -> None:
    for name, (ours, theirs, rows) in LISTS.items():
        folder = Path(sys.argv[1]) / name
        folder.mkdir(parents=True)
        for form, content in forms(ours.split("|"), theirs.split("|"), rows).items():
            if content:
                (folder / form).write_bytes(content)


if __name__ == "__main__":
    main()
