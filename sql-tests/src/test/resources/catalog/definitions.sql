-- Each kind of definition uses objects of the default schema, which a dump must name with it.
create schema app;
create type mood as enum ('sad','fine');
create type app.pair as (a int, b text);
create domain pos as int check (value > 0);
create sequence ticket;
create collation german (provider = icu, locale = 'de');
create function twice(int) returns int language sql immutable return $1 * 2;
create function app.loud(t text) returns text language sql immutable return upper(t) || '!';
create function loud(text) returns text language sql immutable return app.loud($1);
create table item (id serial primary key, n int default twice(3), m mood default 'sad', ms mood[] default array['sad']::mood[], t text, d double precision,
  g int generated always as (floor(twice(n) / 3.0)) stored, ts timestamptz,
  check (position(loud(t) in t) = 0), check (t like loud(t) escape '#' or true), check (overlay(t placing loud(t) from twice(1)) <> ''),
  check (ceil(twice(n)::double precision) > 0), check (t similar to loud('x') or t is distinct from loud('y')), check (n between symmetric twice(0) and twice(99)),
  check (substring(loud(t) from twice(1) for 2) <> 'x'), check ((array[twice(n)])[1] > 0), check (m <> 'fine'::mood or n > 0), check(nullif(twice(n), 1) is not null));
create domain big as int default twice(50) check (twice(value) > 100);
create index on item (twice(n)) where loud(t) <> 'x';
create index on item (trim(loud(t)));
create index on item ((t collate german));
create index on item (t collate german);
create view v as select trim(both loud(t) from t) a, floor(twice(n)) b, case twice(n) when 2 then 'sad'::mood end c, extract(year from ts at time zone loud('utc')) y, (row(1,'x')::app.pair).a as p, 5::pos q from item;
create function f1(n int default twice(2), m mood default 'fine') returns mood language sql return m;
create function f2(x int) returns table (a int, b text) language sql begin atomic select twice(n), loud(t) from item where id = x order by twice(id) limit 3; end;
create function f3(int) returns bigint language sql return (select count(*) from v where b > $1);
create function f4() returns bigint language sql return nextval('ticket') + currval('ticket');
create function f5(i item) returns int language sql return twice(i.n);
create function f6(int) returns setof item language sql begin atomic select * from item where n = twice($1); end;
create function f7(int) returns text language sql return (select string_agg(loud(b), ',' order by a) from f2($1));
create function f8(int) returns int language sql begin atomic with w as (select twice($1) x) select max(x) from w; end;
create function f9(int) returns mood language sql return f1(m => 'sad', n => twice($1));
create function f10(j jsonb) returns text language sql return trim(j ->> 'a') || (j #>> '{a,b}');
create function f11(int) returns int language sql begin atomic select count(*)::int from item; end;
create function f12(int) returns int language sql begin atomic select max(1); end;
create function f13(int) returns int language sql begin atomic insert into item (n) values (twice($1)) returning id; end;
create procedure p1(x int) language sql begin atomic insert into item (n) values (twice(x)); update item set n = twice(n); end;
create function keep() returns trigger language plpgsql as 'begin return new; end';
create trigger kept before update on item for each row when (twice(new.n) > old.n and new.m = 'sad'::mood) execute function keep();
alter table item enable row level security;
create policy own on item using (twice(n) > 0 and trim(loud(t)) in (select a from v)) with check (m = any (array['sad'::mood]));
create view w as select (ms || ms)[1] a, ms[1:1] b, ms[:1] c, (select ms)[1] d, '{}'::jsonb @? '$.a' e, t::jsonb ? 'a' f, t ^@ 'a' g, n ^ 2 h, n % 2 i, t::jsonb - 'a' j, ms[2:] k, t ~* 'a' l, current_date - 1 m, interval '1 day' * n o, t::bytea p, n is not distinct from 1 q, -n r, n::text s, coalesce(t, 'x') u, (ts, ts) overlaps (ts, ts) v, t not similar to 'a' x, ms <@ ms y, n = any(array[1,2]) z from item;
