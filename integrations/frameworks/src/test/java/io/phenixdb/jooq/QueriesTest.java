package io.phenixdb.jooq;

import static org.jooq.impl.DSL.count;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.inline;
import static org.jooq.impl.DSL.max;
import static org.jooq.impl.DSL.name;
import static org.jooq.impl.DSL.row;
import static org.jooq.impl.DSL.rowNumber;
import static org.jooq.impl.DSL.select;
import static org.jooq.impl.DSL.sum;
import static org.jooq.impl.DSL.table;
import static org.jooq.impl.DSL.val;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.SQLDialect;
import org.jooq.Table;
import org.jooq.codegen.GenerationTool;
import org.jooq.exception.IntegrityConstraintViolationException;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jooq.meta.jaxb.Configuration;
import org.jooq.meta.jaxb.Database;
import org.jooq.meta.jaxb.Generator;
import org.jooq.meta.jaxb.Jdbc;
import org.jooq.meta.jaxb.Target;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class QueriesTest {
  private static final Table<Record> PAPER = table(name("paper"));
  private static final Field<Long> ID = field(name("paper", "id"), SQLDataType.BIGINT);
  private static final Field<String> TITLE = field(name("paper", "title"), SQLDataType.VARCHAR);
  private static final Field<Integer> YEAR = field(name("paper", "year"), SQLDataType.INTEGER);
  private static final Field<BigDecimal> PRICE =
      field(name("paper", "price"), SQLDataType.DECIMAL(8, 2));
  private static final Field<float[]> EMBEDDING =
      field(
          name("paper", "embedding"),
          SQLDataType.OTHER.asConvertedDataType(
              float[].class, float[].class::cast, vector -> vector));

  private interface Task {
    void run(DSLContext sql) throws Exception;
  }

  private static void run(Placement placement, Task task) throws Exception {
    try (TestDatabase database = placement.open();
        Connection connection = DriverManager.getConnection(database.url())) {
      DSLContext sql = DSL.using(connection);
      assertEquals(SQLDialect.POSTGRES, sql.dialect().family());
      sql.createTable("paper")
          .column("id", SQLDataType.BIGINT.identity(true))
          .column("title", SQLDataType.VARCHAR(100).nullable(false))
          .column("year", SQLDataType.INTEGER.defaultValue(2026))
          .column("price", SQLDataType.DECIMAL(8, 2))
          .column("embedding", new org.jooq.impl.DefaultDataType<>(null, Object.class, "vector(2)"))
          .primaryKey("id")
          .unique("title")
          .execute();
      sql.insertInto(PAPER, TITLE, YEAR, PRICE, EMBEDDING)
          .values("a", 2024, new BigDecimal("1.50"), new float[] {1, 0})
          .values("b", 2025, new BigDecimal("2.50"), new float[] {0, 1})
          .values("c", 2025, new BigDecimal("3.50"), new float[] {.9f, .1f})
          .execute();
      task.run(sql);
    }
  }

  @ParameterizedTest
  @EnumSource
  void rowsAreWrittenAndRead(Placement placement) throws Exception {
    run(
        placement,
        sql -> {
          Long id = sql.insertInto(PAPER).set(TITLE, "d").returningResult(ID).fetchOne().value1();
          assertEquals(4L, id);
          assertEquals(
              1,
              sql.insertInto(PAPER, TITLE, YEAR)
                  .values("a", 1)
                  .onConflict(TITLE)
                  .doUpdate()
                  .set(YEAR, 2000)
                  .execute());
          assertEquals(0, sql.insertInto(PAPER, TITLE).values("a").onConflictDoNothing().execute());
          assertEquals(2000, sql.fetchValue(select(YEAR).from(PAPER).where(TITLE.eq("a"))));
          assertEquals(
              2, sql.update(PAPER).set(PRICE, PRICE.plus(1)).where(YEAR.eq(2025)).execute());
          assertEquals(
              List.of("b"),
              sql.deleteFrom(PAPER).where(TITLE.eq("b")).returning(TITLE).fetch(TITLE));
          assertThrows(
              IntegrityConstraintViolationException.class,
              () -> sql.insertInto(PAPER, TITLE).values("a").execute());
          assertArrayEquals(
              new int[] {1, 1},
              sql.batch(sql.insertInto(PAPER, TITLE).values((String) null))
                  .bind("x")
                  .bind("y")
                  .execute());
          var merged =
              sql.mergeInto(PAPER)
                  .using(select(inline("x").as("t")))
                  .on(TITLE.eq(field(name("t"), String.class)))
                  .whenMatchedThenUpdate()
                  .set(YEAR, 1)
                  .whenNotMatchedThenInsert(TITLE)
                  .values("x")
                  .execute();
          assertEquals(1, merged);
        });
  }

  @ParameterizedTest
  @EnumSource
  void queriesJoinGroupRankAndPage(Placement placement) throws Exception {
    run(
        placement,
        sql -> {
          assertEquals(
              "[2024, 1, 1.50][2025, 2, 6.00]",
              String.join(
                  "",
                  sql.select(YEAR, count(), sum(PRICE))
                      .from(PAPER)
                      .groupBy(YEAR)
                      .orderBy(YEAR)
                      .fetch(r -> List.of(r.value1(), r.value2(), r.value3()).toString())));
          assertEquals(
              List.of("b"),
              sql.select(TITLE).from(PAPER).orderBy(PRICE.desc()).limit(1).offset(1).fetch(TITLE));
          assertEquals(
              List.of("b", "c"),
              sql.select(TITLE)
                  .from(PAPER)
                  .orderBy(YEAR, TITLE)
                  .seek(2024, "a")
                  .limit(5)
                  .fetch(TITLE));
          var ranked =
              select(TITLE, rowNumber().over().partitionBy(YEAR).orderBy(PRICE.desc()).as("place"))
                  .from(PAPER)
                  .asTable("ranked");
          assertEquals(
              List.of("a", "c"),
              sql.select(ranked.field(0))
                  .from(ranked)
                  .where(ranked.field("place", Integer.class).eq(1))
                  .orderBy(1)
                  .fetch(0));
          assertEquals(
              List.of("a"),
              sql.select(TITLE)
                  .from(PAPER)
                  .where(row(TITLE, YEAR).in(row("a", 2024), row("z", 1)))
                  .fetch(TITLE));
          assertEquals(
              List.of("c"),
              sql.select(TITLE)
                  .from(PAPER)
                  .where(PRICE.eq(select(max(PRICE)).from(PAPER)))
                  .fetch(TITLE));
          assertEquals(
              List.of("a", "b", "c"),
              sql.selectDistinct(TITLE)
                  .from(PAPER)
                  .where(TITLE.containsIgnoreCase("A"))
                  .union(select(TITLE).from(PAPER).where(YEAR.gt(2024)))
                  .orderBy(1)
                  .fetch(0));
          var numbers =
              name("n")
                  .fields("i")
                  .as(
                      select(inline(1))
                          .unionAll(
                              select(field("i", Integer.class).plus(1))
                                  .from(name("n"))
                                  .where(field("i", Integer.class).lt(5))));
          assertEquals(
              5, sql.withRecursive(numbers).selectCount().from(numbers).fetchOne(0, int.class));
          assertEquals(3, sql.fetchCount(PAPER));
          assertTrue(sql.fetchExists(PAPER, TITLE.eq("a")));
        });
  }

  @ParameterizedTest
  @EnumSource
  void valuesKeepTheirTypes(Placement placement) throws Exception {
    run(
        placement,
        sql -> {
          for (Object value :
              new Object[] {
                1,
                2L,
                "x",
                true,
                1.5,
                new BigDecimal("2.25"),
                LocalDate.of(2026, 1, 2),
                LocalDateTime.of(2026, 1, 2, 3, 4, 5),
                OffsetDateTime.parse("2026-01-02T03:04:05Z"),
                UUID.randomUUID(),
                new byte[] {1, 2},
                new Integer[] {1, 2},
                new String[] {"a"}
              }) {
            Object back = sql.select(val(value)).fetchOne().value1();
            assertArrayEquals(
                new Object[] {value}, new Object[] {back}, value.getClass().getName());
          }
        });
  }

  @ParameterizedTest
  @EnumSource
  void vectorsAreSearched(Placement placement) throws Exception {
    run(
        placement,
        sql -> {
          assertEquals(
              List.of("a", "c"),
              sql.select(TITLE)
                  .from(PAPER)
                  .orderBy(
                      field(
                          "{0} <=> cast({1} as vector)",
                          Double.class, EMBEDDING, DSL.val(new Float[] {1f, 0f})))
                  .limit(2)
                  .fetch(TITLE));
          assertArrayEquals(
              new float[] {1, 0},
              sql.select(EMBEDDING).from(PAPER).where(TITLE.eq("a")).fetchOne().value1());
        });
  }

  @ParameterizedTest
  @EnumSource
  void transactionsNestAndRollBack(Placement placement) throws Exception {
    run(
        placement,
        sql -> {
          sql.transaction(outer -> {
            outer.dsl().insertInto(PAPER, TITLE).values("kept").execute();
            assertThrows(
                IllegalStateException.class,
                () ->
                    outer
                        .dsl()
                        .transaction(inner -> {
                          inner.dsl().insertInto(PAPER, TITLE).values("lost").execute();
                          throw new IllegalStateException();
                        }));
          });
          assertEquals(
              List.of("kept"),
              sql.select(TITLE).from(PAPER).where(TITLE.in("kept", "lost")).fetch(TITLE));
        });
  }

  @ParameterizedTest
  @EnumSource
  void classesAreGeneratedFromTheSchema(Placement placement, @TempDir Path folder)
      throws Exception {
    try (TestDatabase database = placement.open()) {
      database.execute(
          "CREATE TABLE author (id BIGINT GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY, name VARCHAR(80) NOT NULL)",
          "CREATE TABLE book (id UUID PRIMARY KEY, author BIGINT REFERENCES author (id), price DECIMAL(8, 2))");
      GenerationTool.generate(
          new Configuration()
              .withJdbc(
                  new Jdbc().withDriver("io.phenixdb.jdbc.PhenixDriver").withUrl(database.url()))
              .withGenerator(
                  new Generator()
                      .withDatabase(
                          new Database()
                              .withName("org.jooq.meta.postgres.PostgresDatabase")
                              .withInputSchema("main"))
                      .withTarget(
                          new Target().withPackageName("shop").withDirectory(folder.toString()))));
      String book = Files.readString(folder.resolve("shop/tables/Book.java"));
      assertTrue(book.contains("SQLDataType.NUMERIC(8, 2)"), book);
      assertTrue(book.contains("getPrimaryKey"), book);
      String author = Files.readString(folder.resolve("shop/tables/Author.java"));
      assertTrue(
          author.contains("SQLDataType.BIGINT.nullable(false).generatedByDefaultAsIdentity()"),
          author);
    }
  }
}
