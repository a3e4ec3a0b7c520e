package io.phenixdb.benchmarks.selective;

import java.util.List;

/**
 * A statement that needs few rows of large tables.
 *
 * @param sql each of its parameters gets the id of one account
 */
record ShortStatement(String name, String sql) {
  private static final String NEXT_JOB =
      "SELECT id FROM job WHERE state = 'ready' ORDER BY priority DESC, id LIMIT 1 FOR UPDATE SKIP LOCKED";

  static final List<ShortStatement> ALL =
      List.of(
          new ShortStatement(
              "nested JSON",
              """
              SELECT a.name, (SELECT jsonb_agg(jsonb_build_object('id', p.id, 'remarks',
                (SELECT jsonb_agg(r.body ORDER BY r.id) FROM remark r WHERE r.post = p.id)) ORDER BY p.id)
                FROM post p WHERE p.account = a.id) FROM account a WHERE a.id = ?\
              """),
          new ShortStatement(
              "nested LATERAL, a page",
              """
              SELECT a.id, x.posts FROM account a LEFT JOIN LATERAL (
                SELECT jsonb_agg(jsonb_build_array(p.id, y.n) ORDER BY p.id) AS posts
                FROM (SELECT * FROM post WHERE account = a.id ORDER BY id DESC LIMIT 3) p
                LEFT JOIN LATERAL (SELECT count(*) AS n FROM remark WHERE post = p.id) y ON TRUE) x ON TRUE
              WHERE a.id > ? ORDER BY a.id LIMIT 10\
              """),
          new ShortStatement(
              "latest of large groups",
              """
              SELECT a.id, (SELECT id FROM post WHERE forum = a.id % 20 ORDER BY id DESC LIMIT 1),
                (SELECT min(id) FROM post WHERE id > a.id) FROM account a WHERE a.id = ?\
              """),
          new ShortStatement(
              "filter on PARTITION BY",
              """
              SELECT id, n FROM (SELECT id, account, rank() OVER (PARTITION BY account ORDER BY score) AS n FROM post) w
              WHERE account = ? ORDER BY id\
              """),
          new ShortStatement(
              "page, DISTINCT",
              "SELECT DISTINCT a.id, a.name FROM account a JOIN post p ON p.account = a.id WHERE p.score > 50 ORDER BY a.id LIMIT 20"),
          new ShortStatement(
              "page, scalar subquery",
              "SELECT p.id, (SELECT count(*) FROM remark r WHERE r.post = p.id) FROM post p ORDER BY p.id LIMIT 20"),
          new ShortStatement(
              "page, GROUP BY",
              "SELECT a.id, a.name, count(p.id) FROM account a LEFT JOIN post p ON p.account = a.id GROUP BY a.id ORDER BY a.id LIMIT 20"),
          new ShortStatement(
              "next job, UPDATE",
              "UPDATE job SET state = 'done' WHERE id = (" + NEXT_JOB + ") RETURNING id"),
          new ShortStatement(
              "next job, WITH",
              "WITH n AS ("
                  + NEXT_JOB
                  + ") UPDATE job SET state = 'done' FROM n WHERE job.id = n.id RETURNING job.id"),
          new ShortStatement(
              "overlap of ranges",
              "SELECT id FROM booking WHERE during && int4range(?, ? + 20) ORDER BY id"),
          new ShortStatement(
              "optional filter",
              "SELECT id FROM post WHERE (CAST(? AS int) IS NULL OR account = ?) ORDER BY score, id"),
          new ShortStatement("PL/pgSQL loop", "SELECT checksum(?)"),
          new ShortStatement(
              "UNION ALL view",
              "SELECT v.id FROM account a JOIN activity v ON v.account = a.id WHERE a.name = 'user' || ? ORDER BY v.id"),
          new ShortStatement(
              "join in parentheses",
              "SELECT p.id, r.id FROM account a LEFT JOIN (post p JOIN remark r ON r.post = p.id) ON p.account = a.id WHERE a.id = ? ORDER BY r.id"));

  /** The statements that create tables of some rows, and a tenth as many accounts. */
  static List<String> schema(int rows) {
    return List.of(
        """
        CREATE TABLE account (id int PRIMARY KEY, name text UNIQUE);
        INSERT INTO account SELECT n, 'user' || n FROM generate_series(0, %1$s / 10) AS g(n);
        CREATE TABLE post (id int PRIMARY KEY, account int, forum int, score int);
        INSERT INTO post SELECT n, n %% (%1$s / 10), n %% 20, n %% 101 FROM generate_series(1, %1$s) AS g(n);
        CREATE INDEX ON post (account);
        CREATE INDEX ON post (forum, id);
        CREATE TABLE remark (id int PRIMARY KEY, post int, account int, body text);
        INSERT INTO remark SELECT n, n::bigint * 7919 %% (%1$s / 2), n::bigint * 31 %% (%1$s / 10), 'remark ' || n FROM generate_series(1, %1$s) AS g(n);
        CREATE INDEX ON remark (post);
        CREATE INDEX ON remark (account);
        CREATE VIEW activity AS SELECT id, account FROM post UNION ALL SELECT -id, account FROM remark;
        CREATE TABLE job (id int PRIMARY KEY, state text, priority int);
        INSERT INTO job SELECT n, CASE n %% 3 WHEN 0 THEN 'ready' ELSE 'done' END, n %% 5 FROM generate_series(1, %1$s) AS g(n);
        CREATE INDEX ON job (priority DESC, id) WHERE state = 'ready';
        CREATE TABLE booking (id int PRIMARY KEY, during int4range);
        INSERT INTO booking SELECT n, int4range(n, n + 1 + n %% 30) FROM generate_series(1, %1$s) AS g(n);
        CREATE INDEX ON booking USING gist (during);
        CREATE FUNCTION checksum(seed int) RETURNS bigint LANGUAGE plpgsql AS $$ DECLARE s bigint := seed; BEGIN
          FOR i IN 1..1000 LOOP IF i %% 3 = 0 THEN s := s + i; ELSE s := (s * 31 + i) %% 1000003; END IF; END LOOP; RETURN s; END $$;
        VACUUM;
        ANALYZE;
        CHECKPOINT\
        """
            .formatted(rows)
            .split(";\n"));
  }
}
