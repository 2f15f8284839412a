"""Workbooks for tests: written by openpyxl, and then edited as other programs would have written them."""

import io
import re
import zipfile

import openpyxl

SHEET, BOOK, STYLES = "xl/worksheets/sheet1.xml", "xl/workbook.xml", "xl/styles.xml"


def write_sheets(path, sheets, edit=lambda book: None):
    book = openpyxl.Workbook()
    book.remove(book.active)
    for title, rows in sheets.items():
        sheet = book.create_sheet(title)
        for row in rows:
            sheet.append(row)
    edit(book)
    book.save(path)
    return path


def replace_xml(path, pattern, replacement, member=None):
    """Replace a pattern in one member of the archive, or in all of them."""
    count = 0
    with zipfile.ZipFile(io.BytesIO(path.read_bytes())) as old, zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as new:
        for name in old.namelist():
            text = old.read(name).decode()
            if member in (None, name):
                text, found = re.subn(pattern, replacement, text)
                count += found
            new.writestr(name, text)
    assert count, pattern
    return path
