package io.phenixdb.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.planner.catalog.statistics.ColumnStatistics;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JoinOrderTest {
  private PlannerFixture fixture;

  @BeforeEach
  void open() {
    fixture =
        new PlannerFixture(
            "CREATE TABLE region (id INT PRIMARY KEY, name VARCHAR NOT NULL)",
            "CREATE TABLE shop (id INT PRIMARY KEY, region INT NOT NULL)",
            "CREATE TABLE sale (id BIGINT PRIMARY KEY, shop INT NOT NULL, item INT NOT NULL, price INT NOT NULL)",
            "CREATE TABLE item (id INT PRIMARY KEY, colour VARCHAR NOT NULL, size INT NOT NULL)");
    fixture.rows("region", 10);
    fixture.rows("shop", 1_000);
    fixture.rows("sale", 1_000_000);
    fixture.rows("item", 50_000);
    fixture.column("sale", 1, new ColumnStatistics(1_000, 0, List.of(), List.of()));
    fixture.column("sale", 2, new ColumnStatistics(50_000, 0, List.of(), List.of()));
    fixture.column("shop", 1, new ColumnStatistics(10, 0, List.of(), List.of()));
    fixture.column("item", 1, new ColumnStatistics(20, 0, List.of(), List.of()));
    fixture.column("item", 2, new ColumnStatistics(100, 0, List.of(), List.of(0L, 50L, 100L)));
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  /**
   * Names of the scanned tables, from the first that is read past hash tables to the last built.
   */
  private List<String> order(String sql) {
    List<String> tables = new ArrayList<>();
    collect(fixture.query(sql).plan(), tables);
    return tables;
  }

  private static void collect(PhysicalPlan plan, List<String> tables) {
    switch (plan) {
      case PhysicalPlan.SegmentScan scan -> tables.add(scan.table().name().name());
      case PhysicalPlan.KeyLookup lookup -> tables.add(lookup.table().name().name());
      default -> {}
    }
    plan.inputs().forEach(input -> collect(input, tables));
    if (plan instanceof PhysicalPlan.KeyLookupJoin join) {
      tables.add(join.table().name().name());
    }
  }

  private <T extends PhysicalPlan> List<T> all(String sql, Class<T> type) {
    List<T> found = new ArrayList<>();
    find(fixture.query(sql).plan(), type, found);
    return found;
  }

  private static <T extends PhysicalPlan> void find(
      PhysicalPlan plan, Class<T> type, List<T> found) {
    if (type.isInstance(plan)) {
      found.add(type.cast(plan));
    }
    plan.inputs().forEach(input -> find(input, type, found));
  }

  @Test
  void aCommaJoinInAnyOrderNeverMultipliesTables() {
    String condition =
        " WHERE sale.shop = shop.id AND sale.item = item.id AND shop.region = region.id"
            + " AND region.name = 'North'";
    for (String from :
        List.of(
            "region, item, shop, sale",
            "item, region, sale, shop",
            "sale, shop, item, region",
            "shop, item, region, sale")) {
      assertEquals(
          List.of(),
          all("SELECT sale.price FROM " + from + condition, PhysicalPlan.NestedLoopJoin.class),
          from);
    }
  }

  @Test
  void theLargeTableIsReadPastHashTablesOfTheSmallOnes() {
    List<String> order =
        order(
            "SELECT SUM(sale.price) FROM shop JOIN sale ON sale.shop = shop.id"
                + " JOIN region ON shop.region = region.id WHERE region.name <> 'North'");
    assertEquals("sale", order.get(0));
  }

  @Test
  void aFewRowsLookALargeTableUpByItsKeyWhereverItIsWritten() {
    String sql =
        "SELECT item.colour FROM item, sale WHERE sale.item = item.id AND sale.id BETWEEN 10 AND 20";
    fixture.column("sale", 0, uniform(1_000_000));
    List<PhysicalPlan.KeyLookupJoin> lookups = all(sql, PhysicalPlan.KeyLookupJoin.class);
    assertEquals(1, lookups.size());
    assertEquals("item", lookups.get(0).table().name().name());
  }

  private static ColumnStatistics uniform(long values) {
    List<Object> bounds =
        IntStream.rangeClosed(0, 100).mapToObj(i -> (Object) (i * values / 100)).toList();
    return new ColumnStatistics(values, 0, List.of(), bounds);
  }

  @Test
  void existsBecomesASemiJoinWithItsOtherConditions() {
    List<PhysicalPlan.HashJoin> joins =
        all(
            "SELECT s.id FROM sale s WHERE EXISTS (SELECT 1 FROM sale o WHERE o.item = s.item AND o.price > s.price)",
            PhysicalPlan.HashJoin.class);
    assertEquals(1, joins.size());
    assertEquals(JoinKind.SEMI, joins.get(0).kind());
    assertTrue(joins.get(0).condition() != null);
  }

  @Test
  void fewOuterRowsAreHashedAndMarked() {
    List<PhysicalPlan.HashJoin> joins =
        all(
            "SELECT id FROM shop WHERE NOT EXISTS (SELECT 1 FROM sale WHERE sale.shop = shop.id)",
            PhysicalPlan.HashJoin.class);
    assertEquals(
        List.of(JoinKind.RIGHT_ANTI), joins.stream().map(PhysicalPlan.HashJoin::kind).toList());
  }

  @Test
  void groupsThatFewRowsWantAreComputedForTheseAlone() {
    String total = "SELECT id, (SELECT SUM(price) FROM sale WHERE item = item.id) FROM item";
    assertTrue(leavesRowsOut(total + " WHERE size = 7"));
    assertFalse(leavesRowsOut(total));
    // The second time, chance would want other groups.
    assertFalse(leavesRowsOut(total + " WHERE size = 7 AND RANDOM() < 0.5"));
  }

  private boolean leavesRowsOut(String sql) {
    return all(sql, PhysicalPlan.HashJoin.class).stream()
        .anyMatch(join -> join.kind() == JoinKind.SEMI || join.kind() == JoinKind.RIGHT_SEMI);
  }

  @Test
  void theFewKeysOfASubqueryAreLookedUpInALargeTable() {
    assertLookup(
        "SELECT price FROM sale WHERE id IN (SELECT id FROM region)", JoinKind.INNER, "sale");
    assertLookup(
        "SELECT price FROM sale s WHERE EXISTS (SELECT 1 FROM shop WHERE shop.region = s.id AND shop.id < 5)",
        JoinKind.INNER,
        "sale");
    assertLookup(
        "SELECT name FROM region WHERE id IN (SELECT id FROM sale WHERE price > 3)",
        JoinKind.SEMI,
        "sale");
    assertLookup(
        "SELECT name FROM region WHERE NOT EXISTS (SELECT 1 FROM sale WHERE sale.id = region.id)",
        JoinKind.ANTI,
        "sale");
  }

  @Test
  void aSecondaryIndexIsLookedUpWhenEachValueHasFewRows() {
    fixture.define("CREATE INDEX sale_item ON sale (item)");
    fixture.define("CREATE INDEX sale_shop ON sale (shop)");
    assertLookup(
        "SELECT price FROM region JOIN sale ON sale.item = region.id", JoinKind.INNER, "sale");
    assertLookup(
        "SELECT price FROM sale WHERE item IN (SELECT id FROM region)", JoinKind.INNER, "sale");
    assertEquals(
        List.of(),
        all(
            "SELECT price FROM shop JOIN sale ON sale.shop = shop.id",
            PhysicalPlan.KeyLookupJoin.class),
        "all sales are wanted");
  }

  private void assertLookup(String sql, JoinKind kind, String table) {
    List<PhysicalPlan.KeyLookupJoin> lookups = all(sql, PhysicalPlan.KeyLookupJoin.class);
    assertEquals(
        List.of(kind + " " + table),
        lookups.stream().map(join -> join.kind() + " " + join.table().name().name()).toList(),
        sql);
  }

  @Test
  void aLeftJoinRunsOverTheRowsThatInnerJoinsLeave() {
    String joins =
        " FROM sale LEFT JOIN item ON sale.item = item.id JOIN shop ON sale.shop = shop.id";
    assertEquals(
        List.of(JoinKind.LEFT, JoinKind.INNER),
        kinds("SELECT item.size, shop.id" + joins + " WHERE shop.region = 3"));
    assertEquals(
        List.of(JoinKind.INNER, JoinKind.LEFT),
        kinds("SELECT shop.id" + joins + " AND shop.region = COALESCE(item.size, 3)"),
        "the inner join reads what the left one adds");
  }

  private List<JoinKind> kinds(String sql) {
    List<JoinKind> kinds = new ArrayList<>();
    for (PhysicalPlan join : all(sql, PhysicalPlan.class)) {
      switch (join) {
        case PhysicalPlan.HashJoin hashed -> kinds.add(hashed.kind());
        case PhysicalPlan.KeyLookupJoin lookup -> kinds.add(lookup.kind());
        default -> {}
      }
    }
    return kinds;
  }

  @Test
  void notInOverAColumnThatMayBeNullStaysWhatItIs() {
    fixture.define("CREATE TABLE closed (shop INT)");
    assertTrue(
        all(
                "SELECT id FROM shop WHERE id NOT IN (SELECT shop FROM closed)",
                PhysicalPlan.HashJoin.class)
            .stream()
            .noneMatch(join -> join.kind() == JoinKind.ANTI || join.kind() == JoinKind.RIGHT_ANTI));
  }

  @Test
  void conditionsThatAllTermsOfADisjunctionShareJoinTables() {
    String sql =
        "SELECT COUNT(*) FROM sale, item WHERE (sale.item = item.id AND item.colour = 'red' AND sale.price < 5)"
            + " OR (sale.item = item.id AND item.colour = 'blue' AND sale.price > 500)";
    assertEquals(List.of(), all(sql, PhysicalPlan.NestedLoopJoin.class));
    assertTrue(
        all(sql, PhysicalPlan.SegmentScan.class).stream().allMatch(scan -> scan.filter() != null),
        "each table is filtered by what the terms imply");
  }

  @Test
  void aDisjunctionAmongOtherConditionsJoinsTablesToo() {
    String sql =
        "SELECT COUNT(*) FROM sale, item, shop, region WHERE shop.region = region.id"
            + " AND ((sale.item = item.id AND item.size = 1) OR (sale.item = item.id AND sale.price > 5))"
            + " AND ((sale.shop = shop.id AND shop.id < 9) OR (sale.shop = shop.id AND sale.price < 7))";
    assertEquals(List.of(), all(sql, PhysicalPlan.NestedLoopJoin.class));
  }

  @Test
  void aCommaJoinAfterALeftJoinNeverMultipliesTables() {
    for (String from : List.of("shop, item, region", "item, shop, region", "region, item, shop")) {
      String sql =
          "SELECT SUM(o.price) FROM sale LEFT JOIN sale AS o ON sale.price = o.id, "
              + from
              + " WHERE sale.shop = shop.id AND sale.item = item.id AND sale.price = region.id"
              + " AND shop.region = 3 AND item.size < 50";
      assertEquals(List.of(), all(sql, PhysicalPlan.NestedLoopJoin.class), from);
    }
  }

  @Test
  void rowsWithoutAPartnerAreEstimatedFromTheJoin() {
    fixture.define("CREATE TABLE refund (sale BIGINT PRIMARY KEY)");
    fixture.rows("refund", 100_000);
    fixture.column("refund", 0, new ColumnStatistics(100_000, 0, List.of(), List.of()));
    String sql =
        "SELECT price FROM sale LEFT JOIN refund ON refund.sale = id WHERE refund.sale IS NULL";
    assertEquals(900_000, fixture.query(sql).plan().notes().estimatedRows(), 1_000);
  }

  @Test
  void manyTablesAreNeverMultiplied() {
    assertNoProducts(40);
    assertNoProducts(80);
  }

  private void assertNoProducts(int tables) {
    StringBuilder sql = new StringBuilder("SELECT COUNT(*) FROM region r0");
    List<Integer> numbers = new ArrayList<>(IntStream.range(1, tables).boxed().toList());
    java.util.Collections.shuffle(numbers, new Random(7));
    numbers.forEach(i -> sql.append(", region r").append(i));
    sql.append(" WHERE 1 = 1");
    for (int i = 1; i < tables; i++) {
      sql.append(" AND r").append(i).append(".id = r").append(i - 1).append(".id");
    }
    assertEquals(List.of(), all(sql.toString(), PhysicalPlan.NestedLoopJoin.class));
  }
}
