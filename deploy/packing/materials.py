"""Writes an image's bill of materials in CycloneDX 1.5: its Debian packages, and the Swift code that its program was built with."""

import json
import re
import urllib.parse
import uuid
from pathlib import Path
from typing import Any

Component = dict[str, Any]
#: The format in which `dpkg-query --show` must list the image's packages.
DPKG_FORMAT = r"${db:Status-Status}\t${Package}\t${Version}\t${Architecture}\t${source:Package}\t${source:Version}\n"
EMBEDDED = re.compile(r"(?m)^(.+), in (.+?): Copyright")


def library(name: str, version: str, purl: str) -> Component:
    return {"type": "library", "bom-ref": purl, "name": name, "version": version, "purl": purl}


def debian_packages(listing: str, release: str) -> list[Component]:
    """Debian's advisories name source packages, so each component names its own as `upstream`."""
    components = []
    for status, name, version, architecture, source, source_version in (line.split("\t") for line in listing.splitlines()):
        if status != "installed" or name.startswith("zvonok-"):
            continue
        qualifiers = urllib.parse.urlencode({"arch": architecture, "distro": f"debian-{release}", "upstream": f"{source}@{source_version}"})
        purl = f"pkg:deb/debian/{urllib.parse.quote(name)}@{urllib.parse.quote(version, safe=':')}?{qualifiers}"
        components.append(library(name, version, purl))
    return components


def swift_packages(workspace_state: Path) -> list[Component]:
    """Every package that SwiftPM resolved. The optimiser inlines across modules, so a program's symbols cannot rule one out."""
    if not workspace_state.exists():
        raise SystemExit(f"{workspace_state} is missing, which names the versions of the Swift packages: run `swift package resolve`")
    components = []
    for dependency in json.loads(workspace_state.read_text(encoding="utf-8"))["object"]["dependencies"]:
        name, location = dependency["packageRef"]["identity"], dependency["packageRef"]["location"]
        if not (checkout := dependency["state"].get("checkoutState")):
            raise SystemExit(f"the Swift package {name} is a local or edited copy, which has no version for the bill of materials")
        version, address = checkout.get("version") or checkout["revision"], urllib.parse.urlsplit(location)
        purl = f"pkg:swift/{address.hostname}{address.path.removesuffix('.git')}@{version}"
        components.append(library(name, version, purl) | {"externalReferences": [{"type": "vcs", "url": location}]})
    return components


def embedded_libraries() -> list[Component]:
    """They have no versions of their own: that of the library around each decides."""
    notices = Path(__file__).with_name("embedded-licences.txt").read_text(encoding="utf-8")
    return [{"type": "library", "name": name, "description": f"Embedded in {around}"} for name, around in EMBEDDED.findall(notices)]


def swift_runtime(version: str) -> Component:
    purl = f"pkg:github/swiftlang/swift@swift-{version}-RELEASE"
    return library("swift", version, purl) | {"description": "The Swift runtime, Foundation and Dispatch"}


def bill(name: str, version: str, image_id: str, created: str, debian_release: str, components: list[Component]) -> str:
    image = {"type": "container", "name": name, "version": version, "properties": [{"name": "zvonok:image-id", "value": image_id}]}
    own = [{"type": "operating-system", "name": "debian", "version": debian_release},
           {"type": "application", "name": name, "version": version}]
    return json.dumps({
        "bomFormat": "CycloneDX", "specVersion": "1.5", "serialNumber": uuid.uuid4().urn, "version": 1,
        "metadata": {"timestamp": created, "component": image}, "components": own + components}, indent=1) + "\n"
