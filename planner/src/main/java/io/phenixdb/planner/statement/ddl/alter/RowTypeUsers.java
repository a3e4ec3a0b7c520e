package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.alter.AddColumn;
import io.phenixdb.parser.ddl.alter.AlterTable;
import io.phenixdb.parser.ddl.alter.DropColumn;
import io.phenixdb.parser.ddl.alter.SetColumnType;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.type.TableRowType;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUtil;

/** Keeps the columns and types that use the row type of a table in step with that table. */
public record RowTypeUsers(DdlScope scope, TableDefinition table) {

  /** Whether a column, an attribute or a domain has the row type. */
  public boolean exist() {
    return !scope.catalog().tablesUsing(table.id()).isEmpty()
        || !scope.catalog().typesUsing(table.id()).isEmpty();
  }

  /**
   * Surrounds an ALTER TABLE with the changes of the users. Stored rows are rewritten if columns
   * are added or dropped. As in PostgreSQL, they prevent a change of a column's type, and a new
   * column that is not NULL at first.
   */
  Command around(AlterTable statement, Function<DdlScope, Command> alter) {
    Set<String> dropped = new HashSet<>();
    boolean rewrites = false;
    boolean computes = false;
    for (SqlNode action : statement.actions) {
      switch (action) {
        case DropColumn drop -> {
          dropped.add(CatalogNames.last(drop.column));
          rewrites = true;
        }
        case AddColumn add -> {
          var properties = add.column.properties;
          computes |=
              (properties.defaultValue() != null
                      && !SqlUtil.isNullLiteral(properties.defaultValue(), true))
                  || properties.identity() != null
                  || properties.generation() != null;
          rewrites = true;
        }
        default -> computes |= action instanceof SetColumnType;
      }
    }
    StoredRowValues stored = new StoredRowValues(scope, statement, table, dropped);
    if (computes) {
      stored.requireNone();
    }
    if (!rewrites) {
      return alter.apply(scope);
    }
    List<CatalogChange> detached = stored.detached();
    List<Function<DdlScope, Command>> stages = new ArrayList<>();
    stages.add(_ -> DdlScope.changed(statement.title(), detached));
    stages.add(alter);
    stages.addAll(stored.conversions());
    return scope.inStages(statement.title(), stages);
  }

  /** The stage that gives the users the row type as it is by then. */
  public Function<DdlScope, Command> refresh(String tag) {
    return now ->
        DdlScope.changed(
            tag,
            new RowTypeUsers(now, Objects.requireNonNull(now.catalog().table(table.id())))
                .changes());
  }

  /** The changes that give the users the row type of this state of the table. */
  List<CatalogChange> changes() {
    Catalog catalog = scope.catalog();
    DataType row = TableRowType.of(table);
    List<TableDefinition> users = catalog.tablesUsing(table.id());
    if (!users.stream().allMatch(user -> storesFieldsOf(user, row))) {
      // Release 7e9813f1 altered a table without its users, whose values keep the old fields.
      return List.of();
    }
    List<CatalogChange> changes = new ArrayList<>();
    for (TypeDefinition type : catalog.typesUsing(table.id())) {
      if (!type.with(row).equals(type)) {
        changes.add(new CatalogChange.PutType(type.with(row)));
      }
    }
    for (TableDefinition user : users) {
      TableDefinition changed =
          user.withColumns(
              user.columns().stream().map(each -> each.withType(each.type().with(row))).toList());
      if (!changed.equals(user)) {
        changes.add(new CatalogChange.AlterTable(changed));
      }
    }
    return changes;
  }

  private static boolean storesFieldsOf(TableDefinition user, DataType row) {
    List<DataType> fields = Objects.requireNonNull(row.row()).types();
    return user.columns().stream()
        .flatMap(column -> column.type().parts())
        .filter(part -> part.definedId() == row.definedId())
        .allMatch(part -> Objects.requireNonNull(part.row()).types().equals(fields));
  }

  /** Raises 42P16 if an action gives the table a column that contains its own rows. */
  void requireNoCycle(AlterTable statement) {
    for (SqlNode action : statement.actions) {
      SqlDataTypeSpec type =
          switch (action) {
            case AddColumn add -> add.column.type;
            case SetColumnType set -> set.type;
            default -> null;
          };
      if (type != null && scope.queries().type(type).uses(table.id())) {
        throw StatementErrors.at(
            type,
            SqlState.INVALID_TABLE_DEFINITION,
            "the rows of table " + table.name() + " cannot contain themselves");
      }
    }
  }
}
