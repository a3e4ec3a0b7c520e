package io.phenixdb.planner.statement.dml;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.aliased;
import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.defaultValue;
import static io.phenixdb.planner.syntax.Trees.equal;
import static io.phenixdb.planner.syntax.Trees.greater;
import static io.phenixdb.planner.syntax.Trees.integers;
import static io.phenixdb.planner.syntax.Trees.less;
import static io.phenixdb.planner.syntax.Trees.list;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.numbered;
import static io.phenixdb.planner.syntax.Trees.or;
import static io.phenixdb.planner.syntax.Trees.truth;
import static io.phenixdb.planner.syntax.Trees.when;

import io.phenixdb.parser.dml.Assignment;
import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.dml.MergeAction;
import io.phenixdb.parser.dml.MergeStatement;
import io.phenixdb.parser.dml.UpdateStatement;
import io.phenixdb.parser.time.PortionClause;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.lookup.Periods;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites UPDATE and DELETE with FOR PORTION OF as a MERGE. A row that overlaps the portion is
 * split into up to three: the part within it changes, and the parts before and after it are
 * inserted. A key without the period cannot be copied. If the table generates its values, a further
 * part gets new ones.
 *
 * <pre>{@code
 * UPDATE t FOR PORTION OF p FROM f TO u SET v = 1 WHERE id = 7
 *
 * MERGE INTO t USING (SELECT row id, piece, ... FROM t CROSS JOIN (VALUES (0), (1), (2)) AS k (piece)
 *                     WHERE id = 7 AND start < u AND end > f AND piece has a part) AS s
 *   ON piece = 0 AND s.row id = t.row id
 *   WHEN MATCHED THEN UPDATE SET v = 1, start = GREATEST(start, f), end = LEAST(end, u)
 *   WHEN NOT MATCHED THEN INSERT the old values for [start, f) or [u, end)
 * }</pre>
 */
final class PortionChanges {
  private static final SqlParserPos ZERO = SqlParserPos.ZERO;

  /** The pieces of a row: within the portion, before it and behind it. */
  private static final int WITHIN = 0;

  private static final int BEFORE = 1;
  private static final int BEHIND = 2;

  /** The functions that give each row another key. */
  private static final Pattern GENERATOR =
      Pattern.compile(
          "(?i)\\b(nextval|gen_random_uuid|uuidv\\d|uuid_generate_v\\w+)\\(|\\bNEXT VALUE FOR ");

  private final TableDefinition table;
  private final String alias;
  private final ColumnDefinition start;
  private final ColumnDefinition end;
  private final SqlNode from;
  private final SqlNode to;
  private final @Nullable SqlNode condition;

  private PortionChanges(
      SqlNode target,
      @Nullable SqlIdentifier alias,
      PortionClause portion,
      @Nullable SqlNode others,
      @Nullable SqlNode condition,
      StatementScope scope) {
    SqlIdentifier name = (SqlIdentifier) target;
    this.table = new CatalogNames(scope.context()).filledByUsers(name);
    this.alias = alias == null ? CatalogNames.last(name) : alias.getSimple();
    if (others != null) {
      throw StatementErrors.unsupported(
          others,
          "a statement FOR PORTION OF a period reads no other tables in this place",
          "read them in subqueries");
    }
    ValidTime time = Periods.find(portion.period, table.name().name(), table.validTime());
    this.start = table.columns().get(table.ordinalOf(time.startColumnId()));
    this.end = table.columns().get(table.ordinalOf(time.endColumnId()));
    this.from = cast(portion.from, start.type());
    this.to = cast(portion.to, start.type());
    this.condition = condition;
  }

  static MergeStatement update(UpdateStatement update, StatementScope scope) {
    PortionChanges changes =
        new PortionChanges(
            update.getTargetTable(),
            update.getAlias(),
            Objects.requireNonNull(update.portion()),
            update.from(),
            update.getCondition(),
            scope);
    List<SqlNode> assignments = new ArrayList<>();
    for (int i = 0; i < update.getTargetColumnList().size(); i++) {
      SqlIdentifier column = (SqlIdentifier) update.getTargetColumnList().get(i);
      String name = CatalogNames.last(column);
      if (name.equals(changes.start.name()) || name.equals(changes.end.name())) {
        throw StatementErrors.at(
            column,
            SqlState.INVALID_ARGUMENT,
            "column " + name + " follows from FOR PORTION OF: leave it out of SET");
      }
      assignments.add(
          new Assignment(
              column.getParserPosition(), column, update.getSourceExpressionList().get(i)));
    }
    assignments.add(changes.narrowed(changes.start, "greatest", changes.from));
    assignments.add(changes.narrowed(changes.end, "least", changes.to));
    return changes.merge(MergeAction.Kind.UPDATE, assignments, update.returning());
  }

