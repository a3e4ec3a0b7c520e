package io.phenixdb.hibernate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.hibernate.library.Author;
import io.phenixdb.hibernate.library.Book;
import io.phenixdb.hibernate.library.Loan;
import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import jakarta.persistence.criteria.JoinType;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** HQL with its functions ({@code queries.txt}), criteria, native queries and vector search. */
@ParameterizedClass
@EnumSource
class QueryTest {
  @Parameter Placement placement;
  private static TestDatabase database;
  private static SessionFactory sessions;

  @BeforeParameterizedClassInvocation
  static void open(Placement placement) {
    database = placement.open();
    sessions = Sessions.open(database, "create", LibraryTest.ENTITIES);
    sessions.inTransaction(LibraryTest::stock);
  }

  @AfterParameterizedClassInvocation
  static void close() {
    sessions.close();
    database.close();
  }

  @TestFactory
  Stream<DynamicTest> queriesGiveTheirRows() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    try (InputStream file =
        Objects.requireNonNull(QueryTest.class.getResourceAsStream("/queries.txt"))) {
      for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
        if (line.equals("# Hibernate 7 only") && Sessions.isHibernate6()) {
          break;
        }
        String[] parts = line.split(" =>", 2);
        if (!line.startsWith("#")) {
          tests.add(
              DynamicTest.dynamicTest(
                  parts[0],
                  () ->
                      sessions.inTransaction(
                          s -> assertEquals(parts[1].strip(), rows(s, parts[0])))));
        }
      }
    }
    return tests.stream();
  }

  private static String rows(Session session, String hql) {
    return String.join(
        "|",
        session.createSelectionQuery(hql, Object.class).getResultList().stream()
            .map(row ->
                row instanceof Object[] columns
                    ? String.join(",", Arrays.stream(columns).map(String::valueOf).toList())
                    : String.valueOf(row))
            .toList());
  }

  @Test
  void theNearestBooksComeFirst() {
    sessions.inTransaction(session -> {
      session
          .createNativeMutationQuery(
              "create vector index if not exists book_embedding on book (embedding) distance cosine")
          .executeUpdate();
      for (String distance :
          List.of(
              "cosine_distance", "euclidean_distance", "l1_distance", "negative_inner_product")) {
        assertEquals(
            List.of("The Waves", "A Room"),
            session
                .createSelectionQuery(
                    "select title from Book order by " + distance + "(embedding, :query) limit 2",
                    String.class)
                .setParameter("query", new float[] {1, 0, 0})
                .getResultList(),
            distance);
      }
    });
  }

  @Test
  void criteriaJoinGroupAndPage() {
    sessions.inTransaction(session -> {
      var builder = session.getCriteriaBuilder();
      var query = builder.createTupleQuery();
      var author = query.from(Author.class);
      var book = author.<Author, Book>join("books", JoinType.LEFT);
      query
          .multiselect(author.get("name"), builder.sum(book.<BigDecimal>get("price")))
          .where(
              builder.like(author.get("name"), "%n%"),
              builder.greaterThan(author.<Integer>get("born"), 1800))
          .groupBy(author.get("name"))
          .orderBy(builder.desc(builder.sum(book.<BigDecimal>get("price"))));
      assertEquals(
          "Donald Knuth",
          session.createQuery(query).setFirstResult(0).setMaxResults(1).getSingleResult().get(0));
      assertEquals(
          "Virginia Woolf",
          session.createQuery(query).setFirstResult(1).setMaxResults(5).getSingleResult().get(0));
    });
  }

  @Test
  void entitiesComeFromNativeQueriesAndScrolls() {
    sessions.inTransaction(session -> {
      assertEquals(
          1,
          session
              .createNativeQuery(
                  "select l.* from Loan l join Book b on b.id = l.book_id where b.price < :most",
                  Loan.class)
              .setParameter("most", 20)
              .getResultList()
              .size());
      try (Stream<Book> books =
          session.createSelectionQuery("from Book order by price", Book.class).getResultStream()) {
        assertEquals(3, books.map(b -> b.title).distinct().count());
      }
      try (var scroll =
          session.createSelectionQuery("from Book order by price", Book.class).scroll()) {
        scroll.last();
        assertEquals("The Art", scroll.get().title);
        scroll.first();
        assertEquals("A Room", scroll.get().title);
      }
      assertEquals(
          3,
          session
              .createSelectionQuery(
                  "from Book b join fetch b.authors left join fetch b.shelf", Book.class)
              .getResultList()
              .size());
    });
  }
}
