-- A refusal that is its author's last word counts under the present terms (PO-3). A trip that has begun stays as it was.
-- The state «away» makes `FollowTrips` settle the trip, which ends the place, returns its price and tells the parents.
update trip_answer w set terms = t.terms, state = 'away'
from trip t join question q using (announcement_id)
where t.announcement_id = w.trip_id and t.begins_at > now() and not q.is_cancelled
    and w.terms < t.terms and not w.is_yes and w.state in ('holds', 'away')
    and not exists (
        select from trip_answer later
        where later.trip_id = w.trip_id and later.child_id = w.child_id and later.id > w.id
            and later.is_on_paper = w.is_on_paper
            and case when w.is_on_paper then later.state <> 'void' else later.answered_by = w.answered_by end);
