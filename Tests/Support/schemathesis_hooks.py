"""What schemathesis is told beyond the document: identifiers of things that exist, so that requests get past the door, and an
address of its own for each request, so that nobody is held back for guessing."""
import functools
import json
import os
import random

import schemathesis

KNOWN = json.loads(os.environ.get("ZVONOK_KNOWN_IDS", "{}"))
COVERAGE_SHARE: float = float(os.environ["ZVONOK_COVERAGE_SHARE"])
#: The operations of which the sample of the coverage phase has a case.
SAMPLED: set[str] = set()


@functools.cache
def dice_of(operation: str) -> random.Random:
    """Each operation has its own generator, so that a new route changes no other route's requests.

    The global generator will not do: Hypothesis resets it before each case, so it would make the same choices every time.
    """
    return random.Random(f"{os.environ['ZVONOK_SEED']} {operation}")


@schemathesis.hook
def filter_case(context: schemathesis.HookContext, case: schemathesis.Case) -> bool:
    """Samples the coverage phase, whose cases no option limits. An operation's first case is always taken."""
    if case.meta is None or case.meta.phase.name != "coverage":
        return True
    if case.operation.label not in SAMPLED and case.method.upper() == case.operation.method.upper():
        SAMPLED.add(case.operation.label)
        return True
    return dice_of(case.operation.label).random() < COVERAGE_SHARE


@schemathesis.hook
def before_call(context, case, **kwargs):
    dice = dice_of(case.operation.label)
    for name, ids in sorted(KNOWN.items()):
        # Now and then one that does not exist, or is no identifier at all.
        if name in (case.path_parameters or {}) and dice.random() < 0.8:
            case.path_parameters[name] = dice.choice(ids)
    if case.headers is None:
        case.headers = {}
    case.headers["X-Forwarded-For"] = f"10.{dice.randrange(256)}.{dice.randrange(256)}.{dice.randrange(256)}"
    # A program and a browser are answered otherwise.
    case.headers["Accept"] = dice.choice(["application/json", "text/html"])
    if case.method != "GET" and dice.random() < 0.9:
        case.headers["Origin"] = os.environ["ZVONOK_ORIGIN"]
