package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.InitialSettings;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.transaction.CursorStatement;
import io.phenixdb.executor.session.transaction.RequestRules;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Executes portals and sends their results to the client. Confined to the session. */
final class StatementRunner {
  /** The command tags that end with a row count. */
  private static final Set<String> COUNTED =
      Set.of(
          StatementTag.SELECT,
          "UPDATE",
          "DELETE",
          "MERGE",
          StatementTag.COPY,
          CursorStatement.FETCH,
          CursorStatement.MOVE);

  private final ServerOutput out;
  private final RequestRules requests;
  private final SettingReports settings;
  private final InitialSettings initial;
  private final SessionRules rules;
  private final CopyIn copyIn;
  private final ProtocolStatements statements;

  StatementRunner(
      ServerOutput out,
      RequestRules requests,
      SettingReports settings,
      InitialSettings initial,
      SessionRules rules,
      CopyIn copyIn,
      ProtocolStatements statements) {
    this.out = out;
    this.requests = requests;
    this.settings = settings;
    this.initial = initial;
    this.rules = rules;
    this.copyIn = copyIn;
    this.statements = statements;
  }

  /**
   * Runs a portal, or continues with it.
   *
   * @param alone whether the client has sent no other statement together with it
   * @param described whether the client knows the columns
   * @param most rows to send, 0 for all
   */
  void run(Portal portal, boolean alone, boolean described, long most) {
    PreparedStatement statement = Objects.requireNonNull(portal.prepared().statement());
    String tag = statement.tag();
    requests.admit(tag, alone || portal.isSuspended());
    if (portal.isSuspended()) {
      fetch(portal, tag, 0, most);
      return;
    }

    if (portal.isDone()) {
      runAgain(portal, tag);
      return;
    }
    if (requests.rollsBackInstead(statement)) {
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
    if (requests.preparesNothing(tag)) {
      tag = StatementTag.ROLLBACK;
    }
    copyIn.begin();
    Result result = portal.cursor().execute(rules.limits().get().statementMillis());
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
      portal.writer(out, settings).begin();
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
    long rows = portal.fetch(portal.writer(out, settings), most);
    if (!portal.isDone()) {
      out.begin('s').end();
      return;
    }

    settings.followEncoding(out);
    complete(told(named(portal, tag), Math.max(changed, rows)));
  }

  /** Tells the client the columns of a result. */
  void describe(List<ResultColumn> columns, ResultFormats formats) {
    ResultWriter.describe(out, columns, formats, rules.catalog().get());
  }

  /**
   * The tag of a statement whose spelling decides it. Connection poolers watch for DISCARD ALL and
   * DEALLOCATE ALL.
   */
  private static String named(Portal portal, String tag) {
    PreparedStatement statement = Objects.requireNonNull(portal.prepared().statement());
    return switch (tag) {
      case StatementTag.BEGIN ->
          new TokenCursor(statement.sql()).sees("START") ? "START TRANSACTION" : tag;
      case StatementTag.SET, StatementTag.RESET ->
          new TokenCursor(statement.sql()).sees("RESET") ? StatementTag.RESET : StatementTag.SET;
      case StatementTag.DISCARD ->
          tag
              + " "
              + Objects.requireNonNullElse(
                  ProtocolStatements.target(statement).takeAny("ALL", "PLANS", "SEQUENCES"),
                  "TEMP");
      default -> ProtocolStatements.forgetsAll(statement) ? tag + " ALL" : tag;
    };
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
}
