"""What programs may rely on, as flat lines, so that two versions can be compared.

A line that is gone, or a demand that is new, breaks somebody.

`offers` are what a version gives (routes, inputs, commands, flags, configuration keys, fields of messages); `demands` are what it wants
of callers. A later version may offer more and demand less.
"""

from __future__ import annotations

import re
from collections.abc import Container, Iterator
from dataclasses import dataclass, field
from typing import Any

METHODS = ("get", "post", "put", "patch", "delete")
#: What the path of each of the API's lists contains.
API = "/api/v1/"


@dataclass
class Interface:
    offers: set[str] = field(default_factory=set)
    demands: set[str] = field(default_factory=set)
    #: The values of each input that takes only some. A later version may take more, or any.
    choices: dict[str, set[str]] = field(default_factory=dict)

    def broken_by(self, later: Interface) -> list[str]:
        """What somebody who was written against this version would miss in a later one."""
        gone = [f"gone: {line}" for line in self.offers - later.offers]
        gone += [f"gone: {name} = {value}" for name, values in self.choices.items() for value in values - later.choices.get(name, values)]
        # Whatever is new altogether may demand what it likes.
        known = {line.split(" needs ")[0] for line in self.demands | self.offers}
        # So may a new part of a message, of those who send it. Whether the part itself is demanded has a line of its own.
        parts = [line.rsplit(": ", 1)[0].replace(" holds ", " needs ") for line in later.offers - self.offers if " holds " in line]
        inside = tuple(part + step for part in parts for step in (".", "[]."))
        added = [line for line in later.demands - self.demands if not line.startswith(inside)]
        new = [f"demanded now: {line}" for line in added if line.split(" needs ")[0] in known]
        return sorted(gone + new)


def resolved(schema: dict[str, Any], document: dict[str, Any]) -> dict[str, Any]:
    while "$ref" in schema:
        found: Any = document
        for part in schema["$ref"].removeprefix("#/").split("/"):
            found = found[part]
        schema = found
    return schema


def fields(
    schema: dict[str, Any], document: dict[str, Any], place: str = "", above: tuple[str, ...] = (),
) -> Iterator[tuple[str, str, bool]]:
    """Every field below a schema: its place, the kind of its value, and whether it is always there."""
    name = schema.get("$ref", "")
    if name and name in above:
        return
    above = (*above, name) if name else above
    schema = resolved(schema, document)
    for part in schema.get("allOf", []) + schema.get("anyOf", []):
        yield from fields(part, document, place, above)
    if "items" in schema:
        yield from fields(schema["items"], document, f"{place}[]", above)
    if isinstance(schema.get("additionalProperties"), dict):
        yield from fields(schema["additionalProperties"], document, f"{place}.*", above)
    for key, value in schema.get("properties", {}).items():
        inner = resolved(value, document)
        yield f"{place}.{key}", str(inner.get("type", "any")), key in schema.get("required", [])
        yield from fields(value, document, f"{place}.{key}", above)


def choices(inputs: dict[str, dict[str, Any]]) -> Iterator[tuple[str, set[str]]]:
    """The inputs that take only some values, and those values."""
    for name, schema in inputs.items():
        one = schema.get("items", schema)
        if "enum" in one:
            yield name, set(one["enum"])


def absent(value: Any, schema: dict[str, Any], document: dict[str, Any], place: str = "") -> Iterator[str]:
    """The fields that a schema says are always there, and a value does not have."""
    schema = resolved(schema, document)
    if isinstance(value, list):
        for inner in value:
            yield from absent(inner, schema.get("items", {}), document, f"{place}[]")
    elif isinstance(value, dict):
        yield from (f"{place}.{key}" for key in schema.get("required", []) if key not in value)
        for key, inner in value.items():
            known = schema.get("properties", {}).get(key, schema.get("additionalProperties", {}))
            yield from absent(inner, known, document, f"{place}.{key}")


