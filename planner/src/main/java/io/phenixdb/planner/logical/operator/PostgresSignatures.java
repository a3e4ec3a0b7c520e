package io.phenixdb.planner.logical.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.FunctionDefinition.Mode;
import io.phenixdb.storage.catalog.FunctionDefinition.Parameter;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parameters of those built-in functions that PostgreSQL has in pg_catalog. Only these compete
 * with a user's function: a program for PostgreSQL is free to define any other name or overload.
 * Thread-safe.
 */
public final class PostgresSignatures {
  private static final Map<String, String> BY_NAME =
      new BufferedReader(
              new InputStreamReader(
                  requireNonNull(PostgresSignatures.class.getResourceAsStream("signatures.txt")),
                  UTF_8))
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" ", 2))
          .collect(Collectors.toUnmodifiableMap(parts -> parts[0], parts -> parts[1]));

  private PostgresSignatures() {}

  /** The parameters of each overload of a name, with the types as pg_type names them. */
  public static List<List<Parameter>> of(String name) {
    return Stream.ofNullable(BY_NAME.get(name))
        .flatMap(overloads -> Stream.of(overloads.split(" ")))
        .map(overload ->
            Stream.of(overload.split("[(,)]"))
                .filter(type -> !type.isEmpty())
                .map(PostgresSignatures::parameter)
                .toList())
        .toList();
  }

  private static Parameter parameter(String text) {
    return new Parameter(
        "",
        text.replace("?", "").replace("...", ""),
        text.endsWith("?") ? "NULL" : null,
        text.contains("...") ? Mode.VARIADIC : null);
  }
}
