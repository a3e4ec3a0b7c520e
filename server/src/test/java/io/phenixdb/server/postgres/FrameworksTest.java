package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drivers and frameworks, where they are installed. PostgreSQL 15 gives the same output. */
@Tag("long")
class FrameworksTest {
  @TempDir private Path folder;

  private String run(String program, String... command) throws IOException, InterruptedException {
    try (RunningServer server = RunningServer.start();
        InputStream script =
            Objects.requireNonNull(getClass().getResourceAsStream("/programs/" + program))) {
      return new Programs(server, folder, "postgres", "")
          .run(new String(script.readAllBytes(), StandardCharsets.UTF_8), command);
    }
  }

  @Test
  void asyncpgLooksUpTypesAndResetsItsConnections() throws Exception {
    assertEquals(
        "42P01\n1 low [7, 8]\n2 high [9]", run("asyncpg-pool.py", Programs.python("asyncpg"), "-"));
  }

  @Test
  void sqlAlchemyOnPsycopgCreatesAndReflects() throws Exception {
    assertEquals(
        "[1, 2]\n['author.id'] ['ix_book_author']",
        run(
            "sqlalchemy-reflection.py",
            Programs.python("sqlalchemy.dialects.postgresql.psycopg, psycopg"),
            "-"));
  }

  @Test
  void djangoMigratesItsTestDatabase() throws Exception {
    assertEquals(
        "True\n[('ann', 1)]\n['django_content_type', 'django_migrations', 'django_session']",
        run("django-migration.py", Programs.python("django, psycopg"), "-"));
  }

  @Test
  void djangoMigratesUnderLoadWithoutAFailedRequest() throws Exception {
    assertEquals(
        "20 [] True",
        run(
            "django-under-load.py",
            Programs.python("django.db.models.fields.generated, psycopg"),
            "-"));
  }

  @Test
  void activeRecordMigratesUpAndDown() throws Exception {
    Programs.need("ActiveRecord", "ruby", "-e", "require 'active_record'; require 'pg'");
    assertEquals(
        "[{}, [], false]\n[[1, [\"red\"]]]\nfalse", run("activerecord-migration.rb", "ruby", "-"));
  }
}
