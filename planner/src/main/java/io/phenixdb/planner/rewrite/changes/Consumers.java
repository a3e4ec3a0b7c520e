package io.phenixdb.planner.rewrite.changes;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.equal;
import static io.phenixdb.planner.syntax.Trees.isNotNull;
import static io.phenixdb.planner.syntax.Trees.list;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.star;
import static io.phenixdb.planner.syntax.Trees.text;
import static io.phenixdb.planner.syntax.Trees.times;
import static io.phenixdb.planner.syntax.Trees.type;

import io.phenixdb.parser.ddl.ColumnDefinition;
import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.parser.dml.Assignment;
import io.phenixdb.parser.dml.ConflictClause;
import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.time.AdvanceConsumer;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The positions of the programs that follow one table. They are rows of an ordinary table in its
 * schema, so that they are committed, backed up and granted as rows are. Immutable.
 */
public final class Consumers {
  /** The name of the table of the positions. */
  public static final String TABLE = "change_consumer";

  private static final List<String> KEY = List.of("consumer", "table_id");
  private static final SqlParserPos ZERO = SqlParserPos.ZERO;

  private final TableDefinition followed;
  private final QualifiedName positions;
  private final boolean kept;

  private Consumers(TableDefinition followed, PlanningContext context) {
    this.followed = followed;
    this.positions = new QualifiedName(followed.name().schema(), TABLE);
    this.kept = context.catalog().table(positions) != null;
  }

  /** The consumers of a table, for a user who may read it. */
  public static Consumers of(SqlIdentifier table, PlanningContext context) {
    TableDefinition followed = new CatalogNames(context).table(table);
    new AccessCheck(context).require(Privilege.SELECT, followed);
    return new Consumers(followed, context);
  }

  /** Whether the table of the positions exists. */
  public boolean areKept() {
    return kept;
  }

  /** The statement that creates the table of the positions. */
  public CreateTable create() {
    SqlNode key =
        TableConstraint.key(ZERO, TableConstraint.Kind.PRIMARY_KEY, null, list(names(KEY)));
    SqlNodeList elements =
        SqlNodeList.of(
            column("consumer", DataType.VARCHAR),
            column("table_id", DataType.BIGINT),
            column("table_name", DataType.VARCHAR),
            column("commit_id", DataType.BIGINT),
            column("advanced_at", DataType.TIMESTAMP_TZ),
            key);
    return CreateTable.of(ZERO, name(positions), elements);
  }

  private static SqlNode column(String name, DataType type) {
    return new ColumnDefinition(
        ZERO, name(name), type(type), ColumnDefinition.Properties.NONE.withNotNull());
  }

  /** A query for a statement's consumer and commit, unless that is NULL. */
  public SqlNode given(AdvanceConsumer advance) {
    SqlNode given =
        select(as(cast(advance.consumer, DataType.VARCHAR), "consumer"))
            .item(cast(advance.commit, DataType.BIGINT), "commit_id")
            .build();
    return select(star()).from(given, "given").where(isNotNull(name("commit_id"))).build();
  }

  /** The statement that stores a position. */
  public SqlNode advance(AdvanceConsumer advance) {
    SqlNode row =
        select(
                name("consumer"),
                number(followed.id()),
                text(followed.name().name()),
                name("commit_id"),
                call("now"))
            .from(given(advance), "p")
            .build();
    List<Assignment> updates =
        Stream.of("table_name", "commit_id", "advanced_at")
            .map(column -> new Assignment(ZERO, name(column), name("excluded", column)))
            .toList();
    ConflictClause upsert =
        new ConflictClause(ZERO, list(names(KEY)), null, null, list(updates), null);
    return new InsertStatement(
        ZERO,
        name(positions),
        null,
        row,
        new InsertStatement.Clauses(null, false, InsertStatement.Overriding.NONE, upsert, null));
  }

  /** An expression for the last commit that a consumer is done with; 0 for a new one. */
  SqlNode position(SqlNode consumer) {
    SqlNode given = cast(consumer, DataType.VARCHAR);
    if (!kept) {
      // The name may be a parameter, which has to stand somewhere.
      return times(number(0), call("char_length", given));
    }
    SqlNode stored =
        select(name("commit_id"))
            .from(name(positions))
            .where(equal(name("table_id"), number(followed.id())))
            .where(equal(name("consumer"), given))
            .build();
    return call("coalesce", stored, number(0));
  }
}
