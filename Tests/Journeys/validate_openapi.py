"""Holds OpenAPI documents against the specification. Usage: validate_openapi.py DOCUMENT…; prints what is wrong."""
import json
import sys
from pathlib import Path

import jsonschema_rs
from openapi_spec_validator import OpenAPIV31SpecValidator

bad = 0
for path in sys.argv[1:]:
    document = json.loads(Path(path).read_text(encoding="utf-8"))
    validator = OpenAPIV31SpecValidator(document)
    # The specification's own JSON Schema takes Python ten seconds and more for a service.
    shape = jsonschema_rs.validator_for(dict(validator.schema_validator.schema))
    faults = [(error.instance_path, error.message) for error in shape.iter_errors(document)]
    for place, message in faults or [(error.absolute_path, error.message) for error in validator.root_validator(validator.schema_path)]:
        print(f"{path}: {'/'.join(map(str, place))}: {message}")
        bad += 1
sys.exit(1 if bad else 0)