def undelivered(document: dict[str, Any], answers: dict[str, Any]) -> set[str]:
    """What an OpenAPI document promises of its pages, and their answers by «who address» do not hold."""
    schemas = {}
    for path, methods in document["paths"].items():
        if content := methods.get("get", {}).get("responses", {}).get("200", {}).get("content", {}).get("application/json"):
            schemas[re.sub(r"{\w+}", "{}", path)] = content.get("schema", {})
    found = set()
    for page, answer in answers.items():
        route = re.sub(r"[0-9a-f]{8}-[0-9a-f-]{27}", "{}", page.split(" ", 1)[1])
        found |= {f"{route}: no field {place}" for place in absent(answer, schemas.get(route, {}), document)}
    return found


def call_of(method: str, path: str) -> str:
    """Names a route without the names of its variables, which no caller sees: `GET /ledger/partners/{}`."""
    return f"{method.upper()} " + re.sub(r"{\w+}", "{}", path)


def of_openapi(document: dict[str, Any], calls: Container[str]) -> Interface:
    """The named routes with their parameters and the fields of their forms, and the API's lists with the fields of their rows too."""
    found = Interface()
    for path, methods in document["paths"].items():
        for method in METHODS:
            call = call_of(method, path)
            if method not in methods or (call not in calls and API not in path):
                continue
            operation = methods[method]
            found.offers.add(call)
            if API in path:
                page = operation["responses"]["200"]["content"]["application/json"]["schema"]
                found.offers |= {f"{call} answers {place}: {kind}" for place, kind, _ in fields(page, document)}
            for parameter in operation.get("parameters", []):
                line = f"{call} {parameter['in']} {parameter['name']}"
                found.offers.add(line)
                if parameter.get("required"):
                    found.demands.add(f"{call} needs {parameter['in']} {parameter['name']}")
                found.choices.update(choices({line: parameter.get("schema", {})}))
            for kind, body in operation.get("requestBody", {}).get("content", {}).items():
                schema = body.get("schema", {})
                inputs = schema.get("properties", {}) | schema.get("patternProperties", {})
                found.choices.update(choices({f"{call} takes {kind} .{name}": one for name, one in inputs.items()}))
                for place, _, is_required in fields(schema, document):
                    found.offers.add(f"{call} takes {kind} {place}")
                    if is_required:
                        found.demands.add(f"{call} needs {kind} {place}")
    return found


def of_asyncapi(document: dict[str, Any]) -> Interface:
    """Messages with their fields. A command is sent to us by others, so what it must hold is a demand."""
    found = Interface()
    commands = document["channels"]["school_commands"]["messages"]
    for key, message in document["components"]["messages"].items():
        name = message["name"]
        found.offers.add(name)
        for place, value, is_always in fields(message["payload"], document):
            found.offers.add(f"{name} holds {place}: {value}")
            if is_always and key in commands:
                found.demands.add(f"{name} needs {place}")
            elif is_always:
                found.offers.add(f"{name} holds {place} always")
    return found


def of_help(document: dict[str, Any]) -> Interface:
    """Commands with their flags and arguments, as `--experimental-dump-help` of a program tells them."""
    found = Interface()

    def add(command: dict[str, Any], above: str) -> None:
        name = f"{above} {command['commandName']}".strip()
        found.offers.add(name)
        for argument in command.get("arguments", []):
            names = [f"{'--' if known['kind'] == 'long' else '-'}{known['name']}" for known in argument.get("names") or []]
            for known in names or [f"<{argument.get('valueName')}>"]:
                # What an argument without a name is called is seen by nobody's script.
                found.offers.add(f"{name} {known if names else argument['kind']}")
            if not argument.get("isOptional"):
                found.demands.add(f"{name} needs {names[0] if names else argument['kind']}")
        for inner in command.get("subcommands") or []:
            add(inner, name)

    add(document["command"], "")
    return found


def of_settings(settings: list[dict[str, Any]]) -> Interface:
    """Configuration keys, as `settings --json` of a program lists them."""
    return Interface(
        offers={"settings", *(f"settings {setting['key']}" for setting in settings)},
        demands={f"settings needs {setting['key']}" for setting in settings if setting["isRequired"]})
