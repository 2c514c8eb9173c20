-- What a calendar address last said about each event, so that the event's SEQUENCE grows whenever it changes.
create table calendar_event (
    link_id uuid not null references calendar_link on delete cascade,
    uid text not null,
    content_hash bytea not null,
    changes integer not null default 0,
    changed_on date not null,
    primary key (link_id, uid)
);
