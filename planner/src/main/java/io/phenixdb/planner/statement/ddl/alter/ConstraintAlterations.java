package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.KeyOptions;
import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.parser.ddl.alter.RenameConstraint;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.ConstraintPlanner;
import io.phenixdb.planner.statement.ddl.table.InheritedIndexes;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.statement.ddl.table.ValidTimePlanner;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Plans ADD CONSTRAINT and RENAME CONSTRAINT. */
final class ConstraintAlterations {
  private final DdlScope scope;
  private final Alteration alteration;
  private final TableDraft draft;

  ConstraintAlterations(DdlScope scope, Alteration alteration) {
    this.scope = scope;
    this.alteration = alteration;
    this.draft = alteration.draft;
  }

  /** Adds a constraint, and has the existing rows checked where storage does not do that. */
  void add(TableConstraint constraint) {
    if (constraint.name != null
        && scope.catalog().hasConstraint(alteration.table, CatalogNames.last(constraint.name))) {
      boolean clashOfIndexes =
          switch (constraint.constraintKind()) {
            case UNIQUE, PRIMARY_KEY, EXCLUDE ->
                scope
                        .catalog()
                        .tableOfIndex(
                            new QualifiedName(
                                draft.name.schema(), CatalogNames.last(constraint.name)))
                    != null;
            case CHECK, FOREIGN_KEY -> false;
          };
      throw StatementErrors.at(
          constraint.name,
          clashOfIndexes ? SqlState.DUPLICATE_TABLE : SqlState.DUPLICATE_OBJECT,
          "constraint \"%s\" of table \"%s\" already exists"
              .formatted(CatalogNames.last(constraint.name), draft.name.name()));
    }
    if (constraint.options.index() instanceof String index) {
      adopt(constraint, index);
      return;
    }
    new ConstraintPlanner(scope).add(draft, constraint, null);
    boolean notValid = constraint.timing.notValid();
    switch (constraint.constraintKind()) {
      case UNIQUE, PRIMARY_KEY, EXCLUDE, FOREIGN_KEY -> {}
      case CHECK -> {
        if (notValid) {
          draft.checks.add(
              draft.checks.removeLast().validFrom(draft.partitioning == null ? 0 : scope.newId()));
        } else {
          alteration.verify(constraint, draft.checks.getLast(), null);
        }
      }
    }
  }

  /** USING INDEX: the key of a unique index stays, and the index goes. */
  private void adopt(TableConstraint constraint, String indexName) {
    QualifiedName written = new QualifiedName(draft.name.schema(), indexName);
    if (scope.catalog().tableOfIndex(written) == null
        && InheritedIndexes.origin(written, scope.catalog()) == null) {
      throw StatementErrors.at(
          constraint, SqlState.UNDEFINED_OBJECT, "index \"" + indexName + "\" does not exist");
    }
    IndexDefinition index = scope.catalog().index(written);
    if (index == null
        || index.tableId() != draft.id
        || index.constraint() != null
        || new PartitionedRelation(alteration.table, null).isOfAnyPartition(index)) {
      throw StatementErrors.at(
          constraint,
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "index \"%s\" belongs to a constraint, or to another table than \"%s\""
              .formatted(indexName, draft.name.name()));
    }
    if (!index.unique()
        || index.columns().stream().anyMatch(ordinal -> draft.columns.get(ordinal).isHidden())) {
      throw StatementErrors.at(
          constraint,
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + indexName + "\" is not a unique index over columns of all rows");
    }
    if (draft.partitioning != null && draft.partitioning.isComplete()) {
      throw StatementErrors.unsupported(
          constraint,
          "USING INDEX is not supported on a partitioned table",
          "list the columns of the key");
    }
    KeyDefinition key =
        draft.uniqueKeys.stream()
            .filter(each -> each.name().equals(indexName))
            .findFirst()
            .orElseThrow();
    draft.uniqueKeys.removeIf(each -> each.name().equals(indexName));
    alteration.before.add(new CatalogChange.DropIndex(index.id()));
    SqlParserPos position = constraint.getParserPosition();
    SqlIdentifier name =
        Objects.requireNonNullElseGet(
            constraint.name, () -> new SqlIdentifier(indexName, position));
    alteration.renamed.put(indexName, CatalogNames.last(name));
    List<SqlIdentifier> columns =
        key.columns().stream()
            .map(ordinal -> new SqlIdentifier(draft.columns.get(ordinal).name(), position))
            .toList();
    new ConstraintPlanner(scope)
        .add(
            draft,
            TableConstraint.key(
                    position, constraint.constraintKind(), name, new SqlNodeList(columns, position))
                .with(key.nullsNotDistinct() ? KeyOptions.NULLS_NOT_DISTINCT : KeyOptions.NONE)
                .with(constraint.timing),
            null);
  }

  /** Renames a constraint, and the index that stands for it. */
  void rename(RenameConstraint rename) {
    String old = CatalogNames.last(rename.constraint);
    String name = CatalogNames.last(rename.newName);
    boolean indexed = scope.catalog().hasIndex(alteration.table, old);
    if (indexed) {
      scope.requireUnused(rename, new QualifiedName(draft.name.schema(), name));
    }
    if (!exists(old) || exists(name)) {
      boolean missing = !exists(old);
      throw StatementErrors.at(
          rename,
          missing ? SqlState.UNDEFINED_OBJECT : SqlState.DUPLICATE_OBJECT,
          "constraint \"" + (missing ? old + "\" does not exist" : name + "\" already exists"));
    }
    alteration.renamed.put(old, name);
    if (indexed) {
      new IndexRenewal(scope)
          .rename(
              alteration,
              index -> index.name().equals(old) ? new QualifiedName(index.schema(), name) : index);
    }
    ValidTimePlanner.rename(draft, old, name);
    if (draft.primaryKey != null && draft.primaryKey.name().equals(old)) {
      draft.primaryKey = draft.primaryKey.named(name);
    }
    draft.uniqueKeys.replaceAll(key -> key.name().equals(old) ? key.named(name) : key);
    draft.foreignKeys.replaceAll(key -> key.name().equals(old) ? key.named(name) : key);
    draft.checks.replaceAll(check -> check.name().equals(old) ? check.named(name) : check);
  }

  private boolean exists(String name) {
    return draft.isConstraint(name) || scope.catalog().hasConstraint(alteration.table, name);
  }
}
