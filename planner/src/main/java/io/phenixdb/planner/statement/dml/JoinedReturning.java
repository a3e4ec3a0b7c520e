package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/**
 * RETURNING of an UPDATE, DELETE or MERGE that reads the statement's other tables. These values are
 * computed with the rows and appended to their columns.
 */
final class JoinedReturning {
  private final List<Item> items;
  private final TargetTable target;
  private final StatementScope scope;

  /**
   * An item of the clause.
   *
   * @param width how many columns it gives when it is carried; 0 for one over the changed row
   */
  private record Item(SqlNode node, int width, ReturnedVersions versions) {}

  private JoinedReturning(List<Item> items, TargetTable target, StatementScope scope) {
    this.items = items;
    this.target = target;
    this.scope = scope;
  }

  /**
   * The clause, or null where it returns the changed row alone.
   *
   * @param from all tables of the statement
   * @param others those but the changed one, or null
   * @param deletes whether the changed rows are as they were
   */
  static @Nullable JoinedReturning of(
      @Nullable SqlNodeList returning,
      SqlNode from,
      @Nullable SqlNode others,
      TargetTable target,
      boolean deletes,
      StatementScope scope) {
    if (returning == null || others == null || target.view() != null) {
      return null;
    }
    List<SqlNode> nodes = returning.stream().flatMap(item -> spread(item, target, others)).toList();
    List<Item> items = new ArrayList<>();
    boolean any = false;
    for (SqlNode node : nodes) {
      ReturnedVersions versions = ReturnedVersions.in(node, target, names(others).toList());
      boolean asRead = deletes && versions.names().isEmpty();
      Tables tables = new Tables(target, versions);
      node.accept(tables);
      if (tables.other && tables.own && !asRead) {
        throw StatementErrors.unsupported(
            node,
            "an expression of RETURNING over the changed row and another table is not supported",
            "return the columns of both");
      }
      any |= tables.other;
      SqlNode select = Selects.of(node.getParserPosition(), SqlNodeList.of(node), from, null);
      items.add(
          new Item(node, tables.other || asRead ? scope.columns(select).size() : 0, versions));
    }
    return any ? new JoinedReturning(items, target, scope) : null;
  }

  /**
   * The clause of a MERGE, or null unless it reads the source. Its {@code *} is the target's
   * columns, after those of the source .
   */
  static @Nullable JoinedReturning ofMerge(
      @Nullable SqlNodeList returning,
      SqlNode from,
      SqlNode source,
      TargetTable target,
      StatementScope scope) {
    if (returning == null || ReturningClause.hasQuery(returning)) {
      return null;
    }
    List<String> foreign =
        Calls.names(returning).stream()
            .map(name -> name.names.getFirst())
            .filter(
                name -> !name.isEmpty() && !name.equals(target.alias()) && !target.hasColumn(name))
            .toList();
    boolean readsSource =
        !foreign.isEmpty()
            && Stream.concat(
                    names(source),
                    scope.columns(Selects.all(source)).stream().map(ResultColumn::label))
                .anyMatch(foreign::contains);
    boolean showsSource =
        returning.stream().anyMatch(JoinedReturning::isBareStar)
            && names(source).noneMatch(String::isEmpty);
    List<String> starred =
        Stream.concat(showsSource ? names(source) : Stream.empty(), Stream.of(target.alias()))
            .toList();
    List<SqlNode> items =
        returning.stream()
            .flatMap(item ->
                isBareStar(item)
                    ? starred.stream().map(table -> star(table, item))
                    : Stream.of(item))
            .toList();
    return readsSource || showsSource
        ? of(Trees.list(items), from, source, target, false, scope)
        : null;
  }

  private static boolean isBareStar(SqlNode item) {
    return item instanceof SqlIdentifier name && name.isStar() && name.names.size() == 1;
  }

  private static SqlNode star(String table, SqlNode place) {
    SqlParserPos position = place.getParserPosition();
    return SqlIdentifier.star(List.of(table, ""), position, List.of(position, position));
  }

  /** A {@code *} as one of each table, anything else as it is. */
  private static Stream<SqlNode> spread(SqlNode item, TargetTable target, SqlNode others) {
    if (!isBareStar(item)) {
      return Stream.of(item);
    }
    if (names(others).anyMatch(String::isEmpty)) {
      throw StatementErrors.unsupported(
          others, "RETURNING * is not supported here", "name the columns");
    }
    return Stream.concat(Stream.of(target.alias()), names(others)).map(table -> star(table, item));
  }

  /** The names of the items of a FROM clause; empty for an item without one. */
  private static Stream<String> names(SqlNode from) {
    return switch (from) {
      case SqlJoin join -> Stream.concat(names(join.getLeft()), names(join.getRight()));
      case SqlIdentifier table -> Stream.of(CatalogNames.last(table));
      case SqlCall alias when alias.getKind() == SqlKind.AS ->
          Stream.of(alias.<SqlIdentifier>operand(1).getSimple());
      default -> Stream.of("");
    };
  }

  /** Which tables an expression reads. */
  private static final class Tables extends SqlBasicVisitor<@Nullable Void> {
    private final TargetTable target;
    private final ReturnedVersions versions;
    private boolean own;
    private boolean other;

    Tables(TargetTable target, ReturnedVersions versions) {
      this.versions = versions;
      this.target = target;
    }

    @Override
    public @Nullable Void visit(SqlIdentifier name) {
      int parts = name.names.size();
      boolean ofTarget =
          parts > 1
              ? name.names.get(parts - 2).equals(target.alias())
              : target.definition().columnOrdinal(name.getSimple()) >= 0
                  || name.getSimple().equals("tableoid");
      ofTarget |= versions.names().contains(name.names.getFirst());
      own |= ofTarget;
      other |= !ofTarget;
      return null;
    }

    @Override
    public @Nullable Void visit(SqlCall call) {
      if (call.getKind() == SqlKind.AS) {
        return call.operand(0).accept(this);
      }
      return super.visit(call);
    }
  }

  /** What the rows carry behind their columns. */
  List<SqlNode> carried() {
    return items.stream().filter(item -> item.width() > 0).map(Item::node).toList();
  }

  /**
   * What the change returns.
   *
   * @param rows the input of the change
   * @param first the position of the first carried column
   */
  ReturningClause clause(Query rows, int first) {
    List<Expression> expressions = new ArrayList<>();
    List<ResultColumn> columns = new ArrayList<>();
    int next = first;
    // RETURNING does not see what comes before the columns of the row, such as its id.
    int unseen = first - target.columnCount();
    for (Item item : items) {
      if (item.width() == 0) {
        ReturningClause own =
            ReturningClause.direct(
                SqlNodeList.of(item.node()),
                item.versions(),
                rows.plan().columns().size() - unseen,
                target,
                scope);
        expressions.addAll(own.expressions());
        columns.addAll(own.columns());
      }
      for (int i = 0; i < item.width(); i++, next++) {
        expressions.add(
            new Expression.Column(next - unseen, rows.plan().columns().get(next).type()));
        columns.add(rows.columns().get(next));
      }
    }
    return new ReturningClause(expressions, columns, null);
  }
}
