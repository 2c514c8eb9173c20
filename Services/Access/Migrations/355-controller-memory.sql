-- What the bridge remembers of a controller, as JSON: the cards that should open (`ReceivedList`), and what the controller has confirmed
-- (`ControllerState`). A revision is new with each change of its half. Without its row a controller is loaded anew.
create table controller_memory (
    device_id uuid primary key references device,
    list_revision uuid not null,
    list text not null,
    state_revision uuid not null,
    state text not null,
    changed_at timestamptz not null default now()
);
