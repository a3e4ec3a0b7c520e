package io.phenixdb.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dumps that pg_dump has written, loaded as they stand. */
class DumpTest {
  @TempDir private Path folder;

  private record Run(int exitCode, String out, String err) {}

  private Run run(String... arguments) {
    return run(InputStream.nullInputStream(), arguments);
  }

  private Run run(InputStream in, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<String> all = new ArrayList<>(List.of(folder.resolve("db").toString()));
    all.addAll(List.of(arguments));
    int exitCode =
        ConsoleCommand.run(in, new PrintWriter(out, true), new PrintWriter(err, true), all);
    return new Run(exitCode, out.toString(), err.toString());
  }

  private Run load(String name) throws IOException {
    Path file = folder.resolve(name);
    try (InputStream in = DumpTest.class.getResourceAsStream(name)) {
      Files.copy(Objects.requireNonNull(in), file);
    }
    return run("-f", file.toString());
  }

  private String rows(String query) {
    Run run = run("--format", "csv", "-e", query);
    assertEquals("", run.err());
    return run.out().lines().skip(1).toList().toString();
  }

  @Test
  void partitionsStayPartitions() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("partitions.sql"),
            """
            -- PostgreSQL database dump
            CREATE TABLE public.log (k integer NOT NULL) PARTITION BY LIST (k);
            CREATE TABLE public.log_rest (k integer NOT NULL);
            ALTER TABLE ONLY public.log ATTACH PARTITION public.log_rest DEFAULT;
            INSERT INTO public.log_rest VALUES (2);
            CREATE INDEX log_k_idx ON ONLY public.log USING btree (k);
            CREATE INDEX log_rest_k_idx ON public.log_rest USING btree (k);
            ALTER INDEX public.log_k_idx ATTACH PARTITION public.log_rest_k_idx;
            """);
    assertEquals(new Run(0, "loaded: 2 tables, 1 rows\n", ""), run("-f", file.toString()));
    assertEquals("", run("-e", "CREATE TABLE log_1 PARTITION OF log FOR VALUES IN (1)").err());
    assertEquals("[2]", rows("SELECT k FROM log_rest"));
  }

  @Test
  void aTableComesWithItsRowsAndItsKey() throws IOException {
    Run run = load("periodic_table.sql");
    assertEquals(new Run(0, "loaded: 1 table, 118 rows\n", ""), run);
    assertEquals(
        "[Gold]",
        rows(
            "SELECT \"Element\" FROM public.periodic_table WHERE \"AtomicMass\" = 196.967"
                + " AND \"AtomicNumber\" = 79"));
    assertTrue(
        run("-e", "INSERT INTO periodic_table (\"AtomicNumber\") VALUES (1)")
            .err()
            .contains("ERROR 23505"));
  }

  @Test
  void aDumpMayComeThroughAPipe() throws IOException {
    try (InputStream in = DumpTest.class.getResourceAsStream("application.sql")) {
      assertTrue(run(Objects.requireNonNull(in)).out().startsWith("loaded: 6 tables, 64 rows"));
    }
    assertEquals(
        "[1]",
        rows(
            "SELECT COUNT(*) FROM information_schema.table_constraints"
                + " WHERE constraint_type = 'FOREIGN KEY'"));
  }

  @Test
  void whatHasAnEqualIsLoadedAndTheRestIsNamed() throws IOException {
    Run run = load("application.sql");
    assertEquals("", run.err());
    assertEquals(0, run.exitCode());
    assertTrue(run.out().startsWith("loaded: 6 tables, 64 rows\n"), run.out());
    assertEquals(
        "[true]",
        rows("UPDATE users SET created = NULL WHERE id = 1 RETURNING created IS NOT NULL"));
    assertEquals("[5]", rows("SELECT add(2, 3)"));
    assertEquals("[1;Köln;1.50]", rows("SELECT id || ';' || city || ';' || price FROM happy"));
    assertEquals(
        "[60, 36]", rows("SELECT COUNT(*) FROM events UNION ALL SELECT COUNT(*) FROM events_2025"));
    assertEquals("[3]", rows("INSERT INTO users (name) VALUES ('next') RETURNING id"));
    assertEquals("[20]", rows("SELECT n FROM per_kind WHERE kind = 'k1'"));
    assertEquals("[1 day 02:00:00]", rows("SELECT took FROM shop.orders WHERE id = 1"));
    assertTrue(
        run("-e", "INSERT INTO shop.orders (user_id, placed) VALUES (99, now())")
            .err()
            .contains("ERROR 23503"));
  }

  @Test
  void vectorsComeWithTheirIndexes() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("vectors.sql"),
            """
            --
            -- PostgreSQL database dump
            --
            SET default_tablespace = '';
            CREATE EXTENSION IF NOT EXISTS vector WITH SCHEMA public;
            COMMENT ON EXTENSION vector IS 'vector data type and ivfflat and hnsw access methods';
            CREATE TABLE public.items (
                id bigint NOT NULL,
                embedding public.vector(3),
                half public.halfvec(2)
            );
            CREATE VIEW public.near AS
             SELECT items.id
               FROM public.items
              ORDER BY (items.embedding OPERATOR(public.<->) '[3,1,2]'::public.vector)
             LIMIT 1;
            COPY public.items (id, embedding, half) FROM stdin;
            1	[1,2,3]	[1,2]
            2	[4,5,6]	\\N
            \\.
            ALTER TABLE ONLY public.items
                ADD CONSTRAINT items_pkey PRIMARY KEY (id);
            CREATE INDEX items_embedding_idx ON public.items USING hnsw (embedding public.vector_cosine_ops) WITH (m='16', ef_construction='64');
            CREATE INDEX items_ivf ON public.items USING ivfflat (embedding) WITH (lists='100');
            """);
    assertEquals(new Run(0, "loaded: 1 table, 2 rows\n", ""), run("-f", file.toString()));
    assertEquals("[1]", rows("SELECT id FROM near"));
    assertEquals("[2]", rows("SELECT COUNT(*) FROM sys.vector_indexes"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE UNIQUE INDEX u ON public.t USING btree (missing(a))",
        "CREATE POLICY p ON public.t AS RESTRICTIVE USING (missing(a))"
      })
  void aKeyOrRestrictionThatCannotBeCreatedIsAnError(String sql) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("guard.sql"),
            "-- PostgreSQL database dump\nCREATE TABLE public.t (a integer);\n" + sql + ";\n");
    assertEquals(1, run("-f", file.toString()).exitCode());
  }

  @Test
  void aTableWithoutStoredColumnsKeepsItsRows() throws IOException {
    Path file = folder.resolve("own.sql");
    run(
        "-e",
        "CREATE TABLE g (a INT GENERATED ALWAYS AS (1) STORED); INSERT INTO g DEFAULT VALUES; INSERT INTO g DEFAULT VALUES",
        "-e",
        ".dump > " + file,
        "-e",
        "DROP TABLE g");
    assertEquals("", run("-f", file.toString()).err());
    assertEquals("[1, 1]", rows("SELECT a FROM g"));
  }
}
