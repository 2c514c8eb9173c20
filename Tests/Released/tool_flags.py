"""The flags of the operators' tools."""

from __future__ import annotations

import re

from installation import ROOT, StoredData

#: By the name under which the package zvonok-tools installs each.
TOOLS = {
    **{f"zvonok-{name}": ROOT / "deploy" / name for name in ("topology", "archive", "backup", "drill", "restore", "watch")},
    **{name: ROOT / "deploy" / "zvonok_tools" / "setup" / name for name in ("zvonok-setup", "zvonok-certificate", "zvonok-rebuild")},
}


def flags(data: StoredData) -> set[str]:
    """Returns a line for each flag in each tool's usage."""
    def usage(tool: str) -> str:
        return data.run("env", f"PYTHONPATH={ROOT / 'deploy'}", str(TOOLS[tool]), "--help").partition("\n\n")[0]

    return {f"{tool} {flag}" for tool in TOOLS for flag in re.findall(r"--[a-z][a-z-]*", usage(tool))}
