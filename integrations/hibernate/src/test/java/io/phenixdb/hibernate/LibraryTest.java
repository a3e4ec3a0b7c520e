package io.phenixdb.hibernate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.hibernate.library.Author;
import io.phenixdb.hibernate.library.Book;
import io.phenixdb.hibernate.library.Language;
import io.phenixdb.hibernate.library.Loan;
import io.phenixdb.hibernate.library.Medium;
import io.phenixdb.hibernate.library.Payment;
import io.phenixdb.hibernate.library.Person;
import io.phenixdb.hibernate.library.Reader;
import io.phenixdb.hibernate.library.Shelf;
import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import jakarta.persistence.LockModeType;
import jakarta.persistence.OptimisticLockException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hibernate.LockMode;
import org.hibernate.PessimisticLockException;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** An application's day: entities with relations are stored, changed, found and removed. */
@ParameterizedClass
@EnumSource
class LibraryTest {
  static final Class<?>[] ENTITIES = {
    Person.class,
    Author.class,
    Reader.class,
    Book.class,
    Loan.class,
    Language.class,
    Shelf.class,
    Medium.class,
    Medium.Film.class,
    Medium.Journal.class,
    Payment.class,
    Payment.Cash.class,
    Payment.Card.class
  };

  @Parameter Placement placement;
  private static TestDatabase database;
  private static SessionFactory sessions;

  @BeforeParameterizedClassInvocation
  static void open(Placement placement) {
    database = placement.open();
    sessions = Sessions.open(database, "create", ENTITIES);
  }

  @AfterParameterizedClassInvocation
  static void close() {
    sessions.close();
    database.close();
  }

  @BeforeEach
  void fill() {
    sessions.getSchemaManager().truncateMappedObjects();
    sessions.inTransaction(LibraryTest::stock);
  }

  static void stock(Session session) {
    Shelf novels = new Shelf(1, 1, "novels");
    Shelf science = new Shelf(1, 2, "science");
    science.parent = novels;
    session.persist(novels);
    session.persist(science);
    Author woolf = new Author("Virginia Woolf", 1882);
    woolf.address = new Person.Address("Gordon Square", "London");
    woolf.mails.addAll(Set.of("v@example.org", "w@example.org"));
    woolf.phones.addAll(List.of("1", "2", "3"));
    woolf.interests.putAll(Map.of("letters", 5, "walks", 3));
    Author knuth = new Author("Donald Knuth", 1938);
    session.persist(woolf);
    session.persist(knuth);
    Book waves =
        new Book("The Waves", "0-15-694960-1", "12.50", LocalDate.of(1931, 10, 8), 1, 0, 0);
    Book room = new Book("A Room", "0-15-678733-4", "8.00", LocalDate.of(1929, 9, 1), .9f, .1f, 0);
    Book art = new Book("The Art", "0-201-03801-3", "99.90", LocalDate.of(1968, 1, 1), 0, 1, 0);
    waves.shelf = novels;
    room.shelf = novels;
    art.shelf = science;
    for (Book book : List.of(waves, room, art)) {
      book.authors.add(book == art ? knuth : woolf);
      session.persist(book);
    }
    Reader ada = new Reader("Ada", 10);
    new Loan(ada, waves, LocalDate.of(2026, 1, 31));
    new Loan(ada, art, LocalDate.of(2026, 2, 28));
    session.persist(ada);
    session.persist(new Reader("Bob", 0));
  }

  private static Person person(Session session, String name) {
    return session.byNaturalId(Person.class).using("name", name).load();
  }

  @Test
  void collectionsAndEmbeddedValuesComeBack() {
    sessions.inTransaction(session -> {
      Person woolf = person(session, "Virginia Woolf");
      assertEquals(new Person.Address("Gordon Square", "London"), woolf.address);
      assertEquals("[v@example.org, w@example.org]", new TreeSet<>(woolf.mails).toString());
      assertEquals(List.of("1", "2", "3"), woolf.phones);
      assertEquals("{letters=5, walks=3}", new TreeMap<>(woolf.interests).toString());
      assertEquals(2, ((Author) woolf).books.size());
      woolf.phones.remove(0);
      woolf.interests.put("walks", 4);
      woolf.mails.clear();
    });
    sessions.inTransaction(session -> {
      Person woolf = person(session, "Virginia Woolf");
      assertEquals(List.of("2", "3"), woolf.phones);
      assertEquals("{letters=5, walks=4}", new TreeMap<>(woolf.interests).toString());
      assertEquals(Set.of(), woolf.mails);
    });
  }

