package io.phenixdb.storage.table.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.pgm.GraphMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What CHECK DATABASE says about a graph whose adjacency is not what its tables are. */
class GraphComparisonTest {
  private static final Map<Long, List<DataType>> TYPES =
      Map.of(1L, List.of(DataType.BIGINT), 2L, List.of(DataType.BIGINT, DataType.BIGINT));

  private final GraphMaintainer graph =
      new GraphMaintainer(
          new PropertyGraphDefinition(
              9,
              new QualifiedName("main", "social"),
              List.of(new VertexTable("person", 1, List.of(0), List.of())),
              List.of(
                  new EdgeTable("knows", 2, List.of(), List.of(0), 0, List.of(1), 0, List.of())),
              "",
              false,
              null),
          TestCatalog.of(TYPES),
          GraphMemory.HEAP);

  GraphComparisonTest() {
    graph.rowsCommitted(1, new long[] {1, 2, 3}, rows(1, new Long[][] {{10L}, {20L}, {30L}}));
    graph.rowsCommitted(2, new long[] {1, 2}, rows(2, new Long[][] {{10L, 20L}, {20L, 30L}}));
  }

  private static Batch rows(long table, Long[][] values) {
    List<Object[]> rows = new ArrayList<>(List.of(values));
    return FakeRows.batch(TYPES.get(table), rows);
  }

  private String problems(Long[][] persons, Long[][] edges) {
    GraphComparison comparison = new GraphComparison(graph);
    comparison.add(1, new long[] {1, 2, 3}, rows(1, persons));
    comparison.add(2, new long[] {1, 2, 3}, rows(2, edges));
    return comparison.problems().toString();
  }

  @Test
  void theRowsThatWereTakenUpAreNoProblemNorIsAnEdgeWithoutAnEnd() {
    graph.rowsCommitted(2, new long[] {3}, rows(2, new Long[][] {{10L, null}}));
    assertEquals(
        "[]",
        problems(
            new Long[][] {{10L}, {20L}, {30L}},
            new Long[][] {{10L, 20L}, {20L, 30L}, {10L, null}}));
  }

  @Test
  void missingVerticesMissingEdgesAndOtherEndsAreTold() {
    Long[][] persons = {{10L}, {20L}, {30L}};
    assertTrue(
        problems(new Long[][] {{10L}, {40L}, {30L}}, new Long[][] {{10L, 20L}, {20L, 30L}})
            .contains("row 2 of vertex table person is no vertex"));
    assertTrue(
        problems(persons, new Long[][] {{10L, 20L}, {20L, 30L}, {30L, 10L}})
            .contains("edge table knows has 3 edges, by source 2 are known"));
    assertTrue(
        problems(persons, new Long[][] {{10L, 20L}, {20L, 10L}}).contains("with other ends"));
  }
}
