"""Writes the documents of a package: the manual, and for a service the licences of the third parties' code and fonts in it."""

import argparse
import re
import shutil
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MANUAL = ROOT / "deploy" / "manual"
OUTWARD_LINK = re.compile(r"(!?)\[([^\[\]]*)\]\((\.\./[^)#]*)[^)]*\)")
LICENCE_FILE = re.compile(r"(LICEN[CS]E|NOTICES?|COPYING)(\.(txt|md))?")


def write_manual(folder: Path) -> None:
    """Pictures come along. A link to any other file outside the manual becomes that file's path in the source code."""
    def packaged(link: re.Match[str]) -> str:
        is_picture, text, target = link.groups()
        source = (MANUAL / target).resolve()
        if not is_picture:
            return f"{text} (`{source.relative_to(ROOT)}` in the source code)"
        shutil.copy(source, folder)
        return f"![{text}]({source.name})"

    shutil.copytree(MANUAL, folder)
    for page in sorted(folder.glob("*.md")):
        page.write_text(OUTWARD_LINK.sub(packaged, page.read_text(encoding="utf-8")), encoding="utf-8")


def licences_of(checkout: Path) -> dict[str, str]:
    """The texts of a Swift package by their paths, with those of the code that it embeds."""
    files = [file for file in (*checkout.iterdir(), *checkout.glob("Sources/**/*")) if LICENCE_FILE.fullmatch(file.name)]
    if not files:
        raise SystemExit(f"{checkout} has no licence file")
    texts = {file: file.read_text(encoding="utf-8") for file in files}
    # Code from BSD has its licence in a comment.
    for file in checkout.glob("Sources/**/*.c"):
        if comment := re.search(r"/\*-\n.*?\*/", file.read_text(encoding="utf-8", errors="replace"), re.DOTALL):
            texts[file] = comment[0]
    return {str(file.relative_to(checkout.parent)): text for file, text in sorted(texts.items())}


def notices(checkouts: Path, runtime_licence: Path) -> str:
    packages = sorted(checkouts.glob("*/Package.swift"))
    if not packages:
        raise SystemExit(f"{checkouts} has no Swift packages, whose licences are needed: run `swift package resolve`")
    files = {
        "The Swift runtime, Foundation and Dispatch": runtime_licence,
        "Libraries that come inside others": Path(__file__).with_name("embedded-licences.txt"),
        "The web fonts in zvonok-notifier": ROOT / "Services/Notifier/Views/assets/font-licence.txt"}
    texts = {name: file.read_text(encoding="utf-8") for name, file in files.items()}
    for package in packages:
        texts |= licences_of(package.parent)
    heading = "Zvonok's services are built with the following works of third parties. Not every program contains all of them.\n"
    return heading + "".join(f"\n\n{name}\n{'=' * len(name)}\n\n{text.rstrip()}\n" for name, text in texts.items())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="the package's folder below usr/share/doc")
    parser.add_argument("--runtime-licence", type=Path, help="the licence of the Swift toolchain; without it, only the manual is written")
    options = parser.parse_args()
    write_manual(options.folder / "manual")
    if options.runtime_licence:
        (options.folder / "copyright").write_text(notices(ROOT / ".build" / "checkouts", options.runtime_licence), encoding="utf-8")


if __name__ == "__main__":
    main()
