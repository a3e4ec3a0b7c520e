package io.phenixdb.planner.statement.ddl.access;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.access.GrantTarget;
import io.phenixdb.parser.ddl.CommentOn;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Comment;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans COMMENT ON. Used once. */
public final class CommentPlanner {
  private final DdlScope scope;
  private final Catalog catalog;
  private final CommentOn statement;
  private final SqlIdentifier name;

  /** Null or empty to remove the comment. */
  private final @Nullable String text;

  /** Plans one statement. */
  public CommentPlanner(DdlScope scope, CommentOn statement) {
    this.scope = scope;
    this.catalog = scope.catalog();
    this.statement = statement;
    this.name = statement.name;
    SqlNode node = statement.text;
    String written = node == null ? "" : Options.text(node, node);
    this.text = written.isEmpty() ? null : written;
  }

  /** The command. */
  public Command plan() {
    CatalogChange change =
        switch (statement.object) {
          case TABLE ->
              scope.names().find(name, catalog::view) instanceof ViewDefinition view
                      && catalog.partitioned(view.id()) != null
                  ? put(Comment.Kind.VIEW, view.id(), "")
                  : ofTable();
          case MATERIALIZED_VIEW, FOREIGN_TABLE -> ofTable();
          case COLUMN -> ofColumn();
          case VIEW ->
              put(Comment.Kind.VIEW, find(catalog::view, SqlState.UNDEFINED_TABLE).id(), "");
          case SEQUENCE -> of(GrantTarget.SEQUENCE);
          case PROPERTY_GRAPH -> of(GrantTarget.GRAPH);
          case SERVER -> of(GrantTarget.SERVER);
          case COLLATION -> of(GrantTarget.COLLATION);
          case INDEX ->
              put(
                  Comment.Kind.INDEX,
                  find(catalog::tableOfIndex, SqlState.UNDEFINED_TABLE).id(),
                  CatalogNames.last(name));
          case TYPE, DOMAIN ->
              new CatalogChange.PutType(
                  find(catalog::type, SqlState.UNDEFINED_OBJECT).withComment(text));
          case SCHEMA -> of(GrantTarget.SCHEMA);
          case TRIGGER -> ofTrigger(requireNonNull(statement.table));
          case CONSTRAINT, POLICY -> ofPart(scope.names().table(requireNonNull(statement.table)));
          case TIER -> null;
        };
    return change == null
        ? DdlScope.ignored(statement.title(), "comments are not kept for this kind of object")
        : DdlScope.changed(statement.title(), List.of(change));
  }

  private CatalogChange put(Comment.Kind kind, long ownerId, String part) {
    return new CatalogChange.PutComment(new Comment(kind, ownerId, part, text == null ? "" : text));
  }

  private <T> T find(Function<QualifiedName, @Nullable T> lookup, SqlState missing) {
    T found = scope.names().find(name, lookup);
    if (found == null) {
      throw missing(missing);
    }
    return found;
  }

  private DatabaseException missing(SqlState state) {
    return StatementErrors.at(
        name,
        state,
        "%s \"%s\" does not exist"
            .formatted(statement.object.words().toLowerCase(Locale.ROOT), CatalogNames.text(name)));
  }

  private CatalogChange ofTable() {
    TableDraft draft = new TableDraft(scope.names().table(name));
    draft.comment = text;
    return new CatalogChange.AlterTable(draft.definition());
  }

  private CatalogChange of(GrantTarget target) {
    return new CatalogChange.PutComment(
        Comment.on(
            new SecuredNames(scope).resolve(target, name).getFirst(), text == null ? "" : text));
  }

  private CatalogChange ofTrigger(SqlIdentifier relation) {
    long id =
        scope.names().findTable(relation) == null
                && scope.names().find(relation, catalog::view) instanceof ViewDefinition view
            ? view.id()
            : scope.names().table(relation).id();
    return catalog
        .triggersOf(catalog.partitioned(id) instanceof TableDefinition table ? table.id() : id)
        .stream()
        .filter(
            trigger -> trigger.relationId() == id && trigger.name().equals(CatalogNames.last(name)))
        .findFirst()
        .map(trigger -> put(Comment.Kind.TRIGGER, trigger.id(), ""))
        .orElseThrow(() -> missing(SqlState.UNDEFINED_OBJECT));
  }

  private CatalogChange ofPart(TableDefinition table) {
    String part = CatalogNames.last(name);
    Optional<CatalogChange> change =
        switch (statement.object) {
          case POLICY ->
              catalog.rowPolicies().of(table.id()).stream()
                  .filter(policy -> policy.name().equals(part))
                  .findFirst()
                  .map(_ -> put(Comment.Kind.POLICY, table.id(), part));
          default ->
              catalog.hasConstraint(table, part)
                  ? Optional.of(put(Comment.Kind.CONSTRAINT, table.id(), part))
                  : Optional.empty();
        };
    return change.orElseThrow(() -> missing(SqlState.UNDEFINED_OBJECT));
  }

  private CatalogChange ofColumn() {
    int parts = name.names.size();
    if (parts < 2) {
      throw StatementErrors.at(name, SqlState.SYNTAX_ERROR, "write COMMENT ON COLUMN table.column");
    }
    SqlIdentifier relation = name.getComponent(0, parts - 1);
    if (scope.names().find(relation, catalog::view) instanceof ViewDefinition view) {
      String column = CatalogNames.last(name);
      if (scope.queries().columns(Selects.all(relation)).stream()
          .noneMatch(each -> each.label().equals(column))) {
        throw missing(SqlState.UNDEFINED_COLUMN);
      }
      return put(Comment.Kind.VIEW_COLUMN, view.id(), column);
    }
    TableDefinition table = scope.names().table(relation);
    int ordinal = CatalogNames.column(table, name.getComponent(parts - 1));
    TableDraft draft = new TableDraft(table);
    draft.columns.set(ordinal, draft.columns.get(ordinal).withComment(text));
    return new CatalogChange.AlterTable(draft.definition());
  }
}
