package io.phenixdb.executor.operator;

import io.phenixdb.storage.engine.Transaction;

/**
 * Sets which of a transaction's own writes are read, until it is closed. Scopes nest like the
 * statements that open them. Confined to the statement's thread.
 */
public final class CommandScope implements AutoCloseable {
  private final Transaction transaction;
  private final int outer;

  private CommandScope(Transaction transaction) {
    this.transaction = transaction;
    this.outer = transaction.readPosition();
  }

  /**
   * The position at which a statement reads that begins now. Inside another statement, as in a
   * stable function, that is the position of the other one.
   */
  public static int startOf(Transaction transaction) {
    int outer = transaction.readPosition();
    return outer == Transaction.LATEST ? transaction.position() : outer;
  }

  /** The scope of a statement that begins now, which sees neither its own writes nor later ones. */
  public static CommandScope ofStatement(Transaction transaction) {
    return at(transaction, startOf(transaction));
  }

  /** The scope of a volatile routine, which sees all writes. */
  public static CommandScope latest(Transaction transaction) {
    return at(transaction, Transaction.LATEST);
  }

  /** A scope that sees the writes before a position. */
  public static CommandScope at(Transaction transaction, int position) {
    CommandScope scope = new CommandScope(transaction);
    try {
      transaction.readAt(position);
    } catch (RuntimeException failure) {
      scope.close();
      throw failure;
    }
    return scope;
  }

  @Override
  public void close() {
    transaction.readAt(outer);
  }
}
