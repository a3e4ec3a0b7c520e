package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.planner.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.command.StatementTag;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Runs portals and tells the client what came of them. Confined to the session. */
final class StatementRunner {
  /** What is told with a number of rows behind it. */
  private static final Set<String> COUNTED =
      Set.of(StatementTag.SELECT, "UPDATE", "DELETE", "MERGE", StatementTag.COPY);

  private final ServerOutput out;
  private final TransactionBlock block;
  private final SettingReports settings;
  private final InitialSettings initial;
  private final SessionRules rules;
  private final CopyIn copyIn;
  private final ProtocolStatements statements;

  StatementRunner(
      ServerOutput out,
      TransactionBlock block,
      SettingReports settings,
      InitialSettings initial,
      SessionRules rules,
      CopyIn copyIn,
      ProtocolStatements statements) {
    this.out = out;
    this.block = block;
    this.settings = settings;
    this.initial = initial;
    this.rules = rules;
    this.copyIn = copyIn;
    this.statements = statements;
  }

  /**
   * Runs a portal, or goes on with it.
   *
   * @param alone whether the client has sent no other statement together with it
   * @param described whether the client knows the columns
   * @param most rows to send, 0 for all
   */
  void run(Portal portal, boolean alone, boolean described, long most) {
    PreparedStatement statement = Objects.requireNonNull(portal.prepared().statement());
    String tag = statement.tag();
    if (portal.isSuspended()) {
      fetch(portal, tag, 0, most);
      return;
    }
    block.enter(tag, alone);
    if (portal.isDone()) {
      runAgain(portal, tag);
      return;
    }
    if (block.rollsBack(tag, portal.prepared().sql())) {
      complete(StatementTag.ROLLBACK);
      return;
    }
    if (statements.deallocate(statement)) {
      complete(tag);
      return;
    }
    if (described && most == 0 && portal.prepared().pointQuery() != null) {
      int found = portal.lookUp(out, settings.datetimes());
      if (found != Portal.UNDECIDED) {
        complete(tag + " " + found);
        return;
      }
    }
    copyIn.begin();
    Result result = portal.run(out, settings.datetimes(), rules.limits().get().statementMillis());
    if (described && !isCopy(statement)) {
      portal.requireColumns();
    }
    result.warnings().forEach(warning -> ErrorReport.notice(out, warning));
    copyIn.finish();
    initial.follow(statement);
    if (!result.columns().isEmpty() || statement.returnsRows()) {
      if (!described && !isCopy(statement)) {
        describe(result.columns(), portal.formats());
      }
      portal.begin();
    }
    fetch(portal, tag, Math.max(0, result.updateCount()), most);
    statements.follow(statement);
  }

  /** A portal that has finished has no more rows; one that never had any cannot run again. */
  private void runAgain(Portal portal, String tag) {
    if (portal.columns().isEmpty() || tag.startsWith(StatementTag.COPY)) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the portal has finished and cannot be run again");
    }
    complete(told(tag, 0));
  }

  private void fetch(Portal portal, String tag, long changed, long most) {
    long rows = portal.fetch(most);
    if (!portal.isDone()) {
      out.begin('s').end();
      return;
    }
    block.succeeded(tag);
    settings.followEncoding(out);
    complete(told(named(portal, tag), Math.max(changed, rows)));
  }

  /** Tells the client the columns of a result. */
  void describe(List<ResultColumn> columns, ResultFormats formats) {
    ResultWriter.describe(out, columns, formats, rules.catalog().get());
  }

  /** Runs the query of a cursor, whose rows are fetched later. */
  void open(Portal portal) {
    portal.run(out, settings.datetimes(), rules.limits().get().statementMillis());
  }

  /**
   * A writer for the rows that are fetched from a cursor.
   *
   * @param described whether the client knows the columns
   */
  RowWriter writer(Portal portal, ResultFormats formats, boolean described) {
    List<ResultColumn> columns = portal.columns();
    if (!described) {
      describe(columns, formats);
    }
    return new ResultWriter(out, columns, formats, settings.datetimes());
  }

  /** Connection poolers watch for the tags DISCARD ALL and DEALLOCATE ALL. */
  private static String named(Portal portal, String tag) {
    return ProtocolStatements.forgetsAll(Objects.requireNonNull(portal.prepared().statement()))
        ? tag + " ALL"
        : tag;
  }

  private static String told(String tag, long rows) {
    if (tag.equals(StatementTag.INSERT)) {
      return tag + " 0 " + rows;
    }
    if (tag.equals("COMMENT ON")) {
      return "COMMENT";
    }
    if (tag.equals(StatementTag.ROLLBACK_TO)) {
      return StatementTag.ROLLBACK;
    }
    if (tag.equals(StatementTag.COPY_BINARY)) {
      return StatementTag.COPY + " " + rows;
    }
    if (tag.equals(StatementTag.COPY_HEADER)) {
      return StatementTag.COPY + " " + (rows - 1);
    }
    return COUNTED.contains(tag) ? tag + " " + rows : tag;
  }

  private void complete(String tag) {
    out.begin('C').string(tag).end();
  }

  /** Whether the rows of a statement come as a COPY's, whose columns are not described. */
  static boolean isCopy(PreparedStatement statement) {
    return statement.tag().startsWith(StatementTag.COPY);
  }

  /** Whether a statement ends the transaction, and with it the portals that read in it. */
  static boolean endsTransaction(PreparedStatement statement) {
    return List.of(StatementTag.COMMIT, StatementTag.ROLLBACK).contains(statement.tag());
  }
}
