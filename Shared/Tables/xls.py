"""Writes the cells of an old Excel workbook or of a web page in UTF-8 as JSON: `xls.py xls|html FILE MAX_ROWS MAX_CELLS`.

Numbers come with the code of their format, so that whoever reads this shows them as Excel does.
"""

import errno
import json
import os
import sys
from html.parser import HTMLParser
from typing import Any

LOCKED, TOO_LARGE = 3, 4
WIDEST = 256


def cell(sheet: Any, row: int, column: int) -> list[str]:
    """A cell as its text, or as its number and the format in which it is shown."""
    import xlrd  # type: ignore[import-untyped]

    kind, value = sheet.cell_type(row, column), sheet.cell_value(row, column)
    if kind in (xlrd.XL_CELL_NUMBER, xlrd.XL_CELL_DATE):
        style = sheet.book.xf_list[sheet.cell_xf_index(row, column)]
        return [repr(value), sheet.book.format_map[style.format_key].format_str or ""]
    if kind == xlrd.XL_CELL_BOOLEAN:
        return ["да" if value else "нет"]
    if kind == xlrd.XL_CELL_ERROR:
        return [xlrd.error_text_from_code.get(value, "#VALUE!")]
    return [str(value) if kind == xlrd.XL_CELL_TEXT else ""]


def workbook(content: bytes, max_cells: int) -> dict[str, Any]:
    """The sheets of an XLS file. Web pages are read without xlrd, which a server may lack."""
    import xlrd

    options = {"file_contents": content, "formatting_info": True, "ragged_rows": True, "logfile": sys.stderr}
    try:
        book = xlrd.open_workbook(**options)
    except UnicodeDecodeError:
        book = None
    except xlrd.XLRDError as error:
        sys.exit(LOCKED if "encrypted" in str(error) else 1)
    # Before Excel 97 texts are bytes, and programs that write such files often name no code page.
    if book is None or (book.biff_version < 80 and book.codepage is None):
        book = xlrd.open_workbook(encoding_override="cp1251", **options)
    if sum(max(1, sheet.row_len(row)) for sheet in book.sheets() for row in range(sheet.nrows)) > max_cells:
        sys.exit(TOO_LARGE)
    sheets = [
        {
            "name": sheet.name,
            "isHidden": sheet.visibility != 0,
            "hiddenRows": [row for row, info in sheet.rowinfo_map.items() if info.hidden],
            "hiddenColumns": [column for column, info in sheet.colinfo_map.items() if info.hidden],
            "merges": [[top, bottom - 1, left, right - 1] for top, bottom, left, right in sheet.merged_cells],
            "rows": [[cell(sheet, row, column) for column in range(sheet.row_len(row))] for row in range(sheet.nrows)],
        }
        for sheet in book.sheets()
    ]
    return {"startsIn1904": book.datemode == 1, "sheets": sheets}


class Page(HTMLParser):
    """A web page as one sheet: its tables one below the other, and each line of text between them as a row."""

    BREAKS = frozenset(["br", "p", "div", "li", "caption", "h1", "h2", "h3", "h4", "h5", "h6"])
    UNSEEN = frozenset(["script", "style", "title", "xml"])

    def __init__(self, max_rows: int, max_cells: int) -> None:
        super().__init__()
        self.rows: list[list[list[str]]] = []
        self.merges: list[list[int]] = []
        self.hidden: list[int] = []
        self.has_table = False
        self.max_rows, self.cells_left = max_rows, max_cells
        self.text: list[str] = []
        self.unseen = ""
        self.in_row = False
        # The column of the open cell, and of the next one.
        self.place: int | None = None
        self.column = 0
        # By column, the range that reaches into it from above.
        self.above: dict[int, list[int]] = {}

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        values = {name: value or "" for name, value in attrs}
        if tag in self.UNSEEN:
            self.unseen = self.unseen or tag
        elif tag == "table":
            self.has_table = True
            self.end_table()
        elif tag == "tr":
            self.flush()
            self.begin_row()
            if "hidden" in values or "display:none" in values.get("style", "").replace(" ", "").lower():
                self.hidden.append(len(self.rows) - 1)
        elif tag in ("td", "th"):
            self.begin_cell(self.span(values.get("colspan", "")), self.span(values.get("rowspan", "")))
        elif tag in self.BREAKS:
            self.end_line()

    def handle_endtag(self, tag: str) -> None:
        if tag == self.unseen:
            self.unseen = ""
        elif tag == "table":
            self.end_table()
        elif tag in ("td", "th", "tr"):
            self.flush()
            self.in_row = self.in_row and tag != "tr"
        elif tag in self.BREAKS:
            self.end_line()

    def handle_data(self, data: str) -> None:
        if not self.unseen:
            self.text.append(data.replace("\n", " "))

    @staticmethod
    def span(written: str) -> int:
        return max(1, int(written.strip()[:7])) if written.strip().isdecimal() else 1

    def begin_row(self) -> None:
        self.rows.append([])
        self.in_row, self.column = True, 0
        if len(self.rows) > self.max_rows:
            sys.exit(TOO_LARGE)

    def begin_cell(self, columns: int, rows: int) -> None:
        self.flush()
        if not self.in_row:
            self.begin_row()
        row = len(self.rows) - 1
        while self.column in self.above and self.above[self.column][1] >= row:
            self.column += 1
        self.place = min(self.column, WIDEST)
        self.column = min(self.place + columns, WIDEST)
        if (rows > 1 or columns > 1) and self.place < WIDEST:
            self.merges.append([row, row + rows - 1, self.place, self.column - 1])
            self.above.update(dict.fromkeys(range(self.place, self.column), self.merges[-1]))

    def end_line(self) -> None:
        if self.place is None:
            self.flush()
        else:
            self.text.append("\n")

    def end_table(self) -> None:
        self.flush()
        for merge in self.above.values():
            merge[1] = min(merge[1], len(self.rows) - 1)
        self.above, self.in_row = {}, False

    def flush(self) -> None:
        """Puts the gathered text into the open cell, or into a row of its own."""
        lines = (" ".join(line.split()) for line in "".join(self.text).split("\n"))
        text, place = "\n".join(line for line in lines if line), self.place
        self.text, self.place = [], None
        if not text:
            return
        if place is None:
            self.begin_row()
            self.in_row = False
        row = self.rows[-1]
        added = [[""]] * ((place or 0) - len(row)) + [[text]]
        row += added
        self.cells_left -= len(added)
        if self.cells_left < 0:
            sys.exit(TOO_LARGE)


def page(content: bytes, max_rows: int, max_cells: int) -> dict[str, Any]:
    parser = Page(max_rows, max_cells)
    parser.feed(content.decode())
    parser.close()
    parser.end_table()
    sheet = {"name": "", "isHidden": False, "hiddenRows": parser.hidden, "hiddenColumns": [], "merges": parser.merges, "rows": parser.rows}
    return {"startsIn1904": False, "sheets": [sheet] if parser.has_table else []}


def main() -> None:
    form, path, max_rows, max_cells = sys.argv[1:]
    with open(path, "rb") as file:
        content = file.read()
    try:
        book = page(content, int(max_rows), int(max_cells)) if form == "html" else workbook(content, int(max_cells))
        print(json.dumps(book), flush=True)
    except (MemoryError, OSError) as error:
        # An orderly exit needs memory, and would try to write the rest.
        os._exit(1 if isinstance(error, OSError) and error.errno != errno.EFBIG else TOO_LARGE)


if __name__ == "__main__":
    main()
