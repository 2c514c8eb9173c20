-- The recent school days that brought a daily subsidy no money because the child's meals were off. They are accrued if that is withdrawn.
alter table subsidy add column days_at_home date[] not null default '{}';
