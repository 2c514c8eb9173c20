-- Release 0.1.0 moved pupils before Directory kept past classes, so migration 210 did not find those moves.
-- Only a pupil whose earliest known stay has no first day can lack one. The new version makes readers take his state again.
create table early_move as
with earliest as (
    select distinct on (person_id) * from (
        select person_id, class_id, from_on, until_on from past_class
        union all select person_id, class_id, since_on, null from pupil where not ended and class_id is not null) stay
    order by person_id, until_on nulls last
), move as (
    select distinct on (t.child_id, t.moved_on) t.child_id, t.from_school_id, t.from_class_id, t.moved_on, e.until_on as next_until
    from transfer t join earliest e on e.person_id = t.child_id
    where t.from_class_id is not null and e.from_on is null and t.moved_on <= coalesce(e.until_on, 'infinity')
        and t.decided_at < (select applied_at from migration where series = 'directory' and number = 2)
    order by t.child_id, t.moved_on, t.decided_at
)
select *, lag(moved_on) over (partition by child_id order by moved_on) as from_on,
    moved_on = max(moved_on) over (partition by child_id) as is_last
from move;

update past_class c set from_on = m.moved_on from early_move m
where m.is_last and c.person_id = m.child_id and c.until_on = m.next_until;

update pupil u set since_on = case when m.next_until is null then m.moved_on else u.since_on end, version = u.version + 1
from early_move m where m.is_last and u.person_id = m.child_id;

insert into past_class (person_id, school_id, class_id, from_on, until_on)
select child_id, from_school_id, from_class_id, from_on, moved_on - 1 from early_move;

drop table early_move;
