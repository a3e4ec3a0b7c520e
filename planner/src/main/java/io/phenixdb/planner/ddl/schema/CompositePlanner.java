package io.phenixdb.planner.ddl.schema;

import io.phenixdb.parser.ddl.AlterType;
import io.phenixdb.parser.ddl.ColumnDefinition;
import io.phenixdb.parser.ddl.CreateComposite;
import io.phenixdb.planner.command.Command;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.ddl.scope.ObjectText;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.resolve.CatalogNames;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.RowType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;

/** Plans composite types. */
public final class CompositePlanner {
  private final DdlScope scope;

  /** Plans with the catalog and the names of a statement. */
  public CompositePlanner(DdlScope scope) {
    this.scope = scope;
  }

  /** Plans CREATE TYPE ... AS (...). */
  public Command create(CreateComposite statement) {
    QualifiedName name = scope.names().created(statement.name());
    new TypePlanner(scope).requireFree(statement.name(), name);
    scope.requireFree(statement.name(), name);
    List<RowType.Field> fields = new ArrayList<>();
    for (ColumnDefinition field : statement.fields()) {
      String fieldName = CatalogNames.last(field.name());
      if (RowType.of(fields).position(fieldName) >= 0) {
        throw StatementErrors.at(
            field, SqlState.DUPLICATE_COLUMN, "field \"" + fieldName + "\" is named twice");
      } else if (scope.domain(field.type()) != null) {
        throw StatementErrors.unsupported(
            field.type(), "a field cannot be of a domain", "name the domain's own type");
      }
      fields.add(new RowType.Field(fieldName, scope.queries().type(field.type())));
    }
    TypeDefinition type = definition(scope.newId(), name, fields);
    return DdlScope.changed(statement.title(), List.of(new CatalogChange.PutType(type)));
  }

  static TypeDefinition definition(long id, QualifiedName name, List<RowType.Field> fields) {
    return TypeDefinition.of(name, new RowType(id, name.name(), ObjectText.name(name), fields));
  }

  /** Plans ALTER ATTRIBUTE for a type whose values are stored nowhere. */
  Command changeField(AlterType statement, TypeDefinition type) {
    RowType row = type.type().row();
    String name = CatalogNames.last((SqlIdentifier) statement.subject());
    int position = row == null ? -1 : row.position(name);
    if (row == null || position < 0) {
      throw StatementErrors.at(
          statement.subject(),
          SqlState.UNDEFINED_COLUMN,
          "type " + type.name().name() + " has no field \"" + name + "\"");
    }
    DataType wanted =
        scope.queries().type((SqlDataTypeSpec) Objects.requireNonNull(statement.other()));
    boolean used =
        wanted.uses(type.id())
            || scope.catalog().tables().values().stream()
                .flatMap(table -> table.columns().stream())
                .anyMatch(column -> column.type().uses(type.id()))
            || scope.catalog().types().values().stream()
                .anyMatch(other -> other.id() != type.id() && other.type().uses(type.id()));
    if (used) {
      throw StatementErrors.unsupported(
          statement,
          "type " + type.name().name() + " cannot change while a column or a type uses it",
          null);
    }
    List<RowType.Field> fields = new ArrayList<>(row.fields());
    fields.set(position, new RowType.Field(name, wanted));
    return DdlScope.changed(
        statement.title(),
        List.of(new CatalogChange.PutType(definition(type.id(), type.name(), fields))));
  }
}
