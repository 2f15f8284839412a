"""The names that a rule file imports, and those that it takes from the namespace which all rule files share."""

import ast
import io
import symtable
from types import SimpleNamespace

from snakemake.parser import parse
from snakemake.sourcecache import LocalSourceFile


def compile_rules(path):
    """Return the Python code that Snakemake makes of a rule file."""
    workflow = SimpleNamespace(
        sourcecache=SimpleNamespace(open=lambda _: io.StringIO(path.read_text(encoding="utf-8")))
    )
    return parse(LocalSourceFile(str(path)), workflow, linemap={}, rulecount=0)[0]


def list_imported(code):
    statements = [node for node in ast.parse(code).body if isinstance(node, ast.Import | ast.ImportFrom)]
    return {alias.asname or alias.name for statement in statements for alias in statement.names}


def list_used(code):
    def visit(scope):
        names = {symbol.get_name() for symbol in scope.get_symbols() if symbol.is_global() and symbol.is_referenced()}
        return names.union(*map(visit, scope.get_children()))

    return visit(symtable.symtable(code, "rules", "exec"))
