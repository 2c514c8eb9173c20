-- An application to be informed (AX-07) is made to one school, and its address gets what that school tells.
create table information_application (
    person_id uuid not null,
    school_id uuid not null,
    email text not null,
    phone text not null,
    applied_on date not null,
    -- The responsible employee who recorded it.
    recorded_by uuid,
    primary key (person_id, school_id)
);

-- Of the family's schools those where its recorder works; all of them where he works at none.
with family as (
    select distinct c.person_id, p.school_id, exists (
        select from directory_rights r cross join lateral jsonb_to_recordset(r.roles) as held ("schoolID" uuid)
        where r.id = c.applied_by and held."schoolID" = p.school_id) as is_recorders
    from contact c join directory_guardianship g on g.guardian_id = c.person_id join directory_pupil p on p.id = g.child_id
    where c.applied_on is not null and c.applied_email is not null and c.applied_phone is not null)
insert into information_application (person_id, school_id, email, phone, applied_on, recorded_by)
select c.person_id, f.school_id, c.applied_email, c.applied_phone, c.applied_on, c.applied_by
from family f join contact c on c.person_id = f.person_id
where f.is_recorders or not exists (select from family other where other.person_id = f.person_id and other.is_recorders);

-- The columns of `contact` stay for copies of the version before.

-- Whose news a ping tells: the number from an application gets that school's only.
alter table ping add column school_id uuid;
