package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.alter.SetColumnType;
import io.phenixdb.planner.logical.type.TableRowType;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Rewrites the columns that store a composite type whose attributes are added or dropped. Before
 * the type changes, the columns get an anonymous copy of it, so that their values stay readable.
 * Then they are converted as ALTER COLUMN ... TYPE converts them. Immutable.
 *
 * @param place where errors point to
 * @param type a composite type, or a table for its row type
 * @param dropped the names of the attributes that are dropped; one may be added again
 */
public record StoredRowValues(
    DdlScope scope, SqlNode place, SchemaMember type, Set<String> dropped) {

  private List<TableDefinition> tables() {
    return scope.catalog().tablesUsing(type.id()).stream()
        .filter(table -> table.columns().stream().anyMatch(this::stores))
        .toList();
  }

  private boolean stores(ColumnDefinition column) {
    return column.type().uses(type.id());
  }

  /** Raises 0A000 if a column stores the type. */
  public void requireNone() {
    List<TableDefinition> tables = tables();
    if (!tables.isEmpty()) {
      throw refusal(tables.getFirst(), "stores its values");
    }
  }

  private DatabaseException refusal(TableDefinition table, String reason) {
    return StatementErrors.unsupported(
        place,
        "the attributes of type %s cannot change while table %s %s"
            .formatted(type.name(), table.name(), reason),
        null);
  }

  /** The changes that come before that of the type. */
  public List<CatalogChange> detached() {
    List<CatalogChange> changes = new ArrayList<>();
    for (TableDefinition table : tables()) {
      if (table.columns().stream()
          .anyMatch(column -> stores(column) && (column.domainId() != 0 || column.isGenerated()))) {
        throw refusal(table, "has it in a domain, a generated column or an index expression");
      }
      changes.add(
          new CatalogChange.AlterTable(
              table.withColumns(
                  table.columns().stream()
                      .map(column -> column.withType(anonymous(column.type())))
                      .toList())));
    }
    return changes;
  }

  private DataType anonymous(DataType stored) {
    if (!stored.uses(type.id())) {
      return stored;
    }
    if (!(stored.row() instanceof RowType row)) {
      return DataType.array(anonymous(Objects.requireNonNull(stored.component())));
    }
    List<RowType.Field> fields = new ArrayList<>();
    for (RowType.Field field : row.fields()) {
      boolean gone = row.id() == type.id() && dropped.contains(field.name());
      fields.add(
          new RowType.Field(
              gone ? "$dropped" + fields.size() : field.name(), anonymous(field.type())));
    }
    return DataType.of(RowType.of(fields));
  }

  /** The stages that follow the change of the type: one for each table. */
  public List<Function<DdlScope, Command>> conversions() {
    return tables().stream()
        .<Function<DdlScope, Command>>map(table -> now -> converted(table, now))
        .toList();
  }

  private Command converted(TableDefinition table, DdlScope now) {
    DataType changed =
        now.catalog().type(type.id()) instanceof TypeDefinition composite
            ? composite.type()
            : TableRowType.of(Objects.requireNonNull(now.catalog().table(type.id())));
    Alteration alteration =
        new Alteration(now, Objects.requireNonNull(now.catalog().table(table.id())));
    for (ColumnDefinition column : table.columns()) {
      if (stores(column)) {
        DataType wanted = column.type().with(changed);
        SqlIdentifier name = Trees.name(column.name());
        new ColumnTypePlanner(now)
            .change(
                alteration,
                new SetColumnType(
                    place.getParserPosition(),
                    name,
                    Trees.type(wanted),
                    null,
                    Trees.call("fields_by_name", Trees.nullOf(wanted), name)));
      }
    }
    return alteration.command("ALTER TYPE");
  }
}