  @Test
  void theDatabaseFillsGeneratedColumns() {
    sessions.inTransaction(session -> {
      Book art =
          session
              .createSelectionQuery("from Book where title like '%Art'", Book.class)
              .getSingleResult();
      assertEquals(1, art.copies);
      assertEquals("THE ART", art.loudTitle);
      art.price = new BigDecimal("1.00");
      session.flush();
      assertEquals(1, art.version);
    });
  }

  @Test
  void anOldVersionIsRefused() {
    Book stale =
        sessions.fromTransaction(s ->
            s.createSelectionQuery("from Book", Book.class).setMaxResults(1).getSingleResult());
    sessions.inTransaction(session -> session.find(Book.class, stale.id).title = "first");
    stale.title = "second";
    assertThrows(OptimisticLockException.class, () -> sessions.inTransaction(s -> s.merge(stale)));
  }

  @Test
  void lockedRowsAreSkippedOrRefusedAtOnce() {
    sessions.inTransaction(first -> {
      assertEquals(List.of("A Room"), cheapest(first, LockMode.UPGRADE_SKIPLOCKED));
      sessions.inTransaction(second ->
          assertEquals(List.of("The Waves"), cheapest(second, LockMode.UPGRADE_SKIPLOCKED)));
      assertThrows(
          PessimisticLockException.class,
          () -> sessions.inTransaction(second -> cheapest(second, LockMode.UPGRADE_NOWAIT)));
    });
  }

  @Test
  void aRowIsReadUnderALockByManyAtATime() {
    sessions.inTransaction(first ->
        sessions.inTransaction(second -> {
          for (Session session : List.of(first, second)) {
            Book book =
                session
                    .createSelectionQuery("from Book b where b.title = 'A Room'", Book.class)
                    .setLockMode(LockModeType.PESSIMISTIC_READ)
                    .getSingleResult();
            session.refresh(book, LockModeType.PESSIMISTIC_READ);
          }
        }));
  }

  private static List<String> cheapest(Session session, LockMode mode) {
    return session
        .createSelectionQuery("from Book order by price limit 1", Book.class)
        .setHibernateLockMode(mode)
        .getResultStream()
        .map(book -> book.title)
        .toList();
  }

  @Test
  void generatedColumnsFollowTheirRow() {
    sessions.inTransaction(session -> {
      Book book =
          session
              .createSelectionQuery("from Book where sortTitle = 'the art'", Book.class)
              .getSingleResult();
      book.title = "The Art, Volume 1";
      session.flush();
      assertEquals("the art, volume 1", book.sortTitle);
    });
  }

  @Test
  void rowsAreLocked() {
    for (LockModeType mode :
        List.of(
            LockModeType.PESSIMISTIC_WRITE,
            LockModeType.PESSIMISTIC_READ,
            LockModeType.PESSIMISTIC_FORCE_INCREMENT,
            LockModeType.OPTIMISTIC,
            LockModeType.OPTIMISTIC_FORCE_INCREMENT)) {
      sessions.inTransaction(session -> {
        Book book =
            session
                .createSelectionQuery("from Book b where b.title = 'A Room'", Book.class)
                .setLockMode(mode)
                .getSingleResult();
        assertEquals(mode.name(), session.getCurrentLockMode(book).toJpaLockMode().name());
        Person woolf = person(session, "Virginia Woolf");
        session.lock(woolf, mode);
        if (mode == LockModeType.PESSIMISTIC_WRITE || mode == LockModeType.PESSIMISTIC_READ) {
          session.refresh(book, mode); // Hibernate 6 locks the shelf with it, which has no version
        }
      });
    }
  }

  @Test
  void violationsNameTheirConstraint() {
    var violated =
        Map.of(
            "UNIQUE", new Book("x", "0-15-694960-1", "1", null),
            "CHECK", new Book("x", null, "-1", null),
            "NOT_NULL", new Book(null, null, "1", null));

    var states = Map.of("UNIQUE", "23505", "CHECK", "23514", "NOT_NULL", "23502");
    violated.forEach((kind, book) -> {
      var e =
          assertThrows(
              ConstraintViolationException.class,
              () -> sessions.inStatelessTransaction(s -> s.insert(book)));
      assertEquals(states.get(kind), e.getSQLState(), e.getMessage());
      if (!kind.equals("NOT_NULL")) {
        assertEquals(kind.equals("UNIQUE") ? "book_isbn_key" : "book_price", e.getConstraintName());
      }
    });
  }

