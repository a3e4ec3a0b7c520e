BEGIN
  IF NOT every > interval '0' OR every IS NULL OR NOT similarity BETWEEN 0 AND 1 THEN
    RAISE invalid_parameter_value
      USING MESSAGE = 'consolidation needs a positive interval, and a similarity from 0 to 1';
  ELSIF similarity IS NOT NULL AND NOT {has_vectors} THEN
    RAISE invalid_parameter_value USING MESSAGE = 'table ' || table_name || ' has no vectors';
  END IF;
  IF {is_new} THEN
    CREATE TABLE {scores} {distribution} AS SELECT {copied_keys} FROM {subject} AS s WITH NO DATA;
    ALTER TABLE {scores}
      ADD COLUMN score double precision NOT NULL,
      ADD COLUMN duplicate_group bigint,
      ADD COLUMN scored_at timestamptz NOT NULL DEFAULT now();
    ALTER TABLE {scores} ADD PRIMARY KEY ({keys});
    ALTER TABLE {scores} ADD CONSTRAINT {constraint} FOREIGN KEY ({keys})
      REFERENCES {subject} ({subject_keys}) ON DELETE CASCADE ON UPDATE CASCADE;
    CREATE POLICY follows_subject ON {scores}
      USING (EXISTS (SELECT 1 FROM {subject} AS s WHERE {is_scored}));
    ALTER TABLE {scores} ENABLE ROW LEVEL SECURITY;
    GRANT SELECT ON {scores} TO PUBLIC;
  END IF;
  CREATE OR REPLACE FUNCTION {scores}({key_types}) RETURNS double precision LANGUAGE plpgsql STABLE
    AS $pass$ BEGIN RETURN (SELECT f.score FROM {scores} AS f WHERE {is_argument}); END $pass$;
  EXECUTE replace(replace($pass$
    CREATE OR REPLACE PROCEDURE {pass}(only_if_due boolean DEFAULT FALSE) LANGUAGE plpgsql AS $body$
    #variable_conflict use_column
    BEGIN
      IF only_if_due AND EXISTS (SELECT 1 FROM {scores} AS f WHERE f.scored_at > now() - $every$) THEN
        RETURN;
      END IF;
      DELETE FROM {scores};
      INSERT INTO {scores} ({keys}, score, duplicate_group)
        WITH numbered AS (
          SELECT {copied_keys}, {tenant} AS "$tenant", {vector} AS "$vector",
            row_number() OVER (PARTITION BY {tenant} ORDER BY {subject_keys}) AS "$number",
            COALESCE((SELECT sum(f.amount
                * power(0.5::double precision, least(500,
                  greatest(date_part('epoch', now()) - date_part('epoch', f.given_at), 0) / (180 * 86400))))
              FROM {feedback} AS f WHERE {is_about} AND (f.question IS NULL OR f.amount > 0)), 0)
              + 0.1 * ln(CAST(1 + {references} AS double precision)) AS "$worth"
          FROM {subject} AS s),
        pairs AS (
          SELECT a."$tenant", a."$number", min(b."$number") AS "$group"
          FROM numbered AS a JOIN numbered AS b ON a."$tenant" IS NOT DISTINCT FROM b."$tenant"
          WHERE $similarity$ IS NOT NULL AND b."$number" <= a."$number"
            AND cosine_distance(a."$vector", b."$vector") <= 1 - $similarity$ + 1e-6
          GROUP BY 1, 2)
        SELECT {keys}, percent_rank() OVER (PARTITION BY n."$tenant" ORDER BY n."$worth"),
          CASE WHEN count(p."$group") OVER (PARTITION BY n."$tenant", p."$group") > 1 THEN p."$group" END
        FROM numbered AS n LEFT JOIN pairs AS p
          ON p."$number" = n."$number" AND p."$tenant" IS NOT DISTINCT FROM n."$tenant";
    END $body$
    $pass$, '$every$', format('CAST(%L AS interval)', every)),
    '$similarity$', format('CAST(%L AS double precision)', similarity));
  CALL {pass}();
END
