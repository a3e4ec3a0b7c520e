package io.phenixdb.hibernate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.hibernate.library.Language;
import io.phenixdb.hibernate.library.Values;
import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import java.util.List;
import java.util.Map;
import org.hibernate.SessionFactory;
import org.hibernate.tool.schema.spi.SchemaManagementException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The schema tools find in the database what they have made, and add what is missing. */
class SchemaTest {
  private static final Class<?>[] ALL = all();

  private static Class<?>[] all() {
    Class<?>[] all = java.util.Arrays.copyOf(LibraryTest.ENTITIES, LibraryTest.ENTITIES.length + 1);
    all[all.length - 1] = Values.class;
    return all;
  }

  @ParameterizedTest
  @EnumSource
  void aCreatedSchemaIsValidAndNeedsNoUpdate(Placement placement) throws Exception {
    try (TestDatabase database = placement.open()) {
      Sessions.open(database, "create", ALL).close();
      String version = "SELECT COUNT(*) FROM information_schema.columns";
      List<String> before = database.query(version);
      Sessions.open(database, "validate", ALL).close();
      Sessions.open(database, "update", ALL).close();
      assertEquals(before, database.query(version));
      Sessions.open(database, "create-drop", ALL).close();
      assertEquals(
          List.of(),
          database.query(
              "SELECT table_name FROM information_schema.tables WHERE table_schema = 'main' AND table_name NOT LIKE 'ht%'"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void anOldSchemaIsUpdated(Placement placement) throws Exception {
    try (TestDatabase database = placement.open()) {
      database.execute(
          "CREATE TABLE language (code VARCHAR(255) PRIMARY KEY)",
          "INSERT INTO language VALUES ('de')");
      assertThrows(
          SchemaManagementException.class,
          () -> Sessions.open(database, "validate", Language.class));
      try (SessionFactory sessions = Sessions.open(database, "update", Language.class)) {
        sessions.inTransaction(session -> session.find(Language.class, "de").name = "German");
      }
      assertEquals(List.of("de|German"), database.query("SELECT code, name FROM language"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void schemasAreCreatedWhereTheyAreMissing(Placement placement) throws Exception {
    try (TestDatabase database = placement.open();
        SessionFactory sessions =
            Sessions.open(
                database,
                Map.of(
                    "hibernate.hbm2ddl.auto",
                    "create-only",
                    "hibernate.default_schema",
                    "words",
                    "hibernate.hbm2ddl.create_namespaces",
                    true,
                    "hibernate.globally_quoted_identifiers",
                    true),
                Language.class)) {
      sessions.inTransaction(session -> session.persist(new Language("de", "German")));
      assertEquals(List.of("de"), database.query("SELECT \"code\" FROM words.\"Language\""));
    }
  }
}
