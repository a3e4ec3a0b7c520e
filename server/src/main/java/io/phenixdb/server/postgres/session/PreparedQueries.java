package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.transaction.Cursors;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.server.postgres.message.ClientInput;
import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages of PostgreSQL's extended queries: prepared statements and portals, each under a name
 * or, until the next of its kind, under none. Confined to the session.
 */
final class PreparedQueries implements AutoCloseable {
  private final Session session;
  private final ClientInput in;
  private final ServerOutput out;
  private final StatementRunner runner;
  private final Supplier<SessionLimits> limits;
  private final ProtocolStatements statements;

  private final Cursors cursors;
  private @Nullable StatementText current;

  PreparedQueries(
      Session session,
      ClientInput in,
      ServerOutput out,
      StatementRunner runner,
      Supplier<SessionLimits> limits,
      ProtocolStatements statements,
      Cursors cursors) {
    this.session = session;
    this.in = in;
    this.out = out;
    this.runner = runner;
    this.limits = limits;
    this.statements = statements;

    this.cursors = cursors;
  }

  /** The text of the statement that was handled last, for the places of errors. */
  @Nullable StatementText current() {
    return current;
  }

  /** Parse: name, text, OIDs of the first parameters. */
  void parse(ClientMessage message) {
    String name = message.string();
    String text = message.string();
    List<StatementText> texts = StatementText.of(text, true);
    int[] declared = new int[message.count()];
    for (int i = 0; i < declared.length; i++) {
      declared[i] = message.int32();
    }
    current = texts.isEmpty() ? null : texts.getFirst();
    if (current != null) {
      statements.declareFor(current, session);
    }
    if (texts.size() > 1) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR, "cannot insert multiple commands into a prepared statement");
    }
    if (!name.isEmpty() && statements.has(name)) {
      throw ProtocolStatements.duplicate(name);
    }
    statements.close(name);
    int most = limits.get().statements();
    if (statements.size() >= most) {
      throw new DatabaseException(
          SqlState.CONFIGURATION_LIMIT_EXCEEDED,
          "the connection has "
              + most
              + " statements prepared, as many as it may; close those that are done");
    }
    statements.put(
        name,
        text,
        PreparedText.of(
            session,
            current,
            ObjectIdParameters.declared(text, declared),
            name.isEmpty(),
            limits.get().statementMillis()));
    out.begin('1').end();
  }

  /** Bind: portal, statement, values, formats of the result. */
  void bind(ClientMessage message) {
    String name = message.string();
    PreparedText prepared = statement(message.string());
    prepared.revalidate();
    List<@Nullable Object> values = prepared.values(message);
    ResultFormats formats = ResultFormats.read(message);
    formats.requireFor(columns(prepared).size());
    cursors.add(name, new Portal(prepared, values, formats).cursor(), false);
    out.begin('2').end();
  }

  /** Describe: S for a statement or P for a portal, and its name. */
  void describe(ClientMessage message) {
    if (message.int8() == 'S') {
      PreparedText prepared = statement(message.string());
      prepared.revalidate();
      out.begin('t').int16(prepared.oids().length);
      for (int oid : prepared.oids()) {
        out.int32(oid);
      }
      out.end();
      describe(prepared, ResultFormats.TEXT);
    } else {
      Portal portal = portal(message.string());
      describe(portal.prepared(), portal.formats());
    }
  }

  /** The columns that are described to the client; none for a COPY. */
  private List<ResultColumn> columns(PreparedText prepared) {

    PreparedStatement statement = prepared.statement();

    if (statement == null || StatementRunner.isCopy(statement)) {
      return List.of();
    }
    return prepared.describedColumns();
  }

  private void describe(PreparedText prepared, ResultFormats formats) {
    List<ResultColumn> columns = columns(prepared);
    boolean queryWithoutColumns =
        prepared.statement() instanceof PreparedStatement statement
            && statement.returnsRows()
            && statement.columns().isEmpty();
    if (columns.isEmpty() && !queryWithoutColumns) {
      out.begin('n').end();
    } else {
      runner.describe(columns, formats);
    }
  }

  /** Execute: portal, most rows. */
  void execute(ClientMessage message) {
    Portal portal = portal(message.string());
    long most = Math.max(0, message.int32());

    PreparedStatement statement = portal.prepared().statement();
    if (statement == null) {
      out.begin('I').end();
      return;
    }

    runner.run(portal, in.isNext('S'), true, most);
  }

  /**
   * Close: S for a statement or P for a portal, and its name; one that is not there is no error.
   */
  void close(ClientMessage message) {
    if (message.int8() == 'S') {
      closeStatement(message.string());
    } else {
      cursors.close(message.string());
    }
    out.begin('3').end();
  }

  private PreparedText statement(String name) {
    PreparedText prepared = statements.get(name, this::prepareDeclared);
    if (prepared == null) {
      throw new DatabaseException(
          SqlState.INVALID_STATEMENT_NAME, "prepared statement \"" + name + "\" does not exist");
    }
    current = prepared.text();
    return prepared;
  }

  private PreparedText prepareDeclared(String text) {
    current = StatementText.of(text, true).getFirst();
    return PreparedText.of(
        session,
        current,
        ObjectIdParameters.declared(text, new int[0]),
        false,
        limits.get().statementMillis());
  }

  private void closeStatement(String name) {
    if (statements.forgetDeclared(name)) {
      try (PreparedStatement deallocate =
          session.prepareOnce("DEALLOCATE \"" + name.replace("\"", "\"\"") + "\"")) {
        deallocate.execute(List.of(), 0, 0).close();
      }
    }
    statements.close(name);
  }

  private Portal portal(String name) {
    Portal portal = Portal.of(cursors.get(name));
    current = portal.prepared().text();
    return portal;
  }

  @Override
  public void close() {
    cursors.closeAll();
    statements.closeAll();
  }
}
