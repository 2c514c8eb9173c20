-- Errands of operators: a turnstile is silent.
alter table staff_errand drop constraint staff_errand_kind_known;
alter table staff_errand add constraint staff_errand_kind_known
    check (kind in ('unpaidMeal', 'missingMenu', 'visitor', 'controlWorkAsked', 'controlWorkAllowed', 'controlWorkDeclined', 'silentDevice'));
