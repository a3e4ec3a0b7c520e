package io.phenixdb.planner.ddl.schema;

import io.phenixdb.parser.ddl.AlterAttributes;
import io.phenixdb.parser.ddl.DropStatement;
import io.phenixdb.parser.ddl.SchemaObject;
import io.phenixdb.parser.ddl.alter.DropColumn;
import io.phenixdb.planner.command.Command;
import io.phenixdb.planner.ddl.alter.DropSet;
import io.phenixdb.planner.ddl.alter.InheritedAlteration;
import io.phenixdb.planner.ddl.follow.StoredText;
import io.phenixdb.planner.ddl.follow.StoredTexts;
import io.phenixdb.planner.ddl.follow.TypeRenaming;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Plans DROP TYPE and DROP DOMAIN. With CASCADE the columns, fields, domains and views that use a
 * type go too.
 */
public final class DropTypePlanner {
  private static final SqlParserPos ZERO = SqlParserPos.ZERO;

  private final DdlScope scope;
  private final DropStatement statement;

  /** Plans a statement. */
  public DropTypePlanner(DdlScope scope, DropStatement statement) {
    this.scope = scope;
    this.statement = statement;
  }

  /** The statement's command. */
  public Command plan() {
    List<Function<DdlScope, Command>> stages = new ArrayList<>();
    List<TypeDefinition> types = new ArrayList<>();
    for (SqlNode node : statement.names()) {
      SqlIdentifier name = (SqlIdentifier) node;
      if (statement.ifExists() && scope.names().findType(name) == null) {
        stages.add(_ -> DdlScope.skipped(statement.title(), TypePlanner.missing(name)));
        continue;
      }
      TypeDefinition type = new TypePlanner(scope).find(name);
      if (statement.object() == SchemaObject.DOMAIN && !type.isDomain()) {
        throw StatementErrors.at(
            name,
            SqlState.WRONG_OBJECT_TYPE,
            "\"" + type.name().name() + "\" is not a domain",
            "write DROP TYPE");
      }
      types.add(type);
    }
    // A type is younger than those that it was created with.
    types.stream()
        .sorted(Comparator.comparingLong(TypeDefinition::id).reversed())
        .forEach(type -> stages.add(stage(type.id())));
    return scope.inStages(statement.title(), stages);
  }

  private Function<DdlScope, Command> stage(long typeId) {
    return now -> new DropTypePlanner(now, statement).drop(typeId);
  }

  /** Drops the users of a type, then the type, unless an earlier stage has done that. */
  private Command drop(long typeId) {
    if (!(scope.catalog().type(typeId) instanceof TypeDefinition type)) {
      return DdlScope.changed(statement.title(), List.of());
    }
    List<Function<DdlScope, Command>> stages = new ArrayList<>();
    for (TableDefinition table : scope.catalog().tables().values()) {
      if (Lineage.of(table).typeId() == typeId) {
        requireCascade(type, "table " + table.name());
        stages.add(now -> dropTable(now, table));
      }
      for (ColumnDefinition column : table.columns()) {
        if (column.uses(typeId) && !column.isHidden()) {
          requireCascade(type, "column " + column.name() + " of table " + table.name());
          stages.add(now -> dropColumn(now, table, column));
        }
      }
    }
    for (TypeDefinition other : scope.catalog().types().values()) {
      if (other.uses(typeId)) {
        requireCascade(type, "type " + other.name());
        stages.add(other.isDomain() ? stage(other.id()) : now -> dropFields(now, other, typeId));
      }
    }
    stages.add(now -> new DropTypePlanner(now, statement).dropUnused(type));
    return scope.inStages(statement.title(), stages);
  }

  /** A table may have gone with an earlier stage, and a materialized view goes as a whole. */
  private Command dropColumn(DdlScope now, TableDefinition table, ColumnDefinition column) {
    TableDefinition current = now.catalog().table(table.id());
    if (current == null || table.query() != null) {
      return dropTable(now, table);
    }
    return new InheritedAlteration(
            now, current, new DropColumn(ZERO, Trees.name(column.name()), true, true), false)
        .passedOn();
  }

  private Command dropTable(DdlScope now, TableDefinition table) {
    DropSet drops = new DropSet(now, true);
    Optional.ofNullable(now.catalog().table(table.id())).ifPresent(drops::add);
    return DdlScope.changed(statement.title(), drops.changes(statement));
  }

  private static Command dropFields(DdlScope now, TypeDefinition composite, long typeId) {
    List<DropColumn> drops =
        Objects.requireNonNull(composite.type().row()).fields().stream()
            .filter(field -> field.domainId() == typeId || field.type().uses(typeId))
            .map(field -> new DropColumn(ZERO, new SqlIdentifier(field.name(), ZERO), true, true))
            .toList();
    return new CompositePlanner(now)
        .alter(
            new AlterAttributes(
                ZERO, Trees.name(composite.name()), new SqlNodeList(drops, ZERO), true));
  }

  /** Drops a type that only stored texts may still name. Those of views go with CASCADE. */
  private Command dropUnused(TypeDefinition type) {
    TypeRenaming finder =
        new TypeRenaming(
            scope, Objects.requireNonNull(scope.catalog().type(type.id())), type.name());
    DropSet views = new DropSet(scope, true);
    for (StoredText text : StoredTexts.of(scope.catalog())) {
      if (!finder.isNamedIn(text)) {
        continue;
      }
      if (!(scope.catalog().view(text.object()) instanceof ViewDefinition view)) {
        throw StatementErrors.at(
            statement,
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "type " + type.name() + " cannot be dropped: " + text.owner() + " names it",
            "drop that first");
      }
      requireCascade(type, text.owner());
      views.add(view);
    }
    List<CatalogChange> changes = new ArrayList<>(views.changes(statement));
    changes.add(new CatalogChange.DropType(type.id()));
    return DdlScope.changed(statement.title(), changes);
  }

  private void requireCascade(TypeDefinition type, String user) {
    if (!statement.cascade()) {
      throw DropSet.needed(statement, "type " + type.name(), user);
    }
  }
}
