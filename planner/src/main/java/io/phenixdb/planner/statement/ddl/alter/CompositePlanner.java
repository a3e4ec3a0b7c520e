package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.ColumnDefinition;
import io.phenixdb.parser.ddl.CreateComposite;
import io.phenixdb.parser.ddl.alter.AddColumn;
import io.phenixdb.parser.ddl.alter.AlterAttributes;
import io.phenixdb.parser.ddl.alter.DropColumn;
import io.phenixdb.parser.ddl.alter.RenameColumn;
import io.phenixdb.parser.ddl.alter.SetColumnType;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;

/** Plans composite types. */
public record CompositePlanner(DdlScope scope) {

  /** Plans CREATE TYPE ... AS (...). */
  public Command create(CreateComposite statement) {
    QualifiedName name = scope.names().created(statement.name);
    new TypePlanner(scope).requireFree(statement.name, name);
    scope.requireFree(statement.name, name);
    List<RowType.Field> fields = new ArrayList<>();
    for (ColumnDefinition field : statement.fields()) {
      fields.add(field(requireNew(fields, field.name), field.type));
    }
    TypeDefinition type = definition(scope.newId(), name, fields);
    return DdlScope.changed(statement.title(), List.of(new CatalogChange.PutType(type)));
  }

  static TypeDefinition definition(long id, QualifiedName name, List<RowType.Field> fields) {
    return TypeDefinition.of(name, new RowType(id, name.name(), ObjectText.name(name), fields));
  }

  private RowType.Field field(String name, SqlDataTypeSpec type) {
    return new RowType.Field(name, scope.storedType(type), scope.domainId(type));
  }

  private static String requireNew(List<RowType.Field> fields, SqlIdentifier written) {
    String name = CatalogNames.last(written);
    if (RowType.of(fields).position(name) >= 0) {
      throw StatementErrors.at(
          written, SqlState.DUPLICATE_COLUMN, "field \"" + name + "\" is named twice");
    }
    return name;
  }

  private static int position(List<RowType.Field> fields, SqlIdentifier name) {
    int position = RowType.of(fields).position(CatalogNames.last(name));
    if (position < 0) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_COLUMN,
          "the type has no field \"" + CatalogNames.last(name) + "\"");
    }
    return position;
  }

  /**
   * Plans the changes of attributes. While a column stores the type, no attribute can change its
   * own type.
   */
  public Command alter(AlterAttributes statement) {
    TypeDefinition type = new TypePlanner(scope).find(statement.name);
    if (type.isDomain() || !(type.type().row() instanceof RowType row)) {
      throw StatementErrors.at(
          statement.name,
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + type.name().name() + "\" is not a composite type");
    }
    if (statement.actions.size() > 1) {
      // One by one, a dropped and an added attribute cannot be taken for a renamed one.
      return scope.inStages(
          statement.title(),
          statement.actions.stream()
              .<Function<DdlScope, Command>>map(action ->
                  now ->
                      new CompositePlanner(now)
                          .alter(
                              new AlterAttributes(
                                  statement.getParserPosition(),
                                  statement.name,
                                  SqlNodeList.of(action),
                                  statement.cascade)))
              .toList());
    }
    List<RowType.Field> fields = new ArrayList<>(row.fields());
    statement.actions.forEach(action -> apply(fields, action));
    if (RowType.of(fields).types().stream().anyMatch(field -> field.uses(type.id()))) {
      throw StatementErrors.at(
          statement,
          SqlState.INVALID_TABLE_DEFINITION,
          "type " + type.name() + " cannot contain itself");
    }
    StoredRowValues stored = new StoredRowValues(scope, statement, type, dropped(statement));
    if (!fields.equals(row.fields())
        && statement.actions.stream().anyMatch(SetColumnType.class::isInstance)) {
      stored.requireNone();
    }
    List<CatalogChange> changes =
        List.of(
            new CatalogChange.PutType(
                definition(type.id(), type.name(), fields).withComment(type.comment())));
    DropSet readers = new DropSet(scope, statement.cascade);
    dropped(statement)
        .forEach(field ->
            readers.addDependents(
                new Reference(type.id(), field), "attribute " + field, _ -> true));
    List<CatalogChange> drops = readers.changes(statement);
    if (!drops.isEmpty()) {
      return scope.inStages(
          statement.title(),
          List.of(
              _ -> DdlScope.changed(statement.title(), drops),
              now -> new CompositePlanner(now).alter(statement)));
    }
    List<Function<DdlScope, Command>> stages = new ArrayList<>();
    boolean rewrites =
        statement.actions.stream()
            .anyMatch(action -> action instanceof AddColumn || action instanceof DropColumn);
    List<CatalogChange> detached = rewrites ? stored.detached() : List.of();
    stages.add(_ ->
        DdlScope.changed(
            statement.title(), Stream.concat(detached.stream(), changes.stream()).toList()));
    if (rewrites) {
      stages.addAll(stored.conversions());
    }
    for (TableDefinition table : scope.catalog().tablesOfType(type.id())) {
      if (!statement.cascade) {
        throw StatementErrors.at(
            statement,
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "table " + table.name() + " is of type " + type.name(),
            "write CASCADE to change it too");
      }
      for (SqlNode action : statement.actions) {
        stages.add(now ->
            new InheritedAlteration(
                    now, Objects.requireNonNull(now.catalog().table(table.id())), action, false)
                .passedOn());
      }
    }
    return scope.inStages(statement.title(), stages);
  }

  private void apply(List<RowType.Field> fields, SqlNode action) {
    switch (action) {
      case AddColumn add -> fields.add(field(requireNew(fields, add.column.name), add.column.type));
      case DropColumn drop -> {
        if (!drop.ifExists || RowType.of(fields).position(CatalogNames.last(drop.column)) >= 0) {
          fields.remove(position(fields, drop.column));
        }
      }
      case SetColumnType set ->
          fields.set(position(fields, set.column), field(CatalogNames.last(set.column), set.type));
      case RenameColumn rename -> {
        int position = position(fields, rename.column);
        RowType.Field old = fields.get(position);
        fields.set(
            position,
            new RowType.Field(requireNew(fields, rename.newName), old.type(), old.domainId()));
      }
      default -> throw new IllegalArgumentException("no action on an attribute: " + action);
    }
  }

  private static Set<String> dropped(AlterAttributes statement) {
    return statement.actions.stream()
        .flatMap(action ->
            action instanceof DropColumn drop
                ? Stream.of(CatalogNames.last(drop.column))
                : Stream.empty())
        .collect(Collectors.toSet());
  }
}
