"""The figures that the education officer and the caterer read, which scheduled jobs store (CT-8)."""

from concurrent.futures import ThreadPoolExecutor

from chaos import stopped
from school import Demo
from waiting import awaited


def recount(demo: Demo) -> None:
    """Restarts Journal and Canteen, whose jobs then count the played day at once and not minutes later."""
    def count(service: str, table: str) -> None:
        today = f"from {service}.{table} where day = '{demo.today}'"
        with stopped(demo, service):
            # A count that was made before the day was played may stand for an hour.
            demo.ask(f"delete {today}")
        awaited(f"{service} has counted today", lambda: demo.ask(f"select 1 {today} having count(*) >= {schools}"))

    schools = 2 if demo.facts.get("smallSchool") else 1
    with ThreadPoolExecutor() as pool:
        list(pool.map(count, ("journal", "canteen"), ("school_attendance", "portion_day")))
