package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.SessionChannels;
import io.phenixdb.executor.expression.notification.Notification;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.EdgeProbability;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Session information functions, and random UUIDs. */
final class SessionFunctions {
  /** The interval at which a sleep checks for cancellation. */
  private static final double SLEEP_STEP_NANOS = 10_000_000;

  private SessionFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(SessionFunction function) {
    return switch (function) {
      case CURRENT_USER ->
          args -> (row, out) -> out.appendString(args.context().roleName(args.context().user()));
      case SESSION_USER ->
          args ->
              (row, out) -> out.appendString(args.context().roleName(args.context().sessionUser()));
      case SYSTEM_USER ->
          args -> (row, out) -> out.appendStringOrNull(args.context().sessions().login());
      case CURRENT_SCHEMA -> args -> (row, out) -> currentSchema(args.context(), out);
      case CURRENT_CATALOG -> args -> (row, out) -> out.appendString(args.context().catalogName());
      case VERSION -> args -> (row, out) -> out.appendString(args.context().version());
      case CURRENT_SETTING ->
          args ->
              (row, out) -> {
                boolean optional = args.count() > 1 && args.longAt(1, row) != 0;
                String name = args.string(0, row);
                out.appendStringOrNull(
                    optional ? args.context().settingOrNull(name) : args.context().setting(name));
              };
      case SET_CONFIG ->
          args ->
              (row, out) -> {
                if (args.isNull(0, row)) {
                  throw new DatabaseException(
                      SqlState.INVALID_ARGUMENT, "SET_CONFIG needs the name of a setting");
                }
                String value = args.isNull(1, row) ? null : args.string(1, row);
                boolean local = !args.isNull(2, row) && args.longAt(2, row) != 0;
                out.appendString(
                    args.context().sessions().change(args.string(0, row), value, local));
              };
      case CURRVAL ->
          args ->
              (row, out) ->
                  out.appendLong(args.context().currentSequenceValue(args.longAt(0, row)));
      case SEQUENCE_VALUE ->
          args ->
              (row, out) ->
                  out.appendLong(args.context().sequencePlace(args.longAt(0, row)).value());
      case SEQUENCE_IS_CALLED ->
          args ->
              (row, out) ->
                  out.appendLong(args.context().sequencePlace(args.longAt(0, row)).taken() ? 1 : 0);
      case NEXTVAL_OF ->
          args ->
              (row, out) ->
                  out.appendLong(args.context().nextSequenceValues(args.longAt(0, row), 1));
      case LASTVAL -> args -> (row, out) -> out.appendLong(args.context().lastSequenceValue());
      case SETVAL -> SequenceSetter::new;
      case SESSION_ID -> args -> (row, out) -> out.appendLong(args.context().sessions().ownId());
      case CANCEL_SESSION ->
          args ->
              (row, out) ->
                  out.appendLong(args.context().sessions().cancel(args.longAt(0, row)) ? 1 : 0);
      case END_SESSION ->
          args ->
              (row, out) ->
                  out.appendLong(
                      end(
                              args.longAt(0, row),
                              args.count() < 2 ? 0 : args.longAt(1, row),
                              args.context())
                          ? 1
                          : 0);
      case PG_BLOCKING_PIDS ->
          args ->
              (row, out) -> {
                args.context()
                    .sessions()
                    .blockersOf(args.longAt(0, row))
                    .forEach(out.elements()::appendLong);
                out.endArray();
              };
      case PG_ISOLATION_TEST_SESSION_IS_BLOCKED ->
          args -> (row, out) -> out.appendLong(isBlocked(args, row) ? 1 : 0);
      case PG_EXPORT_SNAPSHOT ->
          args -> (row, out) -> out.appendString(args.context().exportSnapshot());
      case PG_NOTIFY ->
          args ->
              (row, out) -> {
                requireMayNotify(args.context());
                String channel = args.isNull(0, row) ? "" : args.string(0, row);
                String payload = args.isNull(1, row) ? "" : args.string(1, row);
                args.context().sessions().channels().send(channel, payload);
                out.appendString("");
              };
      case PG_SLEEP ->
          args ->
              (row, out) -> {
                sleep(args.doubleAt(0, row), args.context());
                out.appendString("");
              };
      case PG_SLEEP_UNTIL ->
          args ->
              (row, out) -> {
                long now = args.context().sessions().currentTime().toEpochMilli();
                sleep(args.longAt(0, row) / 1e6 - now / 1e3, args.context());
                out.appendString("");
              };
      case LISTENING_CHANNELS ->
          args ->
              (row, out) -> {
                List<String> channels = args.context().sessions().channels().listening();
                channels.forEach(out.elements()::appendString);
                out.endArray();
              };
      case NOTIFICATIONS_TAKEN ->
          args ->
              (row, out) -> {
                SessionChannels channels = args.context().sessions().channels();
                channels
                    .take(args.longAt(0, row), args.context()::checkCancelled)
                    .forEach(each -> out.elements().appendString(json(each)));
                out.endArray();
              };
      case GEN_RANDOM_UUID -> args -> (row, out) -> append(out, UUID.randomUUID());
      case UUIDV7 -> SessionFunctions::timeOrdered;
      case EDGE_PROBABILITY -> EdgeProbability::open;
    };
  }