  static MergeStatement delete(DeleteStatement delete, StatementScope scope) {
    return new PortionChanges(
            delete.getTargetTable(),
            delete.getAlias(),
            Objects.requireNonNull(delete.portion()),
            delete.using(),
            delete.getCondition(),
            scope)
        .merge(MergeAction.Kind.DELETE, List.of(), delete.returning());
  }

  private SqlNode narrowed(ColumnDefinition column, String function, SqlNode moment) {
    return new Assignment(ZERO, name(column.name()), call(function, own(column), moment));
  }

  private SqlNode own(ColumnDefinition column) {
    return name(alias, column.name());
  }

  private static SqlNode isPiece(String source, int piece) {
    return equal(name(source, "$piece"), number(piece));
  }

  private MergeStatement merge(
      MergeAction.Kind change, List<SqlNode> assignments, @Nullable SqlNodeList returning) {
    List<ColumnDefinition> stored =
        table.columns().stream().filter(each -> !each.isHidden() && !each.isGenerated()).toList();
    SqlNode matched =
        new MergeAction(
            ZERO,
            MergeAction.Match.MATCHED,
            null,
            change,
            list(assignments),
            null,
            SqlNodeList.EMPTY);
    List<SqlNode> actions = new ArrayList<>(List.of(matched));
    List<ColumnDefinition> renewed = generatedKeyColumns();
    if (!renewed.isEmpty()) {
      boolean keepsKey =
          change == MergeAction.Kind.UPDATE
              && assignments.stream().noneMatch(each -> assignsAny((Assignment) each, renewed));
      SqlNode isSecond =
          and(
              isPiece("$s", BEHIND),
              less(name("$s", numbered("$c", stored.size()).get(stored.indexOf(start))), from));
      actions.add(remainder(stored, renewed, keepsKey ? truth(true) : isSecond));
    }
    actions.add(remainder(stored, List.of(), null));
    return new MergeStatement(
        ZERO,
        new MergeStatement.Clauses(
            name(table.name()),
            name(alias),
            as(pieces(stored), "$s"),
            and(
                isPiece("$s", WITHIN),
                equal(name("$s", "$row"), name(alias, HiddenColumns.ROW_ID))),
            list(actions),
            returning == null ? null : list(returning.stream().map(this::ofTarget).toList())));
  }

  /** The columns with a generated default in the keys that two parts of one row would violate. */
  private List<ColumnDefinition> generatedKeyColumns() {
    return table.keys().stream()
        .map(key -> key.columns().stream().map(table.columns()::get).toList())
        .filter(key -> !key.contains(start) && !key.contains(end))
        .flatMap(List::stream)
        .filter(column ->
            column.identity() != IdentityKind.NONE
                || (column.defaultSql() instanceof String sql && GENERATOR.matcher(sql).find()))
        .distinct()
        .toList();
  }

  private static boolean assignsAny(Assignment assignment, List<ColumnDefinition> columns) {
    return columns.stream()
        .anyMatch(each -> each.name().equals(CatalogNames.last(assignment.column)));
  }

  /** In a MERGE, {@code *} would also stand for the columns of the source. */
  private SqlNode ofTarget(SqlNode item) {
    return item instanceof SqlIdentifier star && star.isStar() && star.names.size() == 1
        ? name(alias).plusStar()
        : item;
  }

  /** One row for each piece that a chosen row has. */
  private SqlNode pieces(List<ColumnDefinition> stored) {
    SqlNode exists =
        or(
            List.of(
                isPiece("$k", WITHIN),
                and(isPiece("$k", BEFORE), less(own(start), from)),
                and(isPiece("$k", BEHIND), greater(own(end), to))));
    return select(aliased(stored.stream().map(this::own).toList(), numbered("$c", stored.size())))
        .item(name(alias, HiddenColumns.ROW_ID), "$row")
        .item(name("$k", "$piece"), "$piece")
        .from(name(table.name()), alias)
        .from(as(integers(WITHIN, BEHIND), "$k", List.of("$piece")))
        .where(condition)
        .where(and(less(from, to), less(own(start), to), greater(own(end), from), exists))
        .build();
  }

  /**
   * Inserts the pieces outside the portion with their old values, or with defaults in some columns.
   */
  private MergeAction remainder(
      List<ColumnDefinition> stored, List<ColumnDefinition> renewed, @Nullable SqlNode when) {
    List<SqlNode> values = new ArrayList<>(names(numbered("$c", stored.size())));
    int first = stored.indexOf(start);
    int last = stored.indexOf(end);
    values.set(first, when(isPiece("$s", BEHIND), to, values.get(first)));
    values.set(last, when(isPiece("$s", BEFORE), from, values.get(last)));
    renewed.forEach(column -> values.set(stored.indexOf(column), defaultValue()));
    return new MergeAction(
        ZERO,
        MergeAction.Match.NOT_MATCHED,
        when,
        MergeAction.Kind.REMAINDER,
        SqlNodeList.EMPTY,
        list(names(stored.stream().map(ColumnDefinition::name).toList())),
        list(values));
  }
}
