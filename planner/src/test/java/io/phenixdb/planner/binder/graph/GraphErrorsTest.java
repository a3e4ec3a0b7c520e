package io.phenixdb.planner.binder.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.planner.CatalogFixture;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GraphErrorsTest {
  private final CatalogFixture fixture =
      new CatalogFixture()
          .define(
              """
              CREATE TABLE person (id INT PRIMARY KEY, name VARCHAR, age INT);
              CREATE TABLE city (code VARCHAR PRIMARY KEY, name VARCHAR);
              CREATE TABLE knows (id INT PRIMARY KEY, a INT REFERENCES person, b INT REFERENCES person,
                since DATE);
              CREATE TABLE lives (who INT REFERENCES person, place VARCHAR REFERENCES city, since DATE);
              CREATE PROPERTY GRAPH social
                VERTEX TABLES (
                  person LABEL person PROPERTIES (id, name, age + 1 AS next_age) LABEL thing PROPERTIES (name),
                  city LABEL city PROPERTIES (code, name) LABEL thing PROPERTIES (name))
                EDGE TABLES (
                  knows SOURCE KEY (a) REFERENCES person DESTINATION KEY (b) REFERENCES person,
                  lives KEY (who, place) SOURCE person DESTINATION city)
              """);

  /** {@code ^} stands before the place that the error names. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "42704 | (a IS ^robot) COLUMNS (a.name)",
        "42704 | (a)-[e IS ^hates]->(b) COLUMNS (a.name)",
        "42703 | (a IS person) COLUMNS (^a.code)",
        "42703 | (a IS person) COLUMNS (a.id, ^name)",
        "42804 | (a IS person) WHERE ^a COLUMNS (a.id)",
        "42703 | (a IS person) COLUMNS (VERTEX_ID(^b))",
        "42601 | (a)^-[e IS knows]->*(b) COLUMNS (a.id)",
        "42601 | (a)^-[a IS knows]->(b) COLUMNS (a.id)",
        "42601 | (a IS person) COLUMNS (^a.id + 1)",
        "42803 | (a)-[e IS knows]->{1,2}(b) COLUMNS (^e.since)",
        "42601 | ANY CHEAPEST (a)^-[e IS knows]->*(b) COLUMNS (a.id)",
        "42601 | (a) ^((x)-[IS knows]->(y)-[IS knows]->(z))+ (b) COLUMNS (a.id)",
        "42803 | (a) ((x)-[IS knows]->(y)-[IS knows]->(z)){1,2} (b) COLUMNS (^y.id)",
        "0A000 | (a) ((x)-[IS knows]->(y) WHERE ^x.id < a.id + b.id){1,2} (b) COLUMNS (a.id)",
        "42601 | (a) ((x)^-[IS knows]->{2}(y)){1,2} (b) COLUMNS (a.id)",
        "42803 | (a) ((x)-[IS knows]->(y)){1,2} (m) ((z)-[f]->() WHERE ^f.since > x.id){2} (b)"
            + " COLUMNS (a.id)",
        "42804 | ANY (a) ((x)-[IS knows]->(y) WHERE ^x.id + y.id){1,2} (b) COLUMNS (a.id)",
        "42803 | ANY (a) (q = (x)-[IS knows]->(y))+ (b) COLUMNS (PATH_LENGTH(^q) AS n)",
        "0A000 | (a)-[e IS knows COST ^1]->(b) COLUMNS (a.id)",
        "42883 | p = ANY (a)-[e IS knows]->+(b) COLUMNS (^TOTAL_COST(p))",
        "42703 | (a)-[e IS knows WHERE e.since < ^a.birth]->{1,2}(b) COLUMNS (a.id)",
      })
  void whatIsWrongHasItsSqlStateAndPlace(String state, String marked) {
    String start = "SELECT * FROM GRAPH_TABLE (social MATCH ";
    String pattern = marked.replace("^", "");
    DatabaseException error =
        assertThrows(DatabaseException.class, () -> fixture.command(start + pattern + ")"));
    assertEquals(state, error.state().code(), error.getMessage());
    assertEquals(1, error.line(), error.getMessage());
    assertEquals(start.length() + marked.indexOf('^') + 1, error.column(), error.getMessage());
  }

  @Test
  void anUnknownGraphHasItsPlace() {
    DatabaseException error =
        assertThrows(
            DatabaseException.class,
            () -> fixture.command("SELECT * FROM GRAPH_TABLE (nope MATCH (a) COLUMNS (a.x))"));
    assertEquals("42704", error.state().code());
    assertEquals(28, error.column());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "42704 | PAGERANK(GRAPH => 'nope')",
        "42883 | PAGERANK(DAMPING => 0.5)",
        "42883 | PAGERANK('social')",
        "42883 | PAGERANK(GRAPH => 'friends', SEEDS => ARRAY[1])",
        "22023 | PAGERANK(GRAPH => 'friends', DAMPING => 1.5)",
        "22023 | PAGERANK(GRAPH => 'friends', ITERATIONS => 1.5)",
        "22023 | PAGERANK(GRAPH => 'friends', DAMPING => 'x')",
        "42883 | WCC(GRAPH => 'friends', WEIGHT => 'w')",
        "42703 | PAGERANK(GRAPH => 'friends', WEIGHT => 'w')",
        "22023 | PAGERANK(GRAPH => 'friends', WEIGHT => e.since)",
        "42703 | WCC(GRAPH => 'friends', VERTEX_WHERE => v.nope)",
        "42804 | WCC(GRAPH => 'friends', VERTEX_WHERE => v.id)",
        "42883 | PERSONALIZED_PAGERANK(GRAPH => 'friends')",
        "22023 | NODE_SIMILARITY(GRAPH => 'friends', METRIC => 'DICE')",
        "42883 | BFS(GRAPH => 'friends')",
        "22023 | BFS(GRAPH => 'friends', SOURCE => 'x')",
        "42703 | SSSP(GRAPH => 'friends', SOURCE => 1, WEIGHT => 'nope')",
        "22023 | SSSP(GRAPH => 'friends', SOURCE => 1, WEIGHT => 'since')",
        "42704 | WCC(GRAPH => 'friends', VERTEX => 'robot')",
        "42704 | PAGERANK(GRAPH => 'friends', EDGE => 'hates')",
        "22023 | PAGERANK(GRAPH => 'friends', DIRECTION => 'UP')",
        "22023 | NODE2VEC(GRAPH => 'friends', DIMENSIONS => 0)",
        "22023 | NODE2VEC(GRAPH => 'friends', DIMENSIONS => 70000)",
        "22023 | NODE2VEC(GRAPH => 'friends', DIMENSIONS => ?)",
        "42883 | SPREAD_ACTIVATION(GRAPH => 'friends')",
        "22023 | SPREAD_ACTIVATION(GRAPH => 'friends', SEEDS => 1)",
        "22023 | SPREAD_ACTIVATION(GRAPH => 'friends', SEEDS => ARRAY['x'])",
      })
  void wrongArgumentsOfAlgorithmsAreRefused(String state, String call) {
    fixture.define(
        "CREATE PROPERTY GRAPH friends VERTEX TABLES (person) EDGE TABLES (knows"
            + " SOURCE KEY (a) REFERENCES person DESTINATION KEY (b) REFERENCES person)");
    DatabaseException error =
        assertThrows(
            DatabaseException.class, () -> fixture.command("SELECT * FROM TABLE(" + call + ")"));
    assertEquals(state, error.state().code(), error.getMessage());
  }

  @Test
  void algorithmsOverSeveralVertexTablesNameTheTable() {
    var columns =
        fixture
            .query(
                "SELECT * FROM TABLE(PAGERANK(GRAPH => 'social', EDGE => ARRAY['knows'],"
                    + " DIRECTION => 'ANY'))")
            .columns();
    assertEquals(
        List.of("id", "code", "vertex_table", "score"),
        columns.stream().map(column -> column.name()).toList());
    assertTrue(columns.getFirst().nullable());
  }
}
