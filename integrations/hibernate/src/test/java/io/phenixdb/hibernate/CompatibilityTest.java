package io.phenixdb.hibernate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ParameterMode;
import java.math.BigDecimal;
import java.sql.Connection;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application with {@code compatibility=postgresql}, with and without the starter's dialect. */
@Tag("long")
class CompatibilityTest {
  enum State {
    OPEN,
    DONE
  }

  @Entity(name = "Ticket")
  static class Ticket {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Long id;

    UUID token = new UUID(1, 2);
    Instant made = Instant.parse("2024-05-06T07:08:09.123456Z");
    BigDecimal price = new BigDecimal("1.50");
    boolean paid = true;
    State state = State.DONE;
    List<String> tags = List.of("a", "b,c");

    @JdbcTypeCode(SqlTypes.JSON)
    String detail = "[1]";

    List<Object> values() {
      return List.of(token, made, price, paid, state, tags, detail);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"org.hibernate.dialect.PostgreSQLDialect", "io.phenixdb.hibernate.PhenixDialect"})
  void entitiesAndProceduresWork(String dialect) {
    Map<String, Object> settings =
        new HashMap<>(
            Map.of(
                "hibernate.dialect",
                dialect,
                "hibernate.connection.compatibility",
                "postgresql",
                "hibernate.hbm2ddl.auto",
                "create-only"));
    try (TestDatabase database = Placement.EMBEDDED.open();
        SessionFactory sessions = Sessions.open(database, settings, Ticket.class)) {
      Ticket ticket = new Ticket();
      sessions.inTransaction(s -> s.persist(ticket));
      sessions.inTransaction(s -> {
        assertEquals("public", s.doReturningWork(Connection::getSchema));
        assertEquals(ticket.values(), s.find(Ticket.class, ticket.id).values());
        s.doWork(c ->
            c.createStatement()
                .execute(
                    "CREATE PROCEDURE twice(n int, OUT r int) LANGUAGE plpgsql AS 'BEGIN r := 2 * n; END'"));
        var call =
            s.createStoredProcedureQuery("twice")
                .registerStoredProcedureParameter(1, Integer.class, ParameterMode.IN)
                .registerStoredProcedureParameter(2, Integer.class, ParameterMode.OUT)
                .setParameter(1, 4);
        call.execute();
        assertEquals(8, call.getOutputParameterValue(2));
      });
      settings.put("hibernate.hbm2ddl.auto", "validate");
      Sessions.open(database, settings, Ticket.class).close();
    }
  }
}
