package io.phenixdb.planner.ddl.follow;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.parser.time.PastTable;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.resolve.CatalogNames;
import io.phenixdb.planner.routine.RowVariables;
import io.phenixdb.planner.syntax.CommonColumns;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;

/**
 * Renames a column of a table in stored texts. Names are resolved by the FROM clauses around them;
 * a query keeps the names of its own columns. Confined to one planning.
 *
 * <pre>{@code
 * SELECT old FROM main.t WHERE old > 0   ->   SELECT new AS old FROM main.t WHERE new > 0
 * }</pre>
 */
public final class ColumnRenaming {
  private final DdlScope scope;
  private final SqlNode place;
  private final TableDefinition table;
  private final String oldName;
  private final String newName;

  /**
   * An item of a FROM clause.
   *
   * @param alias null where it has none
   * @param renamed whether it is the table or one of its partitions
   * @param columns null where they are not known without validation
   */
  private record Source(@Nullable String alias, boolean renamed, @Nullable List<String> columns) {
    boolean has(String column) {
      return columns != null && columns.contains(column);
    }
  }

  /** The sources of a query, within those of the queries around it. */
  private record Level(List<Source> sources, @Nullable Level outer) {
    boolean seesTable() {
      return sources.stream().anyMatch(Source::renamed) || (outer != null && outer.seesTable());
    }
  }

  /** A renaming in the catalog of a scope, where the column has its old name. */
  public ColumnRenaming(
      DdlScope scope, SqlNode place, TableDefinition table, String oldName, String newName) {
    this.scope = scope;
    this.place = place;
    this.table = table;
    this.oldName = oldName;
    this.newName = newName;
  }

  /** The text with the new name; 2BP01 where it cannot be told what a name refers to. */
  public String in(StoredText text) {
    boolean own = text.table() != null && text.table().id() == table.id();
    if (text.kind() != StoredText.Kind.QUERY
        && !own
        && !DependentTexts.mentions(text.sql(), "SELECT")) {
      return text.sql();
    }
    SqlNode tree = text.parse();
    String before = CanonicalText.of(tree);
    new Rewriting(text).visit(tree, new Level(sourcesOf(text, own), null));
    String after = CanonicalText.of(tree);
    return after.equals(before) ? text.sql() : after;
  }

  private static List<Source> sourcesOf(StoredText text, boolean own) {
    return switch (text.kind()) {
      case QUERY, VALUE, DOMAIN -> List.of();
      case ROW, GENERATED ->
          List.of(
              new Source(requireNonNull(text.table()).name().name(), own, columns(text.table())));
      case TRIGGER ->
          List.of(
              new Source(RowVariables.NEW, own, List.of()),
              new Source(RowVariables.OLD, own, List.of()));
    };
  }

  static List<String> columns(TableDefinition of) {
    return of.columns().stream()
        .filter(column -> !column.isHidden())
        .map(ColumnDefinition::name)
        .toList();
  }

  /** Changes the tree of one text in place. */
  private final class Rewriting {
    private final StoredText text;
    private final Set<SqlNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    Rewriting(StoredText text) {
      this.text = text;
    }

    void visit(@Nullable SqlNode node, Level level) {
      switch (node) {
        case SqlIdentifier name -> column(name, level);
        case SqlNodeList list -> list.forEach(each -> visit(each, level));
        case SqlSelect select -> select(select, SqlNodeList.EMPTY, level, true);
        case SqlOrderBy ordered -> ordered(ordered.query, ordered.orderList, level);
        case SqlWithItem item -> visit(item.query, level);
        case GraphTable ignored -> {} // It reads properties, which keep their names.
        case SqlCall call -> call(call, level);
        case null, default -> {}
      }
    }

    private void call(SqlCall call, Level level) {
      switch (call.getKind()) {
        case AS, DOT, ARGUMENT_ASSIGNMENT -> visit(call.operand(0), level);
        case EXPLICIT_TABLE -> require(!source(call.operand(0), null).renamed());
        default -> {
          if (call.getKind() == SqlKind.EXISTS && call.operand(0) instanceof SqlSelect select) {
            select(select, SqlNodeList.EMPTY, level, false);
          } else {
            call.getOperandList().forEach(operand -> visit(operand, level));
          }
        }
      }
    }

