-- New terms void only consents (PO-3). A trigger carries the standing refusals over, so that they outlive an older replica's edit too.
create function carry_trip_refusals() returns trigger language plpgsql set search_path from current as $$
begin
    update trip_answer w set terms = new.terms
    where w.trip_id = new.announcement_id and w.terms = old.terms and w.state <> 'void' and not w.is_yes
        and not exists (
            select from trip_answer later
            where later.trip_id = w.trip_id and later.child_id = w.child_id and later.id > w.id and later.state <> 'void'
                and later.is_on_paper = w.is_on_paper and (w.is_on_paper or later.answered_by = w.answered_by));
    return null;
end
$$;
create trigger trip_terms_changed after update of terms on trip
    for each row when (new.terms > old.terms) execute function carry_trip_refusals();
