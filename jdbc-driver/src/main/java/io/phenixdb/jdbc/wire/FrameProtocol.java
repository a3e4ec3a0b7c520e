package io.phenixdb.jdbc.wire;

import io.phenixdb.jdbc.error.ErrorFields;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.KeyRequest;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages of the frame endpoint, posted to {@link #PATH} on the server's port.
 *
 * <p>A request is {@link #VERSION}, an {@link Operation}, the connection's id and the operation's
 * fields; a response is a status byte, 0 with the operation's fields or 1 with SQLSTATE, message
 * and update counts. Rows come as a done flag, a number of blocks, and the blocks: each a number of
 * rows and then its columns (see {@link WireColumn}).
 */
public final class FrameProtocol {
  /** Where requests are posted. */
  public static final String PATH = "/frames";

  /**
   * Header of the first request on a network connection: the port that it comes from. Where the
   * server sees the same one there is no proxy in between, and a connection that ends means a
   * client that is gone: this one keeps a connection for as long as it lives.
   */
  public static final String CLIENT_PORT = "Phenix-Client-Port";

  /** Version of this format; a server refuses another. */
  public static final int VERSION = 1;

  /** Status byte of a response that succeeded. */
  public static final int OK = 0;

  /** Status byte of a response that carries an error. */
  public static final int ERROR = 1;

  /** Flag in the status after {@link Operation#AFTER_CHANGES}: the next two flags are valid. */
  public static final int CHANGES_DONE = 2;

  /** Flag in that status: auto-commit is on. */
  public static final int AUTO_COMMIT = 4;

  /** Flag in that status: a transaction is open. */
  public static final int IN_TRANSACTION = 8;

  /** Flag of an execution: rows follow. */
  public static final int HAS_ROWS = 1;

  /** Flag of an execution: the columns are not those of the prepared statement and follow. */
  public static final int HAS_COLUMNS = 2;

  /** Flag of an execution: the rows are generated keys. */
  public static final int ROWS_ARE_KEYS = 4;

  /**
   * Flag at the end of OPEN and of its answer, which both sides of release 0.5.0 and later set:
   * integer parameters keep their widths.
   */
  public static final int SIZED_INTEGERS = 1;

  /** Flag at the end of OPEN: the driver reads {@link DriverFormat#CURRENT}. */
  public static final int CURRENT_FORMAT = 2;

  /**
   * Flag at the end of OPEN, which the answer repeats unless the server may route statements: the
   * driver may send the operations from {@link Operation#PREPARE_AS} on.
   */
  public static final int COMBINED_REQUESTS = 4;

  /** The last byte of the answer to OPEN, for a driver that reads {@link DriverFormat#TEXTS}. */
  public static final int POSTGRESQL = 1;

  /** What a request asks for. The order is part of the format. */
  public enum Operation {
    /**
     * SQL text, key request; answered by statement id, parameter types, columns and, if it has one,
     * the {@link RoutingKey}.
     */
    PREPARE,
    /**
     * Statement id, options, values, and then true if a pool has reassigned the connection since
     * the last execution; answered by an execution.
     */
    EXECUTE,
    /** Statement id of the client's choice, options, SQL text, key request; the rest as above. */
    EXECUTE_TEXT,
    /** Statement id, fetch size; answered by rows. */
    FETCH,
    /** Statement id, lists of values; answered by update counts. */
    BATCH,
    /** Statement id, SQL texts; answered by update counts. */
    BATCH_TEXT,
    /** Statement id; answered at once, from another thread than the one that waits. */
    CANCEL,
    /** Nothing; answered when the connection is alive. */
    PING,
    /**
     * Properties of the connection, the number of kinds of values, and flags; answered by flags.
     */
    OPEN,
    /** Nothing; the connection ends. */
    CLOSE,
    /**
     * Changed settings; answered by all settings as they are then. A final true asks also whether
     * each statement commits.
     */
    SETTINGS,
    /** Nothing. */
    COMMIT,
    /** Nothing. */
    ROLLBACK,
    /** Statement id; the statement ends. */
    CLOSE_STATEMENT,
    /** Statement id; answered at once like CANCEL, by the rows done and in total. */
    PROGRESS,
    /** A {@link RouteRequest} and a request; answered by a {@link RouteReport} and a response. */
    ROUTED,
    /**
     * Statement id of the client's choice, SQL text or null, bytes, whether they are the last ones;
     * answered by an execution. See {@link io.phenixdb.jdbc.spi.CopyPart}.
     */
    COPY,
    /**
     * Statement id of the client's choice, SQL text, key request; answered by the parameter types
     * and columns. A statement that has the id already is only described.
     */
    PREPARE_AS,
    /**
     * The fields of PREPARE_AS, the bytes of the answer that the client expects to that, and the
     * fields of EXECUTE after the id. Answered by true and an execution, or by false if nothing ran
     * because the client has to prepare first. The statement ends at once unless its result has
     * more frames.
     */
    PREPARE_AND_EXECUTE,
    /**
     * Statement id, options, lists of values. Answered by the responses to EXECUTE for the first
     * lists, then false, and whether the client has to end the transaction. Each response is true,
     * whether it stands for as many lists as it counts rows, and its bytes. See {@link
     * io.phenixdb.jdbc.spi.BatchPart}.
     */
    BATCH_WITH_ROWS,
    /**
     * The deferred changes and a request: whether auto-commit is set, its value, and the ids of
     * statements that end. Answered by the request's response, whose status also has {@link
     * #CHANGES_DONE} and the session's state, or by an error without them if a change has failed.
     */
    AFTER_CHANGES
  }

  private FrameProtocol() {}

  /** A request up to its operation's fields. */
  public static WireOutput request(Operation operation, String connectionId) {
    return new WireOutput(256).putByte(VERSION).putByte(operation.ordinal()).putText(connectionId);
  }

  /** The operation of a request, its version checked. */
  public static Operation readOperation(WireInput input) throws SQLException {
    int version = input.getByte();
    if (version != VERSION) {
      throw SqlErrors.of(
          "08P01",
          "frame protocol version " + version + " is not " + VERSION + "; use a driver that fits");
    }
    int ordinal = input.getByte();
    if (ordinal < 0 || ordinal >= Operation.values().length) {
      throw WireInput.malformed("operation " + ordinal);
    }
    return Operation.values()[ordinal];
  }

  /** The connection that a request is for, or null when it is no request of this format. */
  public static @Nullable String connectionId(byte[] request) {
    try {
      WireInput input = new WireInput(request);
      readOperation(input);
      return input.getText();
    } catch (SQLException e) {
      return null;
    }
  }

  /** Which generated keys are wanted. */
  public static void write(WireOutput output, KeyRequest keys) {
    output.putBoolean(keys.wanted()).putInt(keys.columns().size());
    for (String column : keys.columns()) {
      output.putText(column);
    }
  }

  /** The key request that {@link #write} wrote. */
  public static KeyRequest readKeys(WireInput input) throws SQLException {
    boolean wanted = input.getBoolean();
    int count = input.getCount(4);
    List<String> columns = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      columns.add(input.getText());
    }
    return new KeyRequest(wanted, columns);
  }

  /** How a statement is to run. */
  public static void write(WireOutput output, ExecutionOptions options) {
    output
        .putLong(options.maxRows())
        .putLong(options.timeoutMillis())
        .putInt(options.fetchSize())
        .putByte(options.expected().ordinal());
  }

  /** The options that {@link #write} wrote. */
  public static ExecutionOptions readOptions(WireInput input) throws SQLException {
    long maxRows = input.getLong();
    long timeoutMillis = input.getLong();
    int fetchSize = input.getInt();
    int expected = input.getByte();
    if (maxRows < 0
        || timeoutMillis < 0
        || fetchSize < 1
        || expected < 0
        || expected >= ExecutionOptions.Expected.values().length) {
      throw WireInput.malformed("execution options");
    }
    return new ExecutionOptions(
        maxRows, timeoutMillis, fetchSize, ExecutionOptions.Expected.values()[expected]);
  }

  /** An error as a response. */
  public static byte[] error(SQLException failure) {
    WireOutput output = new WireOutput(256).putByte(ERROR);
    output.putText(failure.getSQLState()).putText(String.valueOf(failure.getMessage()));
    if (failure instanceof BatchUpdateException batch) {
      long[] counts = batch.getLargeUpdateCounts();
      output.putInt(counts.length).putLongs(counts, 0, counts.length);
    } else {
      output.putInt(-1);
    }

    String fields = ErrorFields.of(failure);
    if (fields != null) {
      output.putText(fields);
    }
    return output.toByteArray();
  }

  /** Reads the status of a response and throws the error that it carries, if it does. */
  public static void check(WireInput input) throws SQLException {
    int status = input.getByte();
    if (status == OK) {
      return;
    }
    if (status != ERROR) {
      throw WireInput.malformed("status " + status);
    }
    String state = input.getNullableText();
    String message = input.getText();
    int count = input.getInt();
    long[] counts = count < 0 ? null : input.getLongs(count);
    SQLException failure =
        input.remaining() == 0
            ? SqlErrors.of(state, message)
            : ErrorFields.error(state, message, input.getText(), null);
    if (counts == null) {
      throw failure;
    }
    throw new BatchUpdateException(message, failure.getSQLState(), 0, counts, failure);
  }

  /**
   * Reads the flags at the end of OPEN or of its answer; 0 if the other side is too old for them.
   */
  public static int readFlags(WireInput input) throws SQLException {
    return input.remaining() > 0 ? input.getByte() : 0;
  }
}