  @Test
  void aTransactionIsRolledBackAsAWhole() {
    assertThrows(
        IllegalStateException.class,
        () ->
            sessions.inTransaction(session -> {
              session.persist(new Reader("Eve", 1));
              session.flush();
              throw new IllegalStateException("stop");
            }));
    assertNull(sessions.fromTransaction(session -> person(session, "Eve")));
  }

  @Test
  void hierarchiesInOneAndInManyTables() {
    sessions.inTransaction(session -> {
      Medium.Film film = new Medium.Film();
      film.label = "Orlando";
      film.minutes = 94;
      session.persist(film);
      Medium.Journal journal = new Medium.Journal();
      journal.pages = 12;
      session.persist(journal);
      Payment.Cash cash = new Payment.Cash();
      cash.amount = new BigDecimal("5.00");
      session.persist(cash);
      Payment.Card card = new Payment.Card();
      card.amount = new BigDecimal("7.00");
      session.persist(card);
    });
    sessions.inTransaction(session -> {
      assertEquals(
          2, session.createSelectionQuery("from Medium", Medium.class).getResultList().size());
      assertEquals(
          94,
          session
              .createSelectionQuery(
                  "select treat(m as Medium$Film).minutes from Medium m where type(m) = Medium$Film",
                  Integer.class)
              .getSingleResult());
      assertEquals(
          new BigDecimal("12.00"),
          session
              .createSelectionQuery("select sum(amount) from Payment", BigDecimal.class)
              .getSingleResult());
      assertEquals(
          2, session.createMutationQuery("update Payment set amount = amount + 1").executeUpdate());
      assertEquals(
          new BigDecimal("14.00"),
          session
              .createSelectionQuery("select sum(amount) from Payment", BigDecimal.class)
              .getSingleResult());
      assertEquals(2, session.createMutationQuery("delete from Payment").executeUpdate());
    });
  }

  @Test
  void keysOfBulkStatementsLeaveNoTables() {
    sessions.inTransaction(session -> {
      session
          .createMutationQuery(
              "update Reader r set r.points = r.points + 1, r.name = 'Ada L.' where r.name = 'Ada'")
          .executeUpdate();
      assertEquals(
          List.of(),
          session
              .createNativeQuery(
                  "select table_name from information_schema.tables where table_name ilike 'ht%'",
                  String.class)
              .getResultList());
    });
  }

  @Test
  void bulkStatementsReachAllTablesOfAHierarchy() {
    sessions.inTransaction(session -> {
      assertEquals(
          1,
          session
              .createMutationQuery(
                  "update Reader r set r.points = r.points + 5, r.name = 'Ada L.' where r.name = 'Ada'")
              .executeUpdate());
      assertEquals(
          1,
          session
              .createMutationQuery(
                  "update versioned Book b set b.price = b.price * 1.1 where b.shelf.subject = 'science'")
              .executeUpdate());

      assertEquals(
          1,
          session
              .createMutationQuery(
                  "delete from Reader r where not exists (from Loan l where l.reader = r) and r.points = 0")
              .executeUpdate());
    });
    assertEquals(
        List.of("Ada L.|15"),
        sessions.fromTransaction(s ->
            s.createSelectionQuery(
                    "select r.name || '|' || str(r.points) from Reader r order by r.name",
                    String.class)
                .getResultList()));
  }

  @Test
  void removedRowsTakeTheirOwnWithThem() {
    sessions.inTransaction(session -> session.remove(person(session, "Ada")));
    sessions.inTransaction(
        session -> session.remove(session.find(Shelf.class, new Shelf.Key(1, 1)).books.get(0)));
    sessions.inTransaction(session -> {
      assertEquals(
          0L,
          session.createSelectionQuery("select count(*) from Loan", Long.class).getSingleResult());
      assertEquals(
          2L,
          session.createSelectionQuery("select count(*) from Book", Long.class).getSingleResult());
    });
  }

  @Test
  void statelessSessionsInsertAndMerge() {
    sessions.inStatelessTransaction(session -> {
      Language language = new Language("de", "German");
      session.upsert(language);
      language.name = "Deutsch";
      session.upsert(language);
      session.insert(new Language("fr", "French"));
      session.insert(new Language("it", "Italian"));
      assertEquals("Deutsch", session.get(Language.class, "de").name);
      language.name = "German";
      session.update(language);
      session.delete(language);
    });
    sessions.inStatelessTransaction(session ->
        assertEquals(
            2L,
            session
                .createSelectionQuery("select count(*) from Language", Long.class)
                .getSingleResult()));
  }
}