    /** The order of a set operation names columns of its result, which stay. */
    private void ordered(SqlNode query, SqlNodeList order, Level level) {
      switch (query) {
        case SqlSelect select -> select(select, order, level, true);
        case SqlWith with -> {
          visit(with.withList, level);
          ordered(with.body, order, level);
        }
        default -> visit(query, level);
      }
    }

    /** With {@code shown}, others read the columns of the result by their names. */
    private void select(SqlSelect select, SqlNodeList order, Level outer, boolean shown) {
      Level level = new Level(new ArrayList<>(), outer);
      from(select.getFrom(), null, level);
      List<SqlNode> items = new ArrayList<>();
      for (SqlNode item : select.getSelectList()) {
        items.addAll(
            shown && item instanceof SqlIdentifier star && star.isStar()
                ? expanded(star, select, level)
                : List.of(item));
      }
      items.replaceAll(item -> item(item, level));
      select.setSelectList(new SqlNodeList(items, select.getSelectList().getParserPosition()));
      Stream.of(
              select.getWhere(),
              select.getGroup(),
              select.getHaving(),
              select.getWindowList(),
              select.getQualify())
          .forEach(clause -> visit(clause, level));
      for (SqlNode key : order) {
        SqlNode bare = key;
        while (bare.getKind() == SqlKind.DESCENDING
            || bare.getKind() == SqlKind.NULLS_FIRST
            || bare.getKind() == SqlKind.NULLS_LAST) {
          bare = ((SqlCall) bare).operand(0);
        }
        if (!(bare instanceof SqlIdentifier name
            && name.isSimple()
            && shows(items, name.getSimple()))) {
          visit(key, level);
        }
      }
      select.getOperandList().stream()
          .limit(1) // DISTINCT ON stands among the keywords.
          .forEach(keywords -> visit(keywords, level));
    }

    private static boolean shows(List<SqlNode> items, String name) {
      return items.stream().anyMatch(item -> name.equals(SqlValidatorUtil.alias(item)));
    }

    private SqlNode item(SqlNode item, Level level) {
      String name = SqlValidatorUtil.alias(item);
      visit(item, level);
      return name == null || name.equals(SqlValidatorUtil.alias(item))
          ? item
          : SqlValidatorUtil.addAlias(item, name);
    }

    /** The columns that a star stands for, where the table is among its sources. */
    private List<SqlNode> expanded(SqlIdentifier star, SqlSelect select, Level level) {
      List<Source> sources =
          level.sources().stream()
              .filter(source -> star.names.size() == 1 || qualifier(star).equals(source.alias()))
              .toList();
      if (sources.stream().noneMatch(Source::renamed)) {
        return List.of(star);
      }
      require(star.names.size() > 1 || !CommonColumns.joinsByName(select.getFrom()));
      List<SqlNode> items = new ArrayList<>();
      for (Source source : sources) {
        require(source.alias() != null);
        for (String column : source.renamed() ? columns(table) : List.of("")) {
          List<String> names =
              level.sources().size() == 1
                  ? List.of(column)
                  : List.of(requireNonNull(source.alias()), column);
          items.add(new SqlIdentifier(names, star.getParserPosition()));
        }
      }
      return items;
    }

