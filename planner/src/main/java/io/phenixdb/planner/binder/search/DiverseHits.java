package io.phenixdb.planner.binder.search;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.aliased;
import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.columns;
import static io.phenixdb.planner.syntax.Trees.isNotNull;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.numbered;
import static io.phenixdb.planner.syntax.Trees.over;
import static io.phenixdb.planner.syntax.Trees.pairwise;

import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.binder.macro.NamedArguments;
import io.phenixdb.planner.binder.macro.TableNames;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/**
 * {@code TABLE(MMR('t', (SELECT key, score ...), ...))}: the hits of a search that maximal marginal
 * relevance selects, as a query. Each comes with its key, its score and its place in the selection.
 * Confined to one call.
 */
public final class DiverseHits {
  private static final String NAME = "MMR";
  private static final String CANDIDATES = "$candidates";
  private static final int DEFAULT_COUNT = 10;
  private static final BigDecimal DEFAULT_LAMBDA = new BigDecimal("0.5");

  private final NamedArguments arguments;
  private final TableDefinition table;
  private final ColumnDefinition vector;
  private final SqlNode hits;
  private final List<String> keyNames;

  /** {@code k0}, {@code k1} and so on: the key in the inner queries. */
  private final List<String> innerKeys;

  /** Reads a call. */
  public DiverseHits(SqlCall call, TableNames tables) {
    String usage =
        "write MMR('table', (SELECT id, score FROM ...), K => 10, LAMBDA => 0.5, VECTOR_COLUMN => 'column')";
    this.arguments = new NamedArguments(call, Set.of("K", "LAMBDA", "VECTOR_COLUMN"), usage);
    if (arguments.placed().size() != 2 || !arguments.placed().get(1).isA(SqlKind.QUERY)) {
      throw arguments.wrong(call, "takes a table and a query for the hits");
    }
    SqlNode name = arguments.placed().getFirst();
    this.table = tables.keyedTable(arguments.text(name, "the table"), name, NAME);
    this.vector = SimilarRows.vector(call, table, arguments.text("VECTOR_COLUMN"), usage);
    this.hits = arguments.placed().get(1);
    this.keyNames =
        Objects.requireNonNull(table.primaryKey()).columns().stream()
            .map(column -> table.columns().get(column).name())
            .toList();
    this.innerKeys = numbered("k", keyNames.size());
    if (tables.columns(CopyingShuttle.copy(hits)).size() != keyNames.size() + 1) {
      throw arguments.invalid(
          hits, "takes hits with the primary key of " + table.name() + " and a score");
    }
  }

  /** The query that the call stands for. */
  public SqlNode query() {
    SqlNode count = Objects.requireNonNullElse(arguments.get("K"), number(DEFAULT_COUNT));
    SqlNode lambda = Objects.requireNonNullElse(arguments.get("LAMBDA"), number(DEFAULT_LAMBDA));
    SqlNode selection =
        select(
                call(
                    "$MMR",
                    StoredSql.expression("array_agg(c.score ORDER BY c.n)"),
                    StoredSql.expression("array_agg(c.v ORDER BY c.n)"),
                    cast(count, DataType.BIGINT),
                    cast(lambda, DataType.DOUBLE)))
            .from(name(CANDIDATES), "c")
            .build();
    SqlNode selected =
        select(aliased(columns("c", innerKeys), keyNames))
            .item(name("c", "score"), "score")
            .item(place(), "place")
            .from(name(CANDIDATES), "c")
            .from(as(selection, "s", List.of("numbers")))
            .where(isNotNull(place()))
            .build();
    return Trees.with(CANDIDATES, List.of(), candidates(), selected);
  }

  private static SqlNode place() {
    return call("array_position", name("s", "numbers"), name("c", "n"));
  }

  /** Each hit once, with its best score and its vector, numbered in the order of the keys. */
  private SqlNode candidates() {
    List<String> given = Stream.concat(innerKeys.stream(), Stream.of("s")).toList();
    SqlNode distinct =
        select(names(innerKeys))
            .item(call("max", cast(name("s"), DataType.DOUBLE)), "score")
            .from(as(hits, "given", given))
            .groupBy(names(innerKeys))
            .build();
    return select(aliased(columns("t", keyNames), innerKeys))
        .item(name("h", "score"), "score")
        .item(name("t", vector.name()), "v")
        .item(over(call("row_number"), List.of(), columns("t", keyNames)), "n")
        .from(distinct, "h")
        .join(
            as(name(table.name()), "t"),
            pairwise(Trees::equal, columns("t", keyNames), columns("h", innerKeys)))
        .where(and(isNotNull(name("h", "score")), isNotNull(name("t", vector.name()))))
        .build();
  }
}
