"""What an editor and `help` see of the package."""

import inspect
import pydoc
import re

import pytest

import quorum


@pytest.mark.parametrize("name", quorum.__all__)
def test_an_export_is_listed_with_each_parameter_documented(name):
    export = getattr(quorum, name)
    documented = re.findall(r"(?m)^ {4}([a-z_]+): ", inspect.getdoc(export))
    assert name in dir(quorum) and documented == list(inspect.signature(export).parameters)
    assert export.__doc__.splitlines()[0] in pydoc.render_doc(quorum)
