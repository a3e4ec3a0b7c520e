BEGIN
  IF {is_new} THEN
    CREATE TABLE {feedback} {distribution} AS SELECT {copied_keys}{tenant_value} FROM {subject} AS s WITH NO DATA;
    ALTER TABLE {feedback}
      ADD COLUMN amount double precision NOT NULL DEFAULT 1 CHECK (abs(amount) <= 1e9),
      ADD COLUMN given_at timestamptz NOT NULL DEFAULT now() CHECK (isfinite(given_at)),
      ADD COLUMN given_by text,
      ADD COLUMN question text,
      ADD COLUMN words tsvector;
    ALTER TABLE {feedback} ADD CONSTRAINT {constraint} FOREIGN KEY ({keys})
      REFERENCES {subject} ({subject_keys}) ON DELETE CASCADE ON UPDATE CASCADE;
    CREATE INDEX ON {feedback} ({keys});
    IF {copies_tenant} THEN
      CREATE INDEX ON {feedback} ({tenant_name});
    END IF;
    IF {has_vectors} THEN
      ALTER TABLE {feedback} ADD COLUMN embedding {vector_type};
      CREATE VECTOR INDEX ON {feedback} (embedding) DISTANCE COSINE;
    END IF;
    ALTER TABLE {feedback} ENABLE ROW LEVEL SECURITY;
    -- The policy reads the subject, so it also asks for the privilege to read that.
    GRANT SELECT ON {feedback} TO PUBLIC;
  ELSE
    DROP POLICY IF EXISTS follows_subject ON {feedback};
  END IF;
  ALTER TABLE {feedback} ALTER COLUMN given_by SET DEFAULT {giver};
  CREATE POLICY follows_subject ON {feedback}
    USING ((given_by IS NULL OR given_by = {giver})
      AND EXISTS (SELECT 1 FROM {subject} AS s WHERE {is_subject}))
    WITH CHECK (given_by IS NOT DISTINCT FROM {giver}
      AND EXISTS (SELECT 1 FROM {subject} AS s WHERE {is_subject}));
  IF {is_forced} THEN
    ALTER TABLE {feedback} FORCE ROW LEVEL SECURITY;
  END IF;
END
