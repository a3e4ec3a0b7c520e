package io.phenixdb.executor.operator.foreign;

import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.storage.catalog.ForeignServer;
import io.phenixdb.storage.catalog.UrlSecrets;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns the exceptions of a source's driver into errors without credentials. They have no cause,
 * because its message and its stack trace would be logged. Immutable.
 */
final class SourceErrors {
  private static final String MASK = "...";

  /** The classes of SQLSTATE that mean the same for a statement here. */
  private static final Set<String> SHARED_CLASSES = Set.of("22", "23", "25", "42", "44", "55");

  private static final Map<String, SqlState> OTHER_CODES =
      Map.of(
          "40001",
          SqlState.SERIALIZATION_FAILURE,
          "40P01",
          SqlState.SERIALIZATION_FAILURE,
          "42S02",
          SqlState.UNDEFINED_TABLE,
          "42S22",
          SqlState.UNDEFINED_COLUMN,
          "HYT00",
          SqlState.LOCK_NOT_AVAILABLE);

  private static final Map<Integer, SqlState> MYSQL_CODES =
      Map.of(
          1048,
          SqlState.NOT_NULL_VIOLATION,
          1364,
          SqlState.NOT_NULL_VIOLATION,
          1062,
          SqlState.UNIQUE_VIOLATION,
          1451,
          SqlState.FOREIGN_KEY_VIOLATION,
          1452,
          SqlState.FOREIGN_KEY_VIOLATION,
          1142,
          SqlState.INSUFFICIENT_PRIVILEGE,
          1205,
          SqlState.LOCK_NOT_AVAILABLE);

  private static final Map<Integer, SqlState> SQLITE_CODES =
      Map.of(5, SqlState.LOCK_NOT_AVAILABLE, 19, SqlState.INTEGRITY_CONSTRAINT_VIOLATION);

  private final ForeignLogin login;
  private final UrlSecrets url;
  private final List<String> secrets;

  SourceErrors(ForeignLogin login) {
    this.login = login;
    this.url = UrlSecrets.of(login.server().url());
    Stream<String> password =
        Stream.ofNullable(login.mapping())
            .flatMap(mapping ->
                Stream.ofNullable(mapping.options().get(ForeignServer.UserMapping.PASSWORD)));
    this.secrets =
        Stream.concat(
                password,
                url.secrets().stream()
                    .flatMap(each -> Stream.of(each.getValue(), decoded(each.getValue()))))
            .filter(secret -> !secret.isEmpty())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
  }

  /** A parameter of a URL without its escapes. */
  static String decoded(String parameter) {
    try {
      return URLDecoder.decode(parameter, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return parameter;
    }
  }

  /** The message of a driver without the credentials that it may quote. */
  String message(Throwable failure) {
    String text = withoutUrl(failure);
    for (String secret : secrets) {
      text = text.replace(secret, MASK);
    }
    return text;
  }

  private String withoutUrl(Throwable failure) {
    Throwable first =
        failure instanceof BatchUpdateException batch && batch.getNextException() != null
            ? batch.getNextException()
            : failure;
    return Objects.requireNonNullElse(first.getMessage(), first.getClass().getSimpleName())
        .replace(login.server().url(), url.publicUrl());
  }

  /** The error for a failed connection (HV00N). */
  DatabaseException unreachable(String reason) {
    return new DatabaseException(
        SqlState.FOREIGN_CONNECTION_FAILURE,
        "cannot connect to server \"" + login.server().name() + "\": " + reason);
  }

  /**
   * The error for a failed call.
   *
   * @param action such as {@code read foreign table main.t}
   */
  DatabaseException of(SQLException failure, String action) {
    SqlState state = state(failure);
    // Other errors quote the user's values. A mask there would confirm a guess of the password.
    String reason =
        state == SqlState.FOREIGN_CONNECTION_FAILURE ? message(failure) : withoutUrl(failure);
    return new DatabaseException(
        state, "cannot %s on server \"%s\": %s".formatted(action, login.server().name(), reason));
  }

  private SqlState state(SQLException failure) {
    SqlState byNumber =
        switch (login.dialect()) {
          case MYSQL -> MYSQL_CODES.get(failure.getErrorCode());
          case SQLITE -> SQLITE_CODES.get(failure.getErrorCode());
          case POSTGRESQL, H2, PHENIXDB, OTHER -> null;
        };
    String code = Objects.requireNonNullElse(failure.getSQLState(), "");
    if (byNumber != null) {
      return byNumber;
    } else if (code.startsWith("08") || code.startsWith("57P")) {
      return SqlState.FOREIGN_CONNECTION_FAILURE;
    }
    return Arrays.stream(SqlState.values())
        .filter(state -> state.code().equals(code) && SHARED_CLASSES.contains(code.substring(0, 2)))
        .findFirst()
        .orElse(OTHER_CODES.getOrDefault(code, SqlState.FOREIGN_SERVER_ERROR));
  }
}