    private void from(@Nullable SqlNode node, @Nullable String alias, Level level) {
      switch (node) {
        case null -> {}
        case SqlIdentifier name -> level.sources().add(source(name, alias));
        case TieredTable tiered -> from(tiered.table(), alias, level);
        case PastTable past -> from(past.table(), alias, level);
        case SqlJoin join -> join(join, alias, level);
        case SqlCall call when call.getKind() == SqlKind.AS -> {
          from(call.operand(0), call.<SqlIdentifier>operand(1).getSimple(), level);
          if (call.operandCount() > 2) {
            // With an alias for each column, the query does not use their names.
            require(
                !level.sources().removeLast().renamed()
                    || call.operandCount() - 2 == columns(table).size());
            List<String> names =
                call.getOperandList().stream().skip(1).map(SqlNode::toString).toList();
            level
                .sources()
                .add(new Source(names.getFirst(), false, names.subList(1, names.size())));
          }
        }
        case SqlCall call
            when call.getKind() == SqlKind.TABLESAMPLE || call.getKind() == SqlKind.TABLE_REF ->
            from(call.operand(0), alias, level);
        default -> {
          // A subquery sees the items before it only with LATERAL.
          visit(node, node.isA(SqlKind.QUERY) ? requireNonNull(level.outer()) : level);
          level.sources().add(new Source(alias, false, null));
        }
      }
    }

    private void join(SqlJoin join, @Nullable String alias, Level level) {
      from(join.getLeft(), null, level);
      from(join.getRight(), null, level);
      boolean ofTable = level.sources().stream().anyMatch(Source::renamed);
      require(!ofTable || (alias == null && !join.isNatural()));
      if (join.getConditionType() == JoinConditionType.USING
          && join.getCondition() instanceof SqlNodeList using) {
        require(
            !ofTable
                || using.stream()
                    .noneMatch(column -> oldName.equals(SqlValidatorUtil.alias(column))));
      } else {
        join.getOperandList().stream().skip(5).forEach(condition -> visit(condition, level));
      }
    }

    private Source source(SqlIdentifier name, @Nullable String alias) {
      String known = alias == null ? CatalogNames.last(name) : alias;
      if (name.isSimple() && text.kind() == StoredText.Kind.QUERY) {
        return new Source(known, false, null); // The names of a view's tables are full.
      }
      CatalogNames names = text.scopeIn(scope.catalog(), scope).names();
      ViewDefinition view = names.find(name, scope.catalog()::view);
      TableDefinition found =
          view == null ? names.findTable(name) : scope.catalog().partitioned(view.id());
      return found != null
          ? new Source(known, found.id() == table.id(), columns(found))
          : new Source(
              known,
              false,
              view == null || view.columnNames().isEmpty() ? null : view.columnNames());
    }

    private void column(SqlIdentifier name, Level innermost) {
      String last = name.names.getLast();
      if (!seen.add(name) || !innermost.seesTable()) {
        return;
      }
      if (name.names.size() > 1 && last.equals(oldName)) {
        qualified(name, innermost);
      } else if (name.isSimple() && (last.equals(oldName) || last.equals(newName))) {
        unqualified(name, innermost);
      }
    }

    private void qualified(SqlIdentifier name, Level innermost) {
      for (Level level = innermost; level != null; level = level.outer()) {
        for (Source source : level.sources()) {
          if (qualifier(name).equals(source.alias())) {
            if (source.renamed()) {
              name.setNames(List.of(qualifier(name), newName), null);
            }
            return;
          }
        }
      }
    }

    /** The new name gets its qualifier too, so that the renamed column does not capture it. */
    private void unqualified(SqlIdentifier name, Level innermost) {
      String column = name.getSimple();
      for (Level level = innermost; level != null; level = level.outer()) {
        for (Source source : level.sources()) {
          if (source.has(column)) {
            boolean alone = level.equals(innermost) && level.sources().size() == 1;
            if (source.renamed() || (column.equals(newName) && !alone)) {
              require(source.alias() != null);
              name.setNames(
                  alone ? List.of(newName) : List.of(requireNonNull(source.alias()), newName),
                  null);
            }
            return;
          }
        }
        require(level.sources().stream().allMatch(source -> source.columns() != null));
      }
      require(text.kind() == StoredText.Kind.TRIGGER);
    }

    private static String qualifier(SqlIdentifier name) {
      return name.names.get(name.names.size() - 2);
    }

    private void require(boolean certain) {
      if (!certain) {
        throw text.refusal(
            place,
            "rename column \"" + oldName + "\"",
            "reads it in a way that cannot be rewritten");
      }
    }
  }
}
