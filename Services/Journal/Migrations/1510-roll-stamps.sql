-- Which state of rolls, rules and plans a transaction sees. `stamp_rolls.sql` changes a bucket's set of stamps with every source.
create table roll_stamp (
    -- The last two bytes of the identifier of a school, a class or a person. So the table is bounded and names nobody.
    bucket integer not null,
    stamp bigint not null,
    primary key (bucket, stamp)
);
insert into roll_stamp
select get_byte(uuid_send(id), 14) * 256 + get_byte(uuid_send(id), 15), uuid_hash_extended(gen_random_uuid(), 0) from directory_school;
