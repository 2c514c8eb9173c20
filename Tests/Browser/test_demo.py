"""The demo school as it was loaded and played, at whatever hour that was."""

import implausible


def test_a_head_teacher_would_believe_it(demo):
    assert implausible.found(demo) == {}
