-- Release a6149935 ran this script to make faults-a6149935.zip.
CREATE TABLE track (id INT PRIMARY KEY, doc JSONB, label TEXT GENERATED ALWAYS AS ('<' || doc ->> 'name' || '>') STORED);
CREATE VIEW picked AS SELECT '[10,20,30]'::jsonb ->> 2 - 1 AS n;
CREATE FUNCTION inlined(doc JSONB) RETURNS TEXT LANGUAGE sql IMMUTABLE AS $$ SELECT 'sql ' || doc ->> 'name' $$;
CREATE FUNCTION interpreted(doc JSONB, suffix TEXT DEFAULT ' ' || '["default"]'::jsonb ->> 0) RETURNS TEXT LANGUAGE plpgsql AS $$ BEGIN RETURN 'plpgsql ' || doc ->> 'name' || suffix; END $$;
CREATE FUNCTION bound(doc JSONB) RETURNS TEXT LANGUAGE sql RETURN 'bound ' || doc ->> 'name';
CREATE FUNCTION skip_row() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;
CREATE TRIGGER skipped BEFORE INSERT ON track FOR EACH ROW WHEN ('is ' || NEW.doc ->> 'name' = 'is skipped') EXECUTE FUNCTION skip_row();
CREATE INDEX by_name ON track (inlined(doc));
INSERT INTO track VALUES (1, '{"name": "old"}');
CREATE TABLE lease (lifetime INTERVAL MINUTE);
CREATE TABLE card (id INT PRIMARY KEY, preferred BOOLEAN);
CREATE FUNCTION prefer_one() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF NEW.preferred THEN UPDATE card SET preferred = false WHERE id <> NEW.id AND preferred; END IF; RETURN NEW; END $$;
CREATE TRIGGER prefer_one BEFORE UPDATE ON card FOR EACH ROW EXECUTE FUNCTION prefer_one();
INSERT INTO card VALUES (1, true), (2, false);
UPDATE card SET preferred = (id = 2);
