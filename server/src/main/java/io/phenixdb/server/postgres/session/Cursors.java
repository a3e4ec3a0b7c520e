package io.phenixdb.server.postgres.session;

import io.phenixdb.planner.command.PlannedStatement.ResultColumn;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** DECLARE, FETCH, MOVE and CLOSE over the session's portals. Confined to the session. */
final class Cursors {
  private final Portals portals;
  private final TransactionBlock block;
  private final StatementRunner runner;
  private final ServerOutput out;

  Cursors(Portals portals, TransactionBlock block, StatementRunner runner, ServerOutput out) {
    this.portals = portals;
    this.block = block;
    this.runner = runner;
    this.out = out;
  }

  /**
   * Runs a command.
   *
   * @param query what DECLARE names, prepared
   * @param values of its parameters
   * @param described whether the client knows the columns of a FETCH
   */
  void run(
      CursorCommand command,
      PreparedText query,
      List<@Nullable Object> values,
      ResultFormats formats,
      boolean described) {
    block.enter("CURSOR", true);
    String tag =
        switch (command) {
          case CursorCommand.Declare declare -> {
            declare(declare, query, values);
            yield "DECLARE CURSOR";
          }
          case CursorCommand.Fetch fetch -> {
            Portal portal = portals.get(fetch.name());
            if (!portal.isSuspended() && !portal.isDone() && !portal.columns().isEmpty()) {
              runner.open(portal); // Bind made it, and no Execute has run it.
            }
            RowWriter writer =
                fetch.move() ? RowWriter.NOWHERE : runner.writer(portal, formats, described);
            long rows =
                portals.position(fetch.name()).fetch(fetch.direction(), fetch.rows(), writer);
            yield (fetch.move() ? "MOVE " : "FETCH ") + rows;
          }
          case CursorCommand.Close close -> {
            close(close.name());
            yield close.name() == null ? "CLOSE CURSOR ALL" : "CLOSE CURSOR";
          }
        };
    out.begin('C').string(tag).end();
  }

  private void declare(
      CursorCommand.Declare declare, PreparedText query, List<@Nullable Object> values) {
    if (!declare.hold() && !block.isOpen()) {
      throw new DatabaseException(
          SqlState.NO_ACTIVE_TRANSACTION,
          "DECLARE CURSOR can only be used in transaction blocks: BEGIN first, or declare it WITH"
              + " HOLD");
    }
    Portal portal = new Portal(query.query(), values, ResultFormats.TEXT, declare.hold());
    portals.declare(declare.name(), portal, declare.scroll());
    runner.open(portal);
  }

  private void close(@Nullable String name) {
    if (name == null) {
      portals.closeAll();
    } else {
      portals.get(name);
      portals.close(name);
    }
  }

  /** The columns that a command returns; none but for FETCH. */
  List<ResultColumn> columns(CursorCommand command) {
    return command instanceof CursorCommand.Fetch fetch && !fetch.move()
        ? portals.get(fetch.name()).columns()
        : List.of();
  }
}
