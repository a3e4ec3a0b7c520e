package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.alter.AlterIdentity;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.ColumnPlanner;
import io.phenixdb.planner.statement.ddl.table.SequencePlanner;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans what ALTER COLUMN does to the identity of a column. */
record IdentityPlanner(DdlScope scope) {

  void alter(Alteration alteration, AlterIdentity action) {
    int ordinal = CatalogNames.column(alteration.draft.definition(), action.column);
    ColumnDefinition column = alteration.draft.columns.get(ordinal);
    if (action.action == AlterIdentity.Action.ADD) {
      alteration.draft.columns.set(ordinal, added(alteration, action, column));
      return;
    }
    SequenceDefinition sequence =
        column.identity().isDeclared() ? scope.catalog().sequence(column.sequenceId()) : null;
    if (sequence == null) {
      if (action.action != AlterIdentity.Action.DROP_IF_EXISTS) {
        throw wrongState(action, column, "is not an identity column");
      }
      alteration.notice("column \"" + column.name() + "\" is not an identity column");
    } else if (action.action == AlterIdentity.Action.CHANGE) {
      alteration.draft.columns.set(ordinal, changed(alteration, action, column, sequence));
    } else {
      alteration.after.add(new CatalogChange.DropSequence(sequence.id()));
      alteration.draft.columns.set(ordinal, column.withIdentity(IdentityKind.NONE, 0));
    }
  }

  /**
   * The sequence if a default makes an integer column SERIAL: nextval of one that its table owns.
   */
  @Nullable SequenceDefinition ownSequence(
      Alteration alteration, ColumnDefinition column, @Nullable SqlNode value) {
    if (!(value instanceof SqlCall call)
        || !call.getOperator().getName().equalsIgnoreCase("nextval")
        || call.operandCount() != 1
        || !Casts.isInteger(column.type())) {
      return null;
    }
    SqlNode argument =
        call.operand(0) instanceof SqlCall cast && cast.getKind() == SqlKind.CAST
            ? cast.operand(0)
            : call.operand(0);
    SequenceDefinition sequence =
        argument instanceof SqlCharStringLiteral name
            ? scope
                .context()
                .find(Identifiers.folded(name.getValueAs(String.class)), scope.catalog()::sequence)
            : null;
    return sequence != null
            && sequence.ownerTableId() == alteration.table.id()
            && alteration.draft.columns.stream()
                .noneMatch(
                    other -> other.id() != column.id() && other.sequenceId() == sequence.id())
        ? sequence
        : null;
  }

  private ColumnDefinition added(
      Alteration alteration, AlterIdentity action, ColumnDefinition column) {
    if (column.identity() != IdentityKind.NONE) {
      throw wrongState(action, column, "is an identity column already");
    }
    if (column.defaultSql() != null || column.isGenerated()) {
      throw wrongState(action, column, "has a default or is generated: drop that first");
    }
    if (column.nullable()) {
      throw wrongState(action, column, "must be NOT NULL before it can be an identity column");
    }
    SequenceDefinition sequence =
        new ColumnPlanner(scope)
            .identitySequence(
                alteration.draft, action.column, column.name(), column.type(), action.options);
    alteration.before.add(new CatalogChange.CreateSequence(sequence));
    return column.withIdentity(kind(action, IdentityKind.NONE), sequence.id());
  }

  private static ColumnDefinition changed(
      Alteration alteration,
      AlterIdentity action,
      ColumnDefinition column,
      SequenceDefinition sequence) {
    SequenceDefinition altered =
        SequencePlanner.altered(action, sequence, action.options, sequence.ownerTableId());
    if (!altered.equals(sequence)) {
      alteration.after.add(new CatalogChange.AlterSequence(altered));
    }
    alteration.restarts.addAll(SequencePlanner.restarts(action, altered, action.options));
    return column.withIdentity(
        kind(action, Objects.requireNonNull(column.identity())), sequence.id());
  }

  private static IdentityKind kind(AlterIdentity action, IdentityKind before) {
    return switch (action.generated) {
      case UNCHANGED -> before;
      case ALWAYS -> IdentityKind.ALWAYS;
      case BY_DEFAULT -> IdentityKind.BY_DEFAULT;
    };
  }

  private static DatabaseException wrongState(
      AlterIdentity action, ColumnDefinition column, String what) {
    return StatementErrors.at(
        action.column,
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "column \"" + column.name() + "\" " + what);
  }
}
