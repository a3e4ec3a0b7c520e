package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ConstraintModes;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.Transaction.Due;

/**
 * Decides when one transaction checks the constraints that span rows: at the end of a statement, or
 * at the commit. Confined to the transaction's thread.
 */
final class ConstraintChecks {
  private final EngineTransaction transaction;
  private boolean foreignKeys = true;
  private ConstraintModes modes = ConstraintModes.DECLARED;
  private boolean modesChanged;

  ConstraintChecks(EngineTransaction transaction) {
    this.transaction = transaction;
  }

  void enforceForeignKeys(boolean enforced) {
    foreignKeys = enforced;
  }

  boolean enforcesForeignKeys() {
    return foreignKeys;
  }

  ConstraintModes modes() {
    return modes;
  }

  void setModes(ConstraintModes others) {
    modes = others;
    modesChanged = true;
  }

  /** Whether any deferrable constraint may have been deferred for a time. */
  boolean modesChanged() {
    return modesChanged;
  }

  /** As {@link Transaction#applyActions}. */
  void applyActions(int from, int to) {
    if (foreignKeys) {
      new ForeignKeys(transaction).applyActions(from, to);
    }
  }

  /** As {@link Transaction#checkForeignKeys}. */
  void checkForeignKeys(int from, int to, Due due) {
    if (foreignKeys) {
      new ForeignKeys(transaction).check(from, to, due);
    }
  }

  /** As {@link Transaction#completeStatement}. */
  void completeStatement(int position) {
    applyActions(position, Transaction.LATEST);
    checkRows(position);
  }

  /** As {@link BranchOperations#checkRows}. */
  void checkRows(int position) {
    checkForeignKeys(position, Transaction.LATEST, Due.STATEMENT);
    PeriodKeys.complete(transaction, position);
    Exclusions.completeStatement(transaction, position);
  }

  /** As {@link Transaction#checkImmediateConstraints}. */
  void checkImmediate() {
    checkForeignKeys(0, Transaction.LATEST, Due.SET_CONSTRAINTS);
    Exclusions.completeStatement(transaction, 0);
  }

  /** Checks what has waited for the commit. */
  void checkDeferred() {
    checkForeignKeys(0, Transaction.LATEST, Due.COMMIT);
    Exclusions.completeTransaction(transaction);
  }
}
