CREATE TYPE mood AS ENUM ('sad', 'glad');
CREATE DOMAIN amount AS INT CHECK (VALUE >= 0);
CREATE TABLE price (item TEXT PRIMARY KEY, euros amount, feeling mood, changed INT DEFAULT 0);
CREATE MATERIALIZED VIEW answer AS SELECT 42 AS n;

CREATE FUNCTION count_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.changed := OLD.changed + 1;
  RETURN NEW;
END $$;
CREATE TRIGGER changed BEFORE UPDATE ON price FOR EACH ROW EXECUTE FUNCTION count_change();

CREATE FUNCTION tagged() RETURNS TEXT LANGUAGE sql AS $body$ SELECT 'a;$$b'; $body$;
CREATE FUNCTION total(INT, INT) RETURNS INT RETURN $1 + $2;
CREATE FUNCTION sign_of(n INT) RETURNS INT LANGUAGE sql
begin atomic
  SELECT CASE WHEN n < 0 THEN -1 ELSE 1 END;
end;

/* A comment /* within a comment; */ isn't a statement; */
INSERT INTO price (item, euros) VALUES (E'it\'s; here', 1), ($$(;'$$, 2);
UPDATE price SET euros = CASE WHEN euros = 1 THEN 3 ELSE 4 END;
