"""Regenerates Shared/schema.sql and the schema.sql of each service. Run it after you add a migration or change a SQL function.

The command builds the services, unless ZVONOK_BIN names a folder of ready ones, and lets them migrate an empty database on a temporary
PostgreSQL server. That server listens at port 18092, or at ZVONOK_PORTS + 92, so a running demo is not disturbed.
"""

import argparse
import os
import sys

from stack.build import build_services
from stack.layout import ROOT, demo_layout
from stack.servers import Failed

from . import database, documents


def main() -> None:
    argparse.ArgumentParser(
        prog="deploy/schema", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, allow_abbrev=False).parse_args()
    try:
        if "ZVONOK_BIN" not in os.environ:
            build_services("debug")
        schemas = database.migrated_schemas(demo_layout().ports.base)
    except Failed as failure:
        sys.exit(str(failure))
    for path, text in documents.generate(schemas).items():
        is_current = path.exists() and path.read_text() == text
        if not is_current:
            path.write_text(text)
        print(f"{path.relative_to(ROOT)}: {'unchanged' if is_current else 'written'}")
