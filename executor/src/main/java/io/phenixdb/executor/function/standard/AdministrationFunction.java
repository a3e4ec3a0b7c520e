package io.phenixdb.executor.function.standard;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.TEXTS;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.NUMERIC;
import static io.phenixdb.storage.column.type.DataType.PG_LSN;
import static io.phenixdb.storage.column.type.DataType.TIMESTAMP_TZ;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.executor.expression.ClientSocket;
import io.phenixdb.executor.expression.ConstantEvaluator;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.cast.CastEvaluator;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.parser.text.PostgresEncoding;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's functions that tools call to learn about the server and to read its notations. */
public enum AdministrationFunction implements ComputedFunction {
  /** Arguments: a qualified name [, whether nothing may follow it]. */
  PARSE_IDENT(takes(VARCHAR, BOOLEAN).requiring(1).gives(TEXTS)),
  /** Arguments: a text, and NULL of the type that it is read as. */
  INPUT_IS_VALID(
      takes(VARCHAR, ANY)
          .gives(BOOLEAN)
          .seesNulls()
          .varying(Stability.SESSION)
          .named("$INPUT_IS_VALID")
          .hidden()),
  /** The arguments of this and the next three are the OID of a type and its modifier. */
  CHAR_MAX_LENGTH(takes(BIGINT, INTEGER).gives(INTEGER).nullable().named("_PG_CHAR_MAX_LENGTH")),
  NUMERIC_PRECISION(
      takes(BIGINT, INTEGER).gives(INTEGER).nullable().named("_PG_NUMERIC_PRECISION")),
  NUMERIC_SCALE(takes(BIGINT, INTEGER).gives(INTEGER).nullable().named("_PG_NUMERIC_SCALE")),
  DATETIME_PRECISION(
      takes(BIGINT, INTEGER).gives(INTEGER).nullable().named("_PG_DATETIME_PRECISION")),

  /** The specific name of a routine in {@code information_schema}, from its name and its OID. */
  NAMECONCATOID(takes(VARCHAR, BIGINT).gives(VARCHAR)),
  PG_SIZE_BYTES(takes(VARCHAR).gives(BIGINT)),
  PG_WAL_LSN_DIFF(takes(PG_LSN, PG_LSN).gives(NUMERIC)),
  /** The configuration is read once. */
  PG_POSTMASTER_START_TIME(
      takes()
          .gives(TIMESTAMP_TZ)
          .varying(Stability.STATEMENT)
          .named("PG_POSTMASTER_START_TIME", "PG_CONF_LOAD_TIME")),
  /** These are NULL except on the PostgreSQL port. */
  INET_SERVER_ADDR(ofSession(DataType.INET)),
  INET_CLIENT_ADDR(ofSession(DataType.INET)),
  INET_SERVER_PORT(ofSession(INTEGER)),
  INET_CLIENT_PORT(ofSession(INTEGER)),
  CURRENT_QUERY(ofSession(VARCHAR)),
  /** Argument: the number of an encoding. */
  PG_ENCODING_MAX_LENGTH(takes(INTEGER).gives(INTEGER).nullable()),
  /** Statistics are always current, so there is nothing to discard or to flush. */
  PG_STAT_CLEAR_SNAPSHOT(
      takes()
          .gives(VARCHAR)
          .varying(Stability.ROW)
          .named("PG_STAT_CLEAR_SNAPSHOT", "PG_STAT_FORCE_NEXT_FLUSH")),
  PG_STAT_GET_SNAPSHOT_TIMESTAMP(ofSession(TIMESTAMP_TZ)),
  PG_CLIENT_ENCODING(takes().gives(VARCHAR).varying(Stability.SESSION)),
  GETDATABASEENCODING(takes().gives(VARCHAR).varying(Stability.SESSION)),
  /** Only the statement's own thread knows the depth. */
  PG_TRIGGER_DEPTH(takes().gives(INTEGER).varying(Stability.EFFECT)),
  PG_JIT_AVAILABLE(takes().gives(BOOLEAN).named("PG_JIT_AVAILABLE", "PG_IS_WAL_REPLAY_PAUSED"));

  private static final Pattern SIZE =
      Pattern.compile("([+-]?[\\d.]{1,40}(?:e[+-]?\\d{1,3})?)\\s*(?:bytes|b|([kmgtp])b)?");

  /** A part of a qualified name. In PostgreSQL, any character beyond ASCII counts as a letter. */
  private final Declaration declaration;

  AdministrationFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction function =
        switch (this) {
          case PARSE_IDENT ->
              (args, row) ->
                  identifiers(args.string(0, row), args.count() < 2 || args.longAt(1, row) != 0);
          case INPUT_IS_VALID -> (args, row) -> args.isNull(0, row) ? null : isValid(args, row);
          case CHAR_MAX_LENGTH, NUMERIC_PRECISION, NUMERIC_SCALE, DATETIME_PRECISION ->
              (args, row) ->
                  PostgresType.of(args.longAt(0, row)) instanceof PostgresType known
                      ? sizeOf(known, args.intAt(1, row))
                      : null;
          case NAMECONCATOID ->
              (args, row) ->
                  (args.string(0, row) + "_" + Integer.toUnsignedLong((int) args.longAt(1, row)))
                      .getBytes(StandardCharsets.UTF_8);
          case PG_SIZE_BYTES -> (args, row) -> bytes(args.string(0, row));
          case PG_WAL_LSN_DIFF ->
              (args, row) ->
                  Numerics.encode(
                      position(args.value(0, row)).subtract(position(args.value(1, row))));
          case PG_POSTMASTER_START_TIME ->
              (args, row) -> 1000 * ManagementFactory.getRuntimeMXBean().getStartTime();
          case PG_CLIENT_ENCODING -> (args, row) -> args.context().setting("client_encoding");
          case GETDATABASEENCODING -> (args, row) -> args.context().setting("server_encoding");
          case PG_TRIGGER_DEPTH -> (args, row) -> args.context().triggerDepth();
          case INET_SERVER_ADDR -> ofSocket(socket -> ClientSocket.inet(socket.server()));
          case INET_CLIENT_ADDR -> ofSocket(socket -> ClientSocket.inet(socket.client()));
          case INET_SERVER_PORT -> ofSocket(socket -> socket.server().getPort());
          case INET_CLIENT_PORT -> ofSocket(socket -> socket.client().getPort());
          case CURRENT_QUERY -> (args, row) -> args.context().sessions().currentStatement();
          case PG_ENCODING_MAX_LENGTH ->
              (args, row) ->
                  PostgresEncoding.numbered(args.intAt(0, row)) instanceof PostgresEncoding known
                      ? Integer.valueOf(known.maxBytes())
                      : null;
          case PG_STAT_CLEAR_SNAPSHOT -> (args, row) -> "";
          case PG_STAT_GET_SNAPSHOT_TIMESTAMP -> (args, row) -> null;
          case PG_JIT_AVAILABLE -> (args, row) -> false;
        };
    return function.appending();
  }

  @Override
  public boolean isVoid() {
    return this == PG_STAT_CLEAR_SNAPSHOT;
  }

  private static Declaration ofSession(DataType result) {
    return takes().gives(result).nullable().varying(Stability.STATEMENT);
  }

  private static BoxedFunction ofSocket(Function<ClientSocket, Object> property) {
    return (args, row) ->
        args.context().sessions().socket() instanceof ClientSocket socket
            ? property.apply(socket)
            : null;
  }

  private static List<String> identifiers(String text, boolean strict) {
    List<String> parts = DottedName.parts(text, strict);
    if (parts == null) {
      throw invalid(text, "identifier");
    }
    return parts;
  }

  private static boolean isValid(Arguments args, int row) {
    try {
      var _ =
          new CastEvaluator(new ConstantEvaluator(args.value(0, row), VARCHAR), args.type(1), false)
              .value(args.context());
      return true;
    } catch (DatabaseException e) {
      if (!e.state().code().startsWith("22") && e.state() != SqlState.SYNTAX_ERROR) {
        throw e;
      }
      return false;
    }
  }

  private static long bytes(String text) {
    Matcher size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!size.matches()) {
      throw invalid(text, "size");
    }
    long unit = size.group(2) == null ? 1 : 1024L << (10 * "kmgtp".indexOf(size.group(2)));
    try {
      return new BigDecimal(size.group(1))
          .multiply(BigDecimal.valueOf(unit))
          .setScale(0, RoundingMode.HALF_UP)
          .longValueExact();
    } catch (NumberFormatException e) {
      throw invalid(text, "size");
    } catch (ArithmeticException e) {
      throw Errors.outOfRange(text, BIGINT);
    }
  }

  private static BigDecimal position(byte[] value) {
    return new BigDecimal(new BigInteger(1, ExtendedValues.key(value)));
  }

  private static DatabaseException invalid(String text, String what) {
    return Errors.invalidArgument("'" + text + "' is not a valid " + what);
  }

  /** The length, precision or scale that this function reads from the modifier of a type. */
  private @Nullable Integer sizeOf(PostgresType type, int modifier) {
    return switch (this) {
      case NUMERIC_PRECISION -> type.numericPrecision(modifier);
      case NUMERIC_SCALE -> type.numericScale(modifier);
      case DATETIME_PRECISION -> type.datetimePrecision(modifier);
      default -> type.maxLength(modifier);
    };
  }
}
