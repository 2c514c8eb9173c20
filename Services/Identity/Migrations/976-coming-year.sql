alter table year_change
    -- Who will be in which class, as it was last published; read only while the change is scheduled.
    add column coming jsonb,
    -- A digest of the school's places, orders and roles when the plan was last compared with them.
    add column followed_from text;

-- Whether the adults of this row have been entered since they were last edited.
alter table year_change_newcomer add column is_entered boolean not null default false;

-- Null for rows that are older than this column.
alter table role_held add column given_at timestamptz;
alter table role_held alter column given_at set default clock_timestamp();
