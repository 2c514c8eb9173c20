-- Top-ups and a reader's own deeds get a kind of alert of their own. Whoever has chosen for or against money keeps that choice for them.
insert into alert_choice (person_id, child_id, kind, channel, is_on)
select person_id, child_id, 'confirmations', channel, is_on from alert_choice where kind = 'money'
on conflict do nothing;
