package io.phenixdb.planner.statement.ddl.schema;

import static io.phenixdb.planner.syntax.SelectBuilder.select;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.time.PartitionBound;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.table.PartitionKeys;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * The bound of a new partition. Its values are computed once, when the statement runs, and kept as
 * constants: a moment is the same in every session afterwards. Immutable.
 */
final class PartitionBounds {
  private final PartitionBound bound;
  private final PartitionedRelation parent;
  private final Partitioning partitioning;
  private final long viewId;
  private final Catalog catalog;
  private final List<DataType> types = new ArrayList<>();

  /** As the statement has them: first those of FROM or IN, then those of TO. */
  private final List<SqlNode> written = new ArrayList<>();

  /** A bound for a table; 42P16 for one that is not of its kind. */
  PartitionBounds(PartitionBound bound, PartitionedRelation parent, DdlScope scope) {
    this.bound = bound;
    this.parent = parent;
    this.partitioning = Objects.requireNonNull(parent.partitioning());
    this.catalog = scope.catalog();
    this.viewId = scope.newId();
    DdlScope.requireNoParameters(bound, "the bound of a partition");
    requireFit();
    SqlNodeList values = bound.values;
    SqlNodeList to = bound.to;
    List<DataType> key = PartitionKeys.types(partitioning, parent.table(), scope);
    for (int i = 0; i < size(values) + size(to); i++) {
      SqlNode value =
          i < size(values)
              ? Objects.requireNonNull(values).get(i)
              : Objects.requireNonNull(to).get(i - size(values));
      types.add(key.get(i % key.size()));
      written.add(value);
    }
  }

  private void requireFit() {
    int columns = partitioning.columnIds().size();
    PartitionBound.Remainder remainder = bound.remainder;
    boolean fits =
        remainder != null
            ? partitioning.byHash() && remainder.value() < remainder.modulus()
            : bound.values == null
                ? !partitioning.byHash()
                : bound.to == null
                    ? partitioning.byList()
                    : partitioning.byRange()
                        && size(bound.to) == columns
                        && size(bound.values) == columns;
    if (!fits) {
      throw StatementErrors.at(
          bound,
          SqlState.INVALID_TABLE_DEFINITION,
          "this is no bound for a partition of " + parent.name(),
          partitioning.byList()
              ? "write FOR VALUES IN (...)"
              : partitioning.byHash()
                  ? "write FOR VALUES WITH (MODULUS m, REMAINDER r) with r below m"
                  : "write FOR VALUES FROM (...) TO (...) with a value for each column of its key");
    }
    if (remainder != null
        && partitioning.boundsNear(partition(List.of())).stream()
            .mapToInt(other -> Integer.parseInt(other.values().getFirst()))
            .anyMatch(
                other -> other % remainder.modulus() != 0 && remainder.modulus() % other != 0)) {
      throw StatementErrors.at(
          bound,
          SqlState.INVALID_OBJECT_DEFINITION,
          "each modulus must be a factor of the larger ones");
    }
  }

  private static int size(@Nullable SqlNodeList list) {
    return list == null ? 0 : list.size();
  }

  private boolean isWord(String text) {
    return bound.to == null
        ? text.equals(PartitionConditions.NULL)
        : text.equals(PartitionConditions.MIN) || text.equals(PartitionConditions.MAX);
  }

  private static String word(SqlNode value) {
    return CanonicalText.of(value).toUpperCase(Locale.ROOT);
  }

  /** A bound, to be compared with other bounds under the collations of the key. */
  private Partition collated(List<String> constants) {
    List<String> values = new ArrayList<>(constants);
    for (int i = 0; i < values.size(); i++) {
      if (!isWord(values.get(i)) && Collation.of(types.get(i)) instanceof Collation collation) {
        values.set(i, values.get(i) + " COLLATE " + ObjectText.name(collation.name()));
      }
    }
    return partition(values);
  }

  private Partition partition(List<String> all) {
    if (bound.remainder instanceof PartitionBound.Remainder remainder) {
      return new Partition(
          viewId,
          List.of(Integer.toString(remainder.modulus()), Integer.toString(remainder.value())),
          List.of());
    }
    int first = size(bound.values);
    return new Partition(viewId, all.subList(0, first), all.subList(first, all.size()));
  }

  /**
   * A command that computes the values in the session, verifies the bound, and takes some steps.
   *
   * @param strays gives queries for the rows that are in the way
   * @param complaint what to say of such rows
   */
  Command then(
      String tag,
      Function<Partition, List<SelectBuilder>> strays,
      String complaint,
      Function<Partition, List<Command>> steps) {
    List<SqlNode> texts = new ArrayList<>();
    for (SqlNode value : written) {
      DataType type = types.get(texts.size()).withCollation(null);
      texts.add(
          Trees.cast(
              isWord(word(value)) ? Trees.text(null) : Trees.cast(value, type), DataType.VARCHAR));
    }
    return new Command.InSteps(
        tag,
        texts.isEmpty() ? null : StatementTree.of(select(texts).build()),
        row -> {
          List<String> constants = constants(row);
          Partition partition = partition(constants);
          Substatement query =
              new StatementTree(_ -> fault(collated(constants), strays.apply(partition)));
          return List.of(
              new Command.InSteps(
                  tag,
                  query,
                  found -> {
                    refuse(found.getFirst(), complaint);
                    return steps.apply(partition);
                  }));
        });
  }

  /** A query for a word that says what is wrong, or NULL. */
  private SqlNode fault(Partition partition, List<SelectBuilder> strays) {
    PartitionConditions level = new PartitionConditions(parent.table(), partitioning);
    List<SqlNode> found =
        strays.stream()
            .<SqlNode>map(rows -> Trees.apply(SqlStdOperatorTable.EXISTS, rows.build()))
            .toList();
    SqlNode word = Trees.when(Trees.or(found), Trees.text("stray"), null);
    word =
        Trees.when(level.bound(level.overlaps(partition), catalog), Trees.text("overlaps"), word);
    word = Trees.when(level.bound(level.isEmpty(partition), catalog), Trees.text("empty"), word);
    return select(word).build();
  }

  private void refuse(@Nullable String wrong, String stray) {
    if (wrong != null) {
      throw StatementErrors.at(
          bound,
          wrong.equals("stray") ? SqlState.CHECK_VIOLATION : SqlState.INVALID_OBJECT_DEFINITION,
          switch (wrong) {
            case "empty" -> "the range is empty: FROM must come before TO";
            case "overlaps" -> "the bound overlaps that of another partition of " + parent.name();
            default -> stray;
          });
    }
  }

  /** The values as the catalog stores them. */
  private List<String> constants(List<@Nullable String> row) {
    List<String> constants = new ArrayList<>();
    for (int i = 0; i < written.size(); i++) {
      String value = row.get(i);
      if (value == null && !isWord(word(written.get(i)))) {
        throw StatementErrors.at(
            bound, SqlState.INVALID_OBJECT_DEFINITION, "a value of the bound is NULL");
      }
      constants.add(
          value == null
              ? word(written.get(i))
              : "CAST(" + ObjectText.literal(value) + " AS " + types.get(i) + ")");
    }
    return constants;
  }
}
