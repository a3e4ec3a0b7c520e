package io.phenixdb.hibernate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.OptimisticLockException;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Version;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.hibernate.LockMode;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.StaleStateException;
import org.hibernate.dialect.lock.OptimisticEntityLockException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Optimistic and pessimistic locks at the default isolation level. */
@Timeout(120)
class LockingTest {
  private static TestDatabase database;
  private static SessionFactory sessions;

  @Entity(name = "Seat")
  static class Seat {
    @Id int id;
    @Version Integer version;
    String guest;
  }

  @BeforeAll
  static void open() {
    database = Placement.EMBEDDED.open();
    sessions = Sessions.open(database, "create", Seat.class);
  }

  @AfterAll
  static void close() {
    sessions.close();
    database.close();
  }

  @BeforeEach
  void fill() {
    change("delete from seat");
    change("insert into seat (id, version) values (1, 0), (2, 0)");
  }

  private static void change(String sql) {
    sessions.inTransaction(s -> s.createNativeMutationQuery(sql).executeUpdate());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"update seat set version = 1 where id = 1", "delete from seat where id = 1"})
  void aConcurrentChangeIsAnOptimisticLockFailure(String concurrent) {
    List<Consumer<Session>> uses =
        List.of(
            s -> s.find(Seat.class, 1).guest = "Ada",
            s -> s.remove(s.find(Seat.class, 1)),
            s -> s.find(Seat.class, 1, LockModeType.OPTIMISTIC),
            s -> s.lock(s.find(Seat.class, 1), LockModeType.OPTIMISTIC),
            s ->
                s.createSelectionQuery("from Seat", Seat.class)
                    .setLockMode(LockModeType.OPTIMISTIC)
                    .list(),
            s -> s.find(Seat.class, 1, LockModeType.OPTIMISTIC_FORCE_INCREMENT));
    for (Consumer<Session> use : uses) {
      fill();
      var failure =
          assertThrows(
              PersistenceException.class,
              () ->
                  sessions.inTransaction(s -> {
                    use.accept(s);
                    s.find(Seat.class, 2).guest = "lost";
                    change(concurrent);
                  }));
      // Hibernate's native API does not wrap the failures of the checks at commit.
      Throwable reason = failure instanceof OptimisticLockException ? failure.getCause() : failure;
      assertTrue(
          reason instanceof StaleStateException || reason instanceof OptimisticEntityLockException,
          uses.indexOf(use) + ": " + failure);
      assertNull(sessions.fromTransaction(s -> s.find(Seat.class, 2).guest));
    }
  }

  @Test
  void aChangeOfAnotherRowIsNoConflict() {
    sessions.inTransaction(s -> {
      s.find(Seat.class, 1, LockModeType.OPTIMISTIC).guest = "Ada";
      change("update seat set version = 1 where id = 2");
    });
    assertEquals("Ada", sessions.fromTransaction(s -> s.find(Seat.class, 1).guest));
  }

  @Test
  void aReadOnlyTransactionChecksVersionsWithoutLocks() throws SQLException {
    try (Connection connection = DriverManager.getConnection(database.url());
        Session session = sessions.withOptions().connection(connection).openSession()) {
      connection.setReadOnly(true);
      session.beginTransaction();
      assertEquals(0, session.find(Seat.class, 1, LockModeType.OPTIMISTIC).version);
      session.getTransaction().commit();
    }
  }

  @Test
  void aNativeQueryKeepsItsLockOptions() {
    sessions.inTransaction(holder -> {
      holder.find(Seat.class, 1, LockModeType.PESSIMISTIC_WRITE);
      assertEquals(List.of(2), lockAll(LockMode.UPGRADE_SKIPLOCKED));
      assertLockNotAvailable(() -> lockAll(LockMode.UPGRADE_NOWAIT));
      assertLockNotAvailable(() ->
          sessions.inTransaction(s -> s.lock(s.find(Seat.class, 1), LockMode.UPGRADE_NOWAIT)));
      // Hibernate 6 has no way to set a timeout on the connection.
      int millis = Sessions.isHibernate6() ? 0 : 20;
      CompletableFuture.runAsync(() ->
              assertLockNotAvailable(() ->
                  sessions.inTransaction(s -> {
                    s.createNativeMutationQuery("set local lock_timeout = 0").executeUpdate();
                    s.createNativeMutationQuery("set local statement_timeout = 30000")
                        .executeUpdate();
                    s.find(
                        Seat.class,
                        1,
                        LockModeType.PESSIMISTIC_WRITE,
                        Map.of("jakarta.persistence.lock.timeout", millis));
                  })))
          .join();
    });
  }

  @Test
  void aLockTimeoutAppliesToOneQuery() {
    sessions.inTransaction(s -> {
      var setting = s.createNativeQuery("select current_setting('lock_timeout')", String.class);
      String before = setting.getSingleResult();
      s.find(
          Seat.class,
          1,
          LockModeType.PESSIMISTIC_WRITE,
          Map.of("jakarta.persistence.lock.timeout", 1234));
      assertEquals(before, setting.getSingleResult());
    });
  }

  private static List<Integer> lockAll(LockMode mode) {
    return sessions.fromTransaction(s ->
        s.createNativeQuery("select id from seat", Integer.class)
            .setHibernateLockMode(mode)
            .list());
  }

  private static void assertLockNotAvailable(Runnable action) {
    Throwable failure = assertThrows(PersistenceException.class, action::run);
    while (!(failure instanceof SQLException) && failure.getCause() != null) {
      failure = failure.getCause();
    }
    assertEquals("55P03", assertInstanceOf(SQLException.class, failure).getSQLState());
  }
}
