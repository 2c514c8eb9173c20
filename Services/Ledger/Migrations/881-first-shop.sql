-- The installation's shop when payments began to name theirs: those that name none were taken by it.
create table first_shop (
    is_the_one      boolean primary key default true constraint first_shop_is_one check (is_the_one),
    number          text not null
);
