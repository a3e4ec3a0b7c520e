package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.ddl.RenameSchema;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.alter.IndexRenewal;
import io.phenixdb.planner.statement.ddl.alter.RowTypeUsers;
import io.phenixdb.planner.statement.ddl.alter.TypePlanner;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.FunctionBodies;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Comment;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.DefaultPrivileges;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Plans ALTER SCHEMA ... RENAME: creates the new schema, moves every object there and drops the old
 * schema. Objects keep their ids; indexes are built again. Used once.
 */
public final class RenameSchemaPlanner {
  private final DdlScope scope;
  private final Catalog catalog;
  private final RenameSchema statement;
  private final String oldName;
  private final String newName;
  private final List<CatalogChange> changes = new ArrayList<>();

  /** Plans with the catalog and the names of a statement. */
  public RenameSchemaPlanner(DdlScope scope, RenameSchema statement) {
    this.scope = scope;
    this.catalog = scope.catalog();
    this.statement = statement;
    this.oldName = scope.context().schemaNamed(CatalogNames.last(statement.name));
    this.newName = CatalogNames.last(statement.newName);
  }

  /** The command. */
  public Command plan() {
    requireMovable();
    if (!SchemaPlanner.isDropped(newName, scope)) {
      SchemaPlanner.requireFree(statement.newName, scope);
    }

    changes.add(new CatalogChange.CreateSchema(newName));
    moveTypes();
    moveRelations();
    catalog
        .functionsIn(oldName)
        .forEach(
            each -> changes.add(new CatalogChange.PutFunction(each.named(moved(each.name())))));
    moveAccess();

    changes.add(new CatalogChange.DropSchema(oldName));
    Command moved =
        new Command.ChangeCatalog(
            statement.title(),
            changes,
            FunctionBodies.warning(scope.catalog(), oldName, _ -> true));
    List<Function<DdlScope, Command>> stages = new ArrayList<>(List.of(_ -> moved));
    Catalog.inSchema(catalog.tables(), oldName).values().stream()
        .map(table -> new RowTypeUsers(scope, table))
        .filter(RowTypeUsers::exist)
        .forEach(users -> stages.add(users.refresh(statement.title())));
    return stages.size() == 1 ? moved : scope.inStages(statement.title(), stages);
  }

  private void requireMovable() {
    scope.names().requireOwnSchema(statement.name, oldName);
    if (oldName.equals(Catalog.DEFAULT_SCHEMA)
        || oldName.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)) {
      throw StatementErrors.unsupported(
          statement.name,
          "the default schema and temporary schemas cannot be renamed",
          "move the objects with SET SCHEMA");
    }
    Optional<QualifiedName> fixed =
        Stream.of(
                catalog.graphs().keySet().stream(),
                catalog.collations().keySet().stream(),
                catalog.continuousAggregates().stream().map(TableDefinition::name))
            .flatMap(names -> names)
            .filter(this::moves)
            .findFirst();
    if (fixed.isPresent()) {
      throw StatementErrors.unsupported(
          statement.name,
          "a schema with a property graph, a collation or a continuous aggregate cannot be renamed",
          "drop " + fixed.get() + " first and create it again afterwards");
    }
  }

  private boolean moves(QualifiedName name) {
    return name.schema().equals(oldName);
  }

  private QualifiedName moved(QualifiedName name) {
    return moves(name) ? new QualifiedName(newName, name.name()) : name;
  }

  /** Each type is read again, because it holds copies of the types of its fields. */
  private void moveTypes() {
    for (TypeDefinition type : Catalog.inSchema(catalog.types(), oldName).values()) {
      TypeDefinition current = Objects.requireNonNull(catalog.after(changes).type(type.id()));
      changes.add(new CatalogChange.PutType(TypePlanner.named(current, moved(type.name()))));
    }
  }

  private void moveRelations() {
    for (TableDefinition table : Catalog.inSchema(catalog.tables(), oldName).values()) {
      changes.addAll(new IndexRenewal(scope).moved(table, newName));
    }
    for (SequenceDefinition sequence : Catalog.inSchema(catalog.sequences(), oldName).values()) {
      changes.add(new CatalogChange.AlterSequence(sequence.named(moved(sequence.name()))));
    }
    for (ViewDefinition view : Catalog.inSchema(catalog.views(), oldName).values()) {
      changes.add(new CatalogChange.CreateView(view.with(moved(view.name()), view.sql()), true));
    }
  }

  /** The owner, the privileges and the comment of a schema are kept under its name. */
  private void moveAccess() {
    SecuredObject from = SecuredObject.schema(oldName);
    SecuredObject to = SecuredObject.schema(newName);
    changes.addAll(scope.copiedRights(from, to));
    catalog.access().defaults().stream()
        .filter(each -> each.schema().equals(oldName))
        .forEach(each ->
            changes.add(
                new CatalogChange.PutDefaultPrivileges(
                    new DefaultPrivileges(
                        each.owner(), newName, each.kind(), each.grants(), each.restricted()))));
    catalog.commentsOf(0).stream()
        .filter(comment -> comment.kind() == Comment.Kind.SCHEMA && comment.name().equals(oldName))
        .forEach(comment -> changes.add(new CatalogChange.PutComment(comment.movedTo(0, newName))));
  }
}
