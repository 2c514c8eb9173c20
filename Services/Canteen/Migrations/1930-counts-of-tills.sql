alter table shift_count add column till_id uuid, add column follows_id uuid;
create index shift_count_of_shift on shift_count (shift_id, place);
comment on column shift_count.till_id is 'The till whose drawer was counted; null at a school without tills, and from an older Canteen.';
comment on column shift_count.follows_id is 'The shift that was closed at this till before. What it left is the proposed float.';

create table shift_review (
    school_id uuid not null,
    shift_id uuid not null,
    difference_kopecks bigint not null,
    float_difference_kopecks bigint not null,
    reviewed_by uuid not null,
    reviewed_at timestamptz not null,
    primary key (school_id, shift_id, difference_kopecks, float_difference_kopecks)
);
comment on table shift_review is 'One row is an accountant''s mark that she has looked into these differences of a shift''s drawer.';
