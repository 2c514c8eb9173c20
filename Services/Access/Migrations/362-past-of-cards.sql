-- A reading that has waited in a device is judged by the cards as they were at its time.

-- When the card became its person's. An identifier begins with the millisecond in which it was made.
alter table card add column given_at timestamptz not null default now();
update card set given_at = least(changed_at, to_timestamp(('x' || left(replace(id::text, '-', ''), 12))::bit(48)::bigint / 1000.0));
create index card_ended_by_low16 on card (low16) where status = 'ended';

-- What a card was before its present status.
create table former_card_status (
    card_id uuid not null references card on delete cascade,
    status text not null,
    until_at timestamptz not null
);
create index former_card_status_of_card on former_card_status (card_id, until_at);
insert into former_card_status (card_id, status, until_at) select id, 'active', changed_at from card where status <> 'active';

create function keep_former_card_status() returns trigger language plpgsql set search_path from current as $$
begin
    insert into former_card_status (card_id, status, until_at) values (old.id, old.status, clock_timestamp());
    return null;
end
$$;
create trigger card_status_changed after update on card for each row
    when (old.status <> new.status) execute function keep_former_card_status();
