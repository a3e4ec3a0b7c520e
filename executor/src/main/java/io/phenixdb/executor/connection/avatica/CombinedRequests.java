package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.Session;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.wire.FrameProtocol;
import io.phenixdb.jdbc.wire.ParameterCodec;
import io.phenixdb.jdbc.wire.WireInput;
import io.phenixdb.jdbc.wire.WireOutput;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.avatica.Meta.ConnectionHandle;
import org.apache.calcite.avatica.Meta.StatementHandle;
import org.jspecify.annotations.Nullable;

/** Answers the requests that do the work of several others in one round trip. Thread-safe. */
final class CombinedRequests {
  private final PhenixMeta meta;

  CombinedRequests(PhenixMeta meta) {
    this.meta = meta;
  }

  /**
   * Answers {@link FrameProtocol.Operation#AFTER_CHANGES}.
   *
   * @param rest answers the request behind the changes
   */
  byte[] afterChanges(String connectionId, WireInput request, Supplier<byte[]> rest)
      throws SQLException {
    MetaConnection connection = meta.requireConnection(connectionId);
    boolean switches = request.getBoolean();
    boolean autoCommit = request.getBoolean();
    for (int left = request.getCount(Integer.BYTES); left > 0; left--) {
      connection.closeStatement(request.getInt());
    }
    if (switches) {
      meta.setAutoCommit(new ConnectionHandle(connectionId), autoCommit);
    }
    byte[] response = rest.get();
    Session session = connection.session();
    int state =
        FrameProtocol.CHANGES_DONE
            | (session.autoCommit() ? FrameProtocol.AUTO_COMMIT : 0)
            | (session.inTransaction() || connection.isAborted()
                ? FrameProtocol.IN_TRANSACTION
                : 0);
    response[0] = (byte) (response[0] | state);
    return response;
  }

  /** Answers {@link FrameProtocol.Operation#PREPARE_AS}. */
  byte[] prepare(StatementHandle handle, WireInput request) throws SQLException {
    MetaStatement.Text text = readText(request);
    MetaConnection connection = meta.requireConnection(handle.connectionId);
    MetaStatement known = connection.statement(handle.id);
    if (known != null && known.isText()) {
      throw inUse(handle);
    }
    MetaStatement statement = known == null ? meta.prepareAs(connection, handle.id, text) : known;
    return FrameService.describe(statement, FrameService.ok()).toByteArray();
  }

  /** Answers {@link FrameProtocol.Operation#PREPARE_AND_EXECUTE}. */
  byte[] prepareAndExecute(StatementHandle handle, WireInput request) throws SQLException {
    MetaStatement.Text text = readText(request);
    byte[] expected = request.getBytes();
    ExecutionOptions options = FrameProtocol.readOptions(request);
    List<@Nullable Object> values = ParameterCodec.readAll(request);
    FrameService.readReassignment(meta, handle, request);
    MetaConnection connection = meta.requireConnection(handle.connectionId);
    if (connection.statement(handle.id) != null) {
      throw inUse(handle);
    }
    if (!connection.hasRoom()) {
      return notRun();
    }
    MetaStatement statement = meta.prepareAs(connection, handle.id, text);
    boolean stays = false;
    try {
      if (!Arrays.equals(
          expected,
          FrameService.describe(statement, new WireOutput(expected.length)).toByteArray())) {
        return notRun();
      }
      byte[] answer = FrameService.execute(statement, values, options);
      stays = hasMoreFrames(statement);
      return new WireOutput(answer.length + 1)
          .putByte(FrameProtocol.OK)
          .putBoolean(true)
          .putRaw(answer, 1, answer.length - 1)
          .toByteArray();
    } finally {
      if (!stays) {
        connection.closeStatement(handle.id);
      }
    }
  }

  /**
   * Answers {@link FrameProtocol.Operation#BATCH_WITH_ROWS}, with about one frame of rows at most.
   */
  byte[] batch(StatementHandle handle, WireInput request) throws SQLException {
    ExecutionOptions options = FrameProtocol.readOptions(request);
    List<List<@Nullable Object>> lists = FrameService.readLists(request);
    FrameService.readReassignment(meta, handle, request);
    MetaStatement statement = meta.requireStatement(handle);
    ConnectionHandle connection = new ConnectionHandle(handle.connectionId);
    boolean ownsTransaction = meta.commitsEachStatement(connection);
    if (ownsTransaction) {
      meta.setAutoCommit(connection, false);
    }
    WireOutput response = FrameService.ok();
    End end = End.FAILED;
    try {
      end = executeEach(statement, lists, options, response);
    } finally {
      if (ownsTransaction && end != End.PAUSED) {
        endTransaction(connection, end == End.COMPLETE);
      }
    }
    return response
        .putBoolean(false)
        .putBoolean(ownsTransaction && end == End.PAUSED)
        .toByteArray();
  }

  private enum End {
    COMPLETE,
    FAILED,
    PAUSED
  }

  private static End executeEach(
      MetaStatement statement,
      List<List<@Nullable Object>> lists,
      ExecutionOptions options,
      WireOutput response) {
    boolean together = true;
    for (int done = 0; done < lists.size(); ) {
      if (response.size() >= FrameService.FRAME_BYTES) {
        return End.PAUSED;
      }
      byte[] answer;
      try {
        MetaStatement.Outcome group =
            together ? statement.insertTogether(lists.subList(done, lists.size()), options) : null;
        together = group != null;
        answer =
            group == null
                ? FrameService.execute(statement, lists.get(done), options)
                : FrameService.execution(statement, group, Integer.MAX_VALUE);
        done += group == null ? 1 : (int) group.updateCount();
      } catch (SQLException e) {
        response.putBoolean(true).putBoolean(false).putBytes(FrameProtocol.error(e));
        return End.FAILED;
      }
      response.putBoolean(true).putBoolean(together).putBytes(answer);
      if (hasMoreFrames(statement)) {
        return End.PAUSED;
      }
    }
    return End.COMPLETE;
  }

  private void endTransaction(ConnectionHandle connection, boolean commit) {
    boolean committed = false;
    try {
      if (commit) {
        meta.commit(connection);
        committed = true;
      }
    } finally {
      if (!committed) {
        meta.rollback(connection);
      }
      meta.setAutoCommit(connection, true);
    }
  }

  private static boolean hasMoreFrames(MetaStatement statement) {
    return statement.open() instanceof OpenResult open && !open.isClosed();
  }

  private static MetaStatement.Text readText(WireInput request) throws SQLException {
    return new MetaStatement.Text(request.getText(), FrameProtocol.readKeys(request));
  }

  private static byte[] notRun() {
    return FrameService.ok().putBoolean(false).toByteArray();
  }

  private static SQLException inUse(StatementHandle handle) {
    return WireInput.malformed("second statement with the id " + handle.id);
  }
}
