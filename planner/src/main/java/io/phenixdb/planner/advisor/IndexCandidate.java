package io.phenixdb.planner.advisor;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.optimizer.adapter.segment.IndexMethod;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;

/**
 * An index that a plan might profit from.
 *
 * @param columns ordinals of the columns that it reads
 * @param definition what follows the table's name in the statement that creates it
 * @param mayFail whether its expressions have no value for some rows, which could not be written
 */
public record IndexCandidate(
    TableDefinition table, Kind kind, List<Integer> columns, String definition, boolean mayFail) {

  /** The kinds of index. */
  public enum Kind {
    ORDERED(500),
    INVERTED(5_000),
    INTERVAL(500),
    TEXT(5_000),
    /** For searches that state a target accuracy. Other searches stay exact. */
    VECTOR(20_000),
    /** Makes searches approximate that are exact without it. */
    APPROXIMATE_VECTOR(20_000);

    private final double upkeepNanos;

    Kind(double upkeepNanos) {
      this.upkeepNanos = upkeepNanos;
    }

    static Kind of(IndexMethod method) {
      return switch (method) {
        case ORDERED -> ORDERED;
        case INVERTED -> INVERTED;
        case INTERVAL -> INTERVAL;
      };
    }

    /** The estimated time that such an index takes for each written row. */
    public double upkeepNanos() {
      return upkeepNanos;
    }
  }

  /** Whether it changes no answer and makes no write fail. */
  public boolean isSafe() {
    return !mayFail && kind != Kind.APPROXIMATE_VECTOR;
  }

  /** A name that no index of the table's schema has. */
  public String freeName(Catalog catalog, String suffix) {
    List<String> words = columns.stream().map(each -> table.columns().get(each).name()).toList();
    return Naming.free(
        Naming.joined(table.name().name(), words, suffix),
        name ->
            catalog.tables().values().stream()
                .filter(other -> other.name().schema().equals(table.name().schema()))
                .anyMatch(other -> catalog.hasIndex(other, name)));
  }

  /** The statement that creates it. */
  public String sql(String name) {
    boolean vector = kind == Kind.VECTOR || kind == Kind.APPROXIMATE_VECTOR;
    return "CREATE %sINDEX %s ON %s %s"
        .formatted(
            vector ? "VECTOR " : "",
            Identifiers.text(name),
            ObjectText.name(table.name()),
            definition);
  }
}
