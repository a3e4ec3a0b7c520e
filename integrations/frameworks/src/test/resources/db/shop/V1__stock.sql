CREATE TABLE stock (
  id bigserial PRIMARY KEY,
  name varchar(255) UNIQUE,
  sold integer NOT NULL,
  changed timestamptz
);
