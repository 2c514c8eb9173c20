alter table directory_school
    -- The `SchoolBuilding`s of the school as JSON; null for a school with one building.
    add column buildings jsonb,
    -- When this service learned that the school's time zone had changed. Pages then drop the zones that they remember.
    add column zone_changed_at timestamptz;

create index directory_school_zone_changed on directory_school (zone_changed_at) where zone_changed_at is not null;
