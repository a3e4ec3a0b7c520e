package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A property graph (ISO/IEC 9075-16): a view over vertex and edge tables.
 *
 * <p>The engine maintains an adjacency index for a graph over base tables whose edges refer to
 * enforced keys. Any other graph is <em>unindexed</em>, and a statement that searches it makes a
 * copy of its elements. Only there can an element table be a view.
 *
 * @param sql canonical text of its CREATE statement
 * @param copies the element tables, if this describes a statement's copy of a graph; else null
 */
public record PropertyGraphDefinition(
    long id,
    QualifiedName name,
    List<VertexTable> vertexTables,
    List<EdgeTable> edgeTables,
    String sql,
    @NotSent boolean unindexed,
    @NotSent @Nullable List<TableDefinition> copies)
    implements SchemaMember {
  public PropertyGraphDefinition {
    vertexTables = List.copyOf(vertexTables);
    edgeTables = List.copyOf(edgeTables);
    copies = unlessEmpty(copies);
  }

  /** A list that is absent from a stored definition is read as an empty one. */
  private static <T> @Nullable List<T> unlessEmpty(@Nullable List<T> list) {
    return list == null || list.isEmpty() ? null : List.copyOf(list);
  }

  /** The same graph as another catalog object. */
  public PropertyGraphDefinition withId(long otherId) {
    return new PropertyGraphDefinition(
        otherId, name, vertexTables, edgeTables, sql, unindexed, copies);
  }

  /** The same graph with another name and text. */
  public PropertyGraphDefinition with(QualifiedName otherName, String otherSql) {
    return new PropertyGraphDefinition(
        id, otherName, vertexTables, edgeTables, otherSql, unindexed, copies);
  }

  /** The same graph with other element tables. */
  public PropertyGraphDefinition with(List<VertexTable> vertices, List<EdgeTable> edges) {
    return new PropertyGraphDefinition(id, name, vertices, edges, sql, unindexed, copies);
  }

  /** A vertex table or an edge table. */
  public sealed interface ElementTable permits VertexTable, EdgeTable {
    /** Its name within the graph, unique among all element tables. */
    String alias();

    /** The id of its table or view. */
    long tableId();

    /** The ordinals of its key. */
    List<Integer> keyColumns();

    /** Its labels with their properties. */
    List<Label> labels();
  }

  /**
   * A vertex table of the graph.
   *
   * @param alias its name within the graph, unique among all element tables
   * @param keyColumns ordinals in the table; in an indexed graph, one of its enforced keys
   */
  public record VertexTable(
      String alias, long tableId, List<Integer> keyColumns, List<Label> labels)
      implements ElementTable {
    public VertexTable {
      keyColumns = List.copyOf(keyColumns);
      labels = List.copyOf(labels);
    }
  }

  /**
   * An edge table of the graph.
   *
   * @param alias its name within the graph, unique among all element tables
   * @param keyColumns ordinals of its key in the table; may be empty when the table has no key
   * @param sourceColumns ordinals that refer to the key columns of the source vertex table, in
   *     their order
   * @param sourceVertexTable position of the source vertex table among the graph's vertex tables
   * @param destinationColumns ordinals that refer to the key columns of the destination vertex
   *     table
   * @param destinationVertexTable position of the destination vertex table
   * @param learnedTableId id of the {@link LearnedTable} that keeps how likely the edges are to
   *     lead on; 0 where that is not learned
   * @param sourceTargets the columns of the source vertex table that the edges refer to; null for
   *     its key
   * @param destinationTargets the same for the destination vertex table
   * @param shortcuts whether the learner inserts edges between rows that are used together
   */
  public record EdgeTable(
      String alias,
      long tableId,
      List<Integer> keyColumns,
      List<Integer> sourceColumns,
      int sourceVertexTable,
      List<Integer> destinationColumns,
      int destinationVertexTable,
      List<Label> labels,
      long learnedTableId,
      @NotSent @Nullable List<Integer> sourceTargets,
      @NotSent @Nullable List<Integer> destinationTargets,
      @NotSent boolean shortcuts)
      implements ElementTable {
    public EdgeTable {
      keyColumns = List.copyOf(keyColumns);
      sourceColumns = List.copyOf(sourceColumns);
      destinationColumns = List.copyOf(destinationColumns);
      sourceTargets = unlessEmpty(sourceTargets);
      destinationTargets = unlessEmpty(destinationTargets);
      labels = List.copyOf(labels);
    }

    /** The same if nothing is learned. */
    public EdgeTable(
        String alias,
        long tableId,
        List<Integer> keyColumns,
        List<Integer> sourceColumns,
        int sourceVertexTable,
        List<Integer> destinationColumns,
        int destinationVertexTable,
        List<Label> labels) {
      this(
          alias,
          tableId,
          keyColumns,
          sourceColumns,
          sourceVertexTable,
          destinationColumns,
          destinationVertexTable,
          labels,
          0,
          null,
          null,
          false);
    }

    /** Whether the probabilities of its edges are learned from use. */
    public boolean isLearned() {
      return learnedTableId != 0;
    }
  }

  /** A label of an element table and the properties that it exposes. */
  public record Label(String name, List<Property> properties) {
    public Label {
      properties = List.copyOf(properties);
    }
  }

  /**
   * A property: a column, or an expression over the element table's columns.
   *
   * @param column ordinal of the column, or -1 for an expression
   * @param expressionSql canonical text of the expression, or null for a column
   */
  public record Property(String name, int column, @Nullable String expressionSql) {}

  /**
   * Whether the graph is indexed and both ends of an edge table are {@linkplain EdgeEnd#isExact
   * exact}.
   */
  public boolean hasExactEnds(int edgeTable, Catalog catalog) {
    return new EdgeEnd(this, edgeTable, true).isExact(catalog)
        && new EdgeEnd(this, edgeTable, false).isExact(catalog);
  }

  /** The vertex tables, followed by the edge tables. */
  public List<ElementTable> elementTables() {
    return Stream.<ElementTable>concat(vertexTables.stream(), edgeTables.stream()).toList();
  }

  /** The ids of the tables and views of its {@link #elementTables}, each once. */
  public List<Long> tableIds() {
    return elementTables().stream().map(ElementTable::tableId).distinct().toList();
  }

  /** Both ends of each edge table. */
  public List<EdgeEnd> ends() {
    return IntStream.range(0, edgeTables.size())
        .boxed()
        .flatMap(i -> Stream.of(new EdgeEnd(this, i, true), new EdgeEnd(this, i, false)))
        .toList();
  }

  /** Whether one of its edge tables learns from use. */
  public boolean learns() {
    return edgeTables.stream().anyMatch(EdgeTable::isLearned);
  }

  /** Whether learned edges begin or end in the vertex table at a position. */
  public boolean learnsFrom(int vertexTable) {
    return edgeTables.stream()
        .anyMatch(edges ->
            edges.isLearned()
                && (edges.sourceVertexTable() == vertexTable
                    || edges.destinationVertexTable() == vertexTable));
  }
}
