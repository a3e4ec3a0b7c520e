package io.phenixdb.planner.advisor;

import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.session.DdlText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index of any kind that no constraint needs.
 *
 * @param key what it is over. An index can stand in for another whose key is a prefix of its own.
 */
public record ExistingIndex(
    long id, QualifiedName name, long tableId, IndexCandidate.Kind kind, List<Object> key) {

  /**
   * The indexes of a table that can be dropped without changing what may be written. Partial vector
   * and full-text indexes are left out, because a plan does not tell which of them it uses.
   */
  public static List<ExistingIndex> of(TableDefinition table, Catalog catalog) {
    List<ExistingIndex> all = new ArrayList<>();
    for (IndexDefinition index : catalog.indexesOf(table.id())) {
      if (!index.unique()
          && index.constraint() == null
          && (!index.traits().unbuilt() || isInterval(index, table))) {
        all.add(of(index, table));
      }
    }
    for (TextIndexDefinition index : catalog.textIndexesOf(table.id())) {
      if (index.predicate() != null) {
        continue;
      }
      List<Object> key = List.of(index.columns(), index.language());
      all.add(
          new ExistingIndex(index.id(), index.name(), table.id(), IndexCandidate.Kind.TEXT, key));
    }
    for (VectorIndexDefinition index : catalog.vectorIndexesOf(table.id())) {
      if (index.predicate() != null) {
        continue;
      }
      List<Object> key = List.of(index.column(), index.distance());
      all.add(
          new ExistingIndex(index.id(), index.name(), table.id(), IndexCandidate.Kind.VECTOR, key));
    }
    return all;
  }

  private static ExistingIndex of(IndexDefinition index, TableDefinition table) {
    // A partial index stands in for no other.
    List<Object> key =
        index.condition(table) == null ? List.copyOf(index.columns()) : List.of(index.name());
    IndexCandidate.Kind kind =
        index.isInverted(table)
            ? IndexCandidate.Kind.INVERTED
            : isInterval(index, table) ? IndexCandidate.Kind.INTERVAL : IndexCandidate.Kind.ORDERED;
    return new ExistingIndex(index.id(), index.name(), table.id(), kind, key);
  }

  private static boolean isInterval(IndexDefinition index, TableDefinition table) {
    return !index.intervalIndexes(table).isEmpty();
  }

  /** Whether another index of its table serves all of its reads. */
  public boolean isCoveredBy(ExistingIndex other) {
    return other.id != id
        && other.tableId == tableId
        && other.kind == kind
        && (kind == IndexCandidate.Kind.INTERVAL
            ? other.key.equals(key)
            : Collections.indexOfSubList(other.key, key) == 0);
  }

  /** Whether a plan may use it. */
  public boolean isUsedBy(Footprint plan) {
    return plan.uses(tableId, name.name());
  }

  /** The statement that creates it; null unless the catalog has it. */
  public @Nullable String createSql(Catalog catalog) {
    DdlText text = new DdlText(catalog);
    return Stream.of(
            catalog.indexesOf(tableId).stream().filter(each -> each.id() == id).map(text::of),
            catalog.textIndexesOf(tableId).stream().filter(each -> each.id() == id).map(text::of),
            catalog.vectorIndexesOf(tableId).stream().filter(each -> each.id() == id).map(text::of))
        .flatMap(texts -> texts)
        .findAny()
        .orElse(null);
  }

  /** The statement that drops it. */
  public String dropSql() {
    return "DROP INDEX " + ObjectText.name(name);
  }
}
