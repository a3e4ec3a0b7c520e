BEGIN
  CREATE TABLE IF NOT EXISTS {notes} (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    body text NOT NULL,
    noted_by text DEFAULT CURRENT_USER,
    noted_at timestamptz NOT NULL DEFAULT now());
  IF {lacks_columns} THEN
    -- The table may hold notes that the MCP server stored before it had a memory.
    ALTER TABLE {notes} NO FORCE ROW LEVEL SECURITY;
    UPDATE {notes} SET noted_by = 'phenix' WHERE COALESCE(noted_by, '') = '';
    IF to_regclass('{schema_text}.{name}_words') IS NOT NULL THEN
      DROP INDEX {schema}.{name}_words;
    END IF;
    IF EXISTS (SELECT FROM pg_catalog.pg_policy
        WHERE polrelid = '{schema_text}.{name}'::regclass AND polname = 'own_notes') THEN
      DROP POLICY own_notes ON {notes};
    END IF;
    ALTER TABLE {notes}
      ADD COLUMN subject text,
      ADD COLUMN speaker text,
      ADD COLUMN thread text,
      ADD COLUMN place integer,
      ADD COLUMN superseded_at timestamptz;
    EXECUTE format('ALTER TABLE %s ADD COLUMN embedding vector(%s)', '{schema_text}.{name}', dimensions);
    ALTER TABLE {notes} ADD COLUMN name_words text GENERATED ALWAYS AS (
      regexp_replace(' ' || lower(COALESCE(split_part(subject, ' (', 1), speaker)) || ' ', '\W+', ' ', 'g')) STORED;
    ALTER TABLE {notes} SET (tenant_column = 'noted_by');
    CREATE INDEX {name}_users ON {notes} (noted_by);
    CREATE INDEX {name}_threads ON {notes} (noted_by, thread, place);
    CREATE FULLTEXT INDEX {name}_words ON {notes} (subject, speaker, body);
    CREATE FULLTEXT INDEX {name}_subjects ON {notes} (subject);
    CREATE VECTOR INDEX {name}_meaning ON {notes} (embedding) DISTANCE COSINE;
    CREATE POLICY own_notes ON {notes} USING (noted_by = CURRENT_USER);
    ALTER TABLE {notes} ENABLE ROW LEVEL SECURITY;
  END IF;
  IF force_row_security THEN
    ALTER TABLE {notes} FORCE ROW LEVEL SECURITY;
  END IF;
  CALL enable_feedback('{schema_text}.{name}');

  CREATE OR REPLACE FUNCTION {notes}_remember(
      note text, meaning vector DEFAULT NULL, owner text DEFAULT CURRENT_USER,
      about text DEFAULT NULL, said_by text DEFAULT NULL, in_thread text DEFAULT NULL,
      said_at timestamptz DEFAULT NULL)
    RETURNS bigint LANGUAGE sql AS $memory$
    INSERT INTO {notes} (body, embedding, noted_by, subject, speaker, thread, place, noted_at)
      VALUES (note, meaning, owner, about, said_by, in_thread,
        CASE WHEN in_thread IS NOT NULL THEN 1 + COALESCE(
          (SELECT max(n.place) FROM {notes} AS n WHERE n.noted_by = owner AND n.thread = in_thread), 0) END,
        COALESCE(said_at, now()))
      RETURNING id
  $memory$;

  CREATE OR REPLACE FUNCTION {notes}_recall(
      question text, meaning vector DEFAULT NULL, owner text DEFAULT CURRENT_USER,
      top integer DEFAULT 10, as_of timestamptz DEFAULT 'infinity')
    RETURNS TABLE (id bigint, body text, subject text, speaker text, thread text,
      noted_at timestamptz, score double precision)
    LANGUAGE sql STABLE AS $memory$
    -- Each step is read once, because the planner would compute it for each reader.
    WITH hit AS (
      SELECT n.id, n.thread, n.place, strpos(n.body, '?') > 0 AS asks,
        HYBRID_RANK(MATCH (n.subject, n.speaker, n.body) AGAINST (question), n.embedding <=> meaning,
          WEIGHTS => ARRAY[0.6, 0.4], ANSWERS => 2, STRENGTH => 0.5) AS score
      FROM {notes} AS n
      WHERE n.noted_by = owner AND n.noted_at <= as_of
        AND (n.superseded_at IS NULL OR n.superseded_at > as_of)
      ORDER BY 5 DESC LIMIT greatest(top, 30)),
    -- A hit shares its score with the two turns on each side, and more with the reply to a question.
    -- All of these gain from the other hits of their thread.
    near AS (
      SELECT COALESCE(n.id, h.id) AS id,
        sum(h.score * (d.share + CASE WHEN d.step = 1 AND h.asks THEN 0.3 ELSE 0 END))
          + 0.1 * max(CASE WHEN h.thread IS NULL THEN 0 ELSE h.thread_score END) AS score
      FROM (SELECT hit.*, sum(hit.score) OVER (PARTITION BY hit.thread) AS thread_score FROM hit) AS h
        JOIN (VALUES (-2, 0.4), (-1, 0.5), (0, 1), (1, 0.5), (2, 0.4)) AS d (step, share)
          ON d.step = 0 OR h.thread IS NOT NULL
        LEFT JOIN {notes} AS n
          ON n.noted_by = owner AND n.thread = h.thread AND n.place = h.place + NULLIF(d.step, 0)
      WHERE d.step = 0 OR n.id IS NOT NULL
      GROUP BY 1),
    -- The day or month that the question names. People tell of a day on one of the next three.
    asked AS (
      SELECT regexp_replace(' ' || lower(question) || ' ', '\W+', ' ', 'g') AS words,
        make_date(m[4]::integer, strpos('  janfebmaraprmayjunjulaugsepoctnovdec', left(m[2], 3)) / 3, 1)
          + (COALESCE(m[1], m[3], '1')::integer - 1) AS first_day,
        CASE WHEN COALESCE(m[1], m[3]) IS NULL THEN 34 ELSE 4 END AS days
      FROM (SELECT CASE WHEN strpos(translate(question, '123456789,', '000000000 '), ' 0000') > 0
        THEN regexp_match(lower(question), '\m(?:(\d\d?)(?:st|nd|rd|th)? (?:of )?)?'
        || '(january|february|march|april|may|june|july|august|september|october|november|december)'
        || ',? ?(?:(\d\d?)(?:st|nd|rd|th)?,? ?)?([12]\d\d\d)\M') END AS m) AS named),
    -- A note gains from its name or its date in the question, and from its length.
    weighed AS (
      SELECT n.id, n.body, n.name_words, near.score
        * CASE WHEN strpos(a.words, n.name_words) > 0 THEN 1.3 ELSE 1 END
        * CASE WHEN n.noted_at::date - a.first_day BETWEEN 0 AND a.days - 1 THEN 4 ELSE 1 END
        * power(least(length(n.body) + 10, 500)::double precision / 500, 0.3) AS score
      FROM near JOIN {notes} AS n ON n.id = near.id CROSS JOIN asked AS a
      WHERE n.noted_at <= as_of AND (n.superseded_at IS NULL OR n.superseded_at > as_of)
      ORDER BY 4 DESC, 1 LIMIT greatest(top, 20)),
    -- The two best notes pass half of their score to each subject that they mention.
    best AS (
      SELECT s.id, sum(s.score) AS score
      FROM (SELECT array_agg(o.id ORDER BY o.score DESC, o.id) AS ids,
            array_agg(o.score ORDER BY o.score DESC, o.id) AS scores,
            array_agg(o.body ORDER BY o.score DESC, o.id) AS bodies,
            array_agg(o.name_words ORDER BY o.score DESC, o.id) AS names
          FROM weighed AS o) AS w,
        LATERAL (
          SELECT u.id, u.score FROM unnest(w.ids, w.scores) AS u (id, score)
          UNION ALL
          SELECT l.id, 0.5 * b.score / count(*) OVER (PARTITION BY b.nr, l.name_words)
          FROM (SELECT v.nr, w.scores[v.nr] AS score, w.names[v.nr] AS name_words,
                regexp_replace(' ' || lower(w.bodies[v.nr]) || ' ', '\W+', ' ', 'g') AS words
              FROM (VALUES (1), (2)) AS v (nr)) AS b,
            LATERAL (SELECT n.id, n.name_words FROM {notes} AS n
              WHERE MATCH (n.subject) AGAINST (b.words) AND strpos(b.words, n.name_words) > 0
                AND n.name_words IS DISTINCT FROM b.name_words
                AND n.noted_by = owner AND n.noted_at <= as_of
                AND (n.superseded_at IS NULL OR n.superseded_at > as_of)
              ORDER BY MATCH (n.subject) AGAINST (b.words) DESC LIMIT 30) AS l) AS s
      GROUP BY s.id ORDER BY 2 DESC, 1 LIMIT top)
    SELECT n.id, n.body, n.subject, n.speaker, n.thread, n.noted_at, best.score
    FROM best JOIN {notes} AS n ON n.id = best.id
    ORDER BY 7 DESC, 1
  $memory$;

  CREATE OR REPLACE FUNCTION {notes}_reinforce(
      note bigint, amount double precision DEFAULT 1, question text DEFAULT NULL,
      meaning vector DEFAULT NULL, owner text DEFAULT CURRENT_USER)
    RETURNS boolean LANGUAGE plpgsql AS $memory$
  BEGIN
    IF NOT EXISTS (SELECT FROM {notes} AS n WHERE n.id = note AND n.noted_by = owner) THEN
      RETURN FALSE;
    ELSIF question IS NULL THEN
      CALL reinforce_row('{schema_text}.{name}', note, amount);
    ELSE
      CALL reinforce_answer('{schema_text}.{name}', note, question, meaning, amount);
    END IF;
    RETURN TRUE;
  END
  $memory$;

  CREATE OR REPLACE FUNCTION {notes}_supersede(
      old_note bigint, note text, meaning vector DEFAULT NULL, owner text DEFAULT CURRENT_USER)
    RETURNS bigint LANGUAGE sql AS $memory$
    WITH ended AS (
      UPDATE {notes} AS n SET superseded_at = now()
      WHERE n.id = old_note AND n.noted_by = owner AND n.superseded_at IS NULL
      RETURNING n.subject, n.speaker, n.thread, n.place)
    INSERT INTO {notes} (body, embedding, noted_by, subject, speaker, thread, place)
      SELECT note, meaning, owner, e.subject, e.speaker, e.thread, e.place FROM ended AS e
      RETURNING id
  $memory$;

  CREATE OR REPLACE FUNCTION {notes}_forget(owner text) RETURNS bigint LANGUAGE plpgsql AS $memory$
  DECLARE
    deleted bigint;
  BEGIN
    DELETE FROM {notes} AS n WHERE n.noted_by = owner;
    GET DIAGNOSTICS deleted = ROW_COUNT;
    BEGIN
      EXECUTE format('DELETE HISTORY FROM %s WHERE noted_by = %L', '{schema_text}.{name}', owner);
    EXCEPTION WHEN wrong_object_type THEN
      NULL; -- The table keeps no history.
    END;
    RETURN deleted;
  END
  $memory$;
END