  /**
   * UUIDs of version 7 (RFC 9562): milliseconds, then 12 bits of their fraction, then chance. Those
   * of one batch ascend.
   */
  private static RowFunction timeOrdered(Arguments args) {
    long[] last = {0};
    return (row, out) -> {
      Instant now = Instant.now();
      long fraction = (now.getNano() % 1_000_000) * 4096L / 1_000_000;
      last[0] = Math.max(now.toEpochMilli() << 12 | fraction, last[0] + 1);
      long time = last[0] >>> 12 << 16 | 0x7000 | last[0] & 0xFFF;
      append(out, new UUID(time, UUID.randomUUID().getLeastSignificantBits()));
    };
  }

  private static boolean isBlocked(Arguments args, int row) {
    List<Long> blockers = args.context().sessions().blockersOf(args.longAt(0, row));
    return args.boxed(1, row) instanceof Object[] sessions
        && Arrays.stream(sessions)
            .anyMatch(id -> id instanceof Number number && blockers.contains(number.longValue()));
  }

  private static void currentSchema(EvaluationContext context, ColumnBuilder out) {
    if (context.sessions().searchPath().isEmpty()) {
      out.appendNull();
    } else {
      out.appendString(context.schemaName(context.schema()));
    }
  }

  /** A trigger may announce a change that the token allows. */
  private static void requireMayNotify(EvaluationContext context) {
    context.sessions().requireSideEffects("send notifications");
    if (context.sessions().isNarrowed() && context.triggerDepth() == 0) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: a narrowed token cannot send notifications");
    }
  }

  private static boolean end(long sessionId, long waitMillis, EvaluationContext context) {
    if (waitMillis < 0) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "the timeout must not be negative");
    }
    long start = System.nanoTime();
    boolean found = context.sessions().end(sessionId);
    while (found && waitMillis > 0 && context.sessions().exists(sessionId)) {
      if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) >= waitMillis) {
        return false;
      }
      sleep(SLEEP_STEP_NANOS / 1e9, context);
    }
    return found;
  }

  private static void sleep(double seconds, EvaluationContext context) {
    if (seconds > 0) {
      var _ = context.cancellation().await(new CompletableFuture<>(), (long) (seconds * 1e9));
    }
  }

  private static String json(Notification notification) {
    StringBuilder text = new StringBuilder("{\"channel\": ");
    JsonText.quote(text, notification.channel());
    text.append(", \"payload\": ");
    JsonText.quote(text, notification.payload());
    return text.append(", \"session_id\": ")
        .append(notification.sessionId())
        .append('}')
        .toString();
  }

  private static void append(ColumnBuilder out, UUID uuid) {
    byte[] bytes =
        ByteBuffer.allocate(16)
            .putLong(uuid.getMostSignificantBits())
            .putLong(uuid.getLeastSignificantBits())
            .array();
    out.appendBytes(bytes, 0, bytes.length);
  }
}
