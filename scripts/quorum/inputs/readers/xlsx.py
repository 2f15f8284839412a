"""A streaming parser of the parts of an .xlsx workbook that hold values (ECMA-376, Transitional and Strict).

Elements are matched by their local names, so both sets of namespaces work. Of the styles, only number formats are read.
"""

from __future__ import annotations

import io
import posixpath
import re
import sys
import zipfile
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from urllib.parse import unquote
from xml.parsers import expat

from quorum.inputs.readers.limits import MOST_WORKBOOK_BYTES, MOST_WORKBOOK_MEMORY, ForeignTableError

Attributes = dict[str, str]
Element = tuple[str, str, Attributes, str]
"""The local names of an element's parent and of the element, its attributes, and its text."""
TRUE = ("1", "true")
_CHUNK, _MAX_DEPTH = 1 << 16, 100
_ESCAPE = re.compile("_x([0-9A-Fa-f]{4})_")


@dataclass(frozen=True)
class SheetPart:
    """A sheet's name, and the archive member that holds its cells."""

    name: str
    member: str
    is_visible: bool


class Workbook:
    """An opened workbook: its sheets, shared strings and number formats.

    Raises ForeignTableError beyond the size limits. A damaged file raises whatever zipfile or expat raise.
    """

    def __init__(self, content: bytes) -> None:
        self._archive = zipfile.ZipFile(io.BytesIO(content))
        self._members = {member.filename.replace("\\", "/").lower(): member for member in self._archive.infolist()}
        self._memory = 0
        # zipfile never unpacks more than a member's declared size.
        if sum(member.file_size for member in self._members.values()) > MOST_WORKBOOK_BYTES:
            raise ForeignTableError(f"holds more than {MOST_WORKBOOK_BYTES:,} bytes when decompressed; save it as CSV")
        main = dict(self._read_links("").values()).get("officeDocument", "xl/workbook.xml")
        links = self._read_links(main)
        self.sheets: list[SheetPart] = []
        self.counts_from_1904 = self.recalculates_on_load = False
        for _, name, attributes, _ in self.iter_elements(main):
            if name == "sheet":
                link = next((value for key, value in attributes.items() if key.endswith(":id")), "")
                if link in links and links[link][0] == "worksheet":
                    is_visible = attributes.get("state", "visible") == "visible"
                    self.sheets.append(SheetPart(unescape(attributes["name"]), links[link][1], is_visible))
            self.counts_from_1904 |= name == "workbookPr" and attributes.get("date1904") in TRUE
            self.recalculates_on_load |= name == "calcPr" and attributes.get("fullCalcOnLoad") in TRUE
        parts = dict(links.values())
        self.strings = self._read_strings(parts.get("sharedStrings", "xl/sharedstrings.xml"))
        self.formats = self._read_formats(parts.get("styles", "xl/styles.xml"))

    def reserve(self, size: int) -> None:
        """Count bytes of memory. The file's size is no bound: one emoji makes a text take four bytes a character."""
        self._memory += size
        if self._memory > MOST_WORKBOOK_MEMORY:
            raise ForeignTableError(
                f"needs more than {MOST_WORKBOOK_MEMORY:,} bytes of memory for its cells; delete very long texts and "
                "stray cells, split the workbook, or save it as CSV"
            )

    def iter_elements(self, member: str) -> Iterator[Element]:
        """Yield each element of an XML part as it ends, so children come before their parent."""
        ended: list[Element] = []
        opened: list[tuple[str, Attributes]] = [("", {})]
        pieces: list[str] = []

        def start(name: str, attributes: Attributes) -> None:
            opened.append((name.rpartition(":")[2] if ":" in name else name, attributes))
            pieces.clear()

        def end(_: str) -> None:
            name, attributes = opened.pop()
            ended.append((opened[-1][0], name, attributes, "".join(pieces)))
            pieces.clear()

        parser = _create_parser(start, end, pieces.append)
        with self._archive.open(self._members[member]) as file:
            chunk, size = b" ", _CHUNK
            while chunk:
                parser.Parse(chunk := file.read(size), not chunk)
                if len(opened) > _MAX_DEPTH:
                    raise ValueError("elements are nested too deeply")
                # expat scans an unfinished tag again with each chunk, which takes quadratic time unless chunks grow.
                size = _CHUNK if ended else min(2 * size, 32 * _CHUNK)
                yield from ended
                ended.clear()

    def _read_links(self, member: str) -> dict[str, tuple[str, str]]:
        """Return the type and the target of each relationship of a part, by its id."""
        folder, name = posixpath.split(member)
        listing = posixpath.join(folder, "_rels", f"{name}.rels")
        links = {}
        for _, element, attributes, _ in self.iter_elements(listing) if listing in self._members else ():
            if element == "Relationship":
                target = posixpath.join("/", folder, unquote(attributes["Target"]).replace("\\", "/"))
                kind = attributes["Type"].rpartition("/")[2]
                links[attributes["Id"]] = kind, posixpath.normpath(target).lstrip("/").lower()
        return links

    def _read_strings(self, member: str) -> list[str]:
        strings, runs = list[str](), list[str]()
        for parent, name, _, text in self.iter_elements(member) if member in self._members else ():
            if name == "t" and parent != "rPh":  # rPh is a pronunciation guide above the text.
                runs.append(text)
                self.reserve(sys.getsizeof(text))
            elif name == "si":
                strings.append(unescape("".join(runs)))
                runs.clear()
        return strings

    def _read_formats(self, member: str) -> list[str]:
        """Return the number format of each cell style."""
        from openpyxl.styles.numbers import BUILTIN_FORMATS

        # The built-in formats of East Asian locales are dates and times, which openpyxl does not list.
        codes = {str(number): "h:mm" if 32 <= number <= 35 else "y-m-d" for number in (*range(27, 37), *range(50, 59))}
        codes |= {str(number): code for number, code in BUILTIN_FORMATS.items()}
        used = []
        for parent, name, attributes, _ in self.iter_elements(member) if member in self._members else ():
            if (parent, name) == ("numFmts", "numFmt"):
                codes[attributes.get("numFmtId", "")] = attributes.get("formatCode", "")[:255]
            elif (parent, name) == ("cellXfs", "xf"):
                used.append(attributes.get("numFmtId", "0"))
        return [codes.get(number, "") for number in used]


def unescape(text: str) -> str:
    """Replace escapes such as _x000D_ by their characters."""
    if "_x" not in text:
        return text
    units = _ESCAPE.sub(lambda found: chr(int(found[1], 16)), text)
    return units.encode("utf-16", "surrogatepass").decode("utf-16", "replace")


def _create_parser(
    start: Callable[[str, Attributes], None], end: Callable[[str], None], text: Callable[[str], None]
) -> expat.XMLParserType:
    def refuse_doctype(*_: object) -> None:
        raise ValueError("a document type could define entities that expand without limit")

    parser = expat.ParserCreate()
    parser.buffer_text = True
    parser.StartElementHandler, parser.EndElementHandler, parser.CharacterDataHandler = start, end, text
    parser.StartDoctypeDeclHandler = refuse_doctype
    return parser
