package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.type.DataType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A reference from a definition to another object, by which an {@link ObjectIndex} finds the
 * definition.
 *
 * @param target the id of the other object; 0 for a kind that marks a property
 */
record Link(Kind kind, long target) {
  enum Kind {
    /** To the table or view of an index, trigger or sequence, or to an element table of a graph. */
    TABLE,
    /** To the table of an index that stands for a constraint. */
    CONSTRAINED_TABLE,
    FOREIGN_KEY,
    PARENT,
    TYPE,
    FUNCTION,
    SEQUENCE,
    /** To the type of a typed table. */
    ROW_TYPE,
    SERVER,
    HISTORY_TABLE,
    STALE_TABLE,
    /** To a learned edge table, and to its vertex tables. */
    LEARNED_FROM,
    /** To the hash code of the qualified name of a key. */
    KEY_NAME,
    /** To a table that a continuous aggregate reads. */
    SOURCE,
    IS_CONTINUOUS,
    HAS_DEFERRED_KEY,
    HAS_COLLATION,
    HAS_LINGUISTIC_COLUMN,
    HAS_GENERATED_COLUMN
  }

  static Set<Link> toTable(long tableId) {
    return tableId == 0 ? Set.of() : Set.of(new Link(Kind.TABLE, tableId));
  }

  static Set<Link> of(TableDefinition table) {
    Set<Link> links = new HashSet<>();
    for (ForeignKeyDefinition key : table.foreignKeys()) {
      add(links, Kind.FOREIGN_KEY, key.referencedTableId());
      mark(links, Kind.HAS_DEFERRED_KEY, key.deferred());
    }
    for (ColumnDefinition column : table.columns()) {
      addTypes(links, column.type(), column.domainId());
      add(links, Kind.SEQUENCE, column.sequenceId());
      mark(links, Kind.HAS_GENERATED_COLUMN, column.generationSql() != null);
    }
    for (KeyDefinition key : table.keys()) {
      links.add(
          new Link(Kind.KEY_NAME, new QualifiedName(table.name().schema(), key.name()).hashCode()));
    }
    mark(links, Kind.HAS_LINGUISTIC_COLUMN, table.hasLinguisticColumns());
    Lineage.of(table).parentIds().forEach(id -> add(links, Kind.PARENT, id));
    add(links, Kind.ROW_TYPE, Lineage.of(table).typeId());
    if (table.foreign() != null) {
      add(links, Kind.SERVER, table.foreign().serverId());
    }
    if (HistoryTable.of(table) instanceof TableDefinition history) {
      add(links, Kind.HISTORY_TABLE, history.id());
    }
    if (table.continuous() instanceof ContinuousAggregate continuous) {
      mark(links, Kind.IS_CONTINUOUS, true);
      add(links, Kind.STALE_TABLE, continuous.staleTableId());
      continuous.sources().forEach(source -> add(links, Kind.SOURCE, source.tableId()));
    }
    return links;
  }

  static Set<Link> of(TypeDefinition type) {
    Set<Link> links = new HashSet<>();
    addTypes(links, type.type(), type.baseId());
    links.remove(new Link(Kind.TYPE, type.id()));
    return links;
  }

  static Set<Link> of(FunctionDefinition function) {
    Set<Link> links = new HashSet<>();
    if (function.traits().aggregate() instanceof AggregateDefinition aggregate) {
      aggregate.steps().forEach(step -> add(links, Kind.FUNCTION, step.functionId()));
    }
    return links;
  }

  static Set<Link> of(IndexDefinition index) {
    return index.constraint() == null
        ? toTable(index.tableId())
        : Set.of(
            new Link(Kind.TABLE, index.tableId()),
            new Link(Kind.CONSTRAINED_TABLE, index.tableId()));
  }

  static Set<Link> of(TriggerDefinition trigger) {
    return Set.of(
        new Link(Kind.TABLE, trigger.tableId()), new Link(Kind.FUNCTION, trigger.functionId()));
  }

  static Set<Link> of(PropertyGraphDefinition graph) {
    Set<Link> links = new HashSet<>();
    graph.vertexTables().forEach(vertices -> add(links, Kind.TABLE, vertices.tableId()));
    for (PropertyGraphDefinition.EdgeTable edges : graph.edgeTables()) {
      add(links, Kind.TABLE, edges.tableId());
      if (edges.isLearned()) {
        add(links, Kind.LEARNED_FROM, edges.tableId());
        for (int end : List.of(edges.sourceVertexTable(), edges.destinationVertexTable())) {
          add(links, Kind.LEARNED_FROM, graph.vertexTables().get(end).tableId());
        }
      }
    }
    return links;
  }

  private static void addTypes(Set<Link> links, DataType type, long domainId) {
    add(links, Kind.TYPE, domainId);
    type.fieldDomains().forEach(id -> add(links, Kind.TYPE, id));
    for (DataType part : type.parts().toList()) {
      add(links, Kind.TYPE, part.definedId());
      mark(links, Kind.HAS_COLLATION, part.anyCollation() != null);
    }
  }

  private static void add(Set<Link> links, Kind kind, long target) {
    if (target != 0) {
      links.add(new Link(kind, target));
    }
  }

  private static void mark(Set<Link> links, Kind kind, boolean holds) {
    if (holds) {
      links.add(new Link(kind, 0));
    }
  }
}
