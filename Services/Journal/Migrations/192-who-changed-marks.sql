-- Whose name stands in `changed_by_name`, so that it goes when he is forgotten.
alter table mark_change add column changed_by uuid;

-- Of what is written already: the one who gives marks under that name at that school.
update mark_change c set changed_by = signer.person
from mark m join lesson l on l.id = m.lesson_id
    join (
        select l.school_id, m.given_by_name as name, min(m.given_by::text)::uuid as person
        from mark m join lesson l on l.id = m.lesson_id where m.given_by is not null
        group by 1, 2 having min(m.given_by::text) = max(m.given_by::text)
    ) signer on signer.school_id = l.school_id
where m.id = c.mark_id and signer.name = c.changed_by_name;
