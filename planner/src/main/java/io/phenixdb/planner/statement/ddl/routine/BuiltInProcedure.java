package io.phenixdb.planner.statement.ddl.routine;

import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition.Parameter;
import io.phenixdb.storage.catalog.QualifiedName;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds a procedure whose body is a PL/pgSQL resource of this package. It runs as a {@code DO}
 * block does, with the caller's privileges and policies. In the resource, {@code {name}} stands for
 * a piece of SQL, such as a quoted name. Confined to one thread.
 */
final class BuiltInProcedure {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z_]+)}");

  private final String name;
  private final String template;
  private final List<Parameter> parameters = new ArrayList<>();
  private final Map<String, String> pieces = new HashMap<>();

  BuiltInProcedure(String name) {
    this(name, name);
  }

  /** A procedure that shares the resource of another name. */
  BuiltInProcedure(String name, String template) {
    this.name = name;
    this.template = template;
  }

  /** Appends an output parameter. */
  BuiltInProcedure output(String parameter, String type) {
    parameters.add(new Parameter(parameter, type, null, FunctionDefinition.Mode.OUT));
    return this;
  }

  /** Appends a parameter, which is required if it has no default. */
  BuiltInProcedure parameter(String parameter, String type, @Nullable String defaultSql) {
    parameters.add(new Parameter(parameter, type, defaultSql, null));
    return this;
  }

  /** Gives a placeholder its SQL. */
  BuiltInProcedure with(String placeholder, String sql) {
    pieces.put(placeholder, sql);
    return this;
  }

  FunctionDefinition build() {
    return new FunctionDefinition(
        0,
        new QualifiedName("pg_catalog", name),
        parameters,
        FunctionDefinition.VOID,
        List.of(),
        false,
        FunctionDefinition.Language.PLPGSQL,
        PLACEHOLDER
            .matcher(template())
            .replaceAll(found ->
                Matcher.quoteReplacement(
                    Objects.requireNonNull(pieces.get(found.group(1)), found.group()))),
        false,
        null,
        new FunctionDefinition.Options(true, null, false, Map.of(), false, null, false, false));
  }

  private String template() {
    try (InputStream in = BuiltInProcedure.class.getResourceAsStream(template + ".sql")) {
      return new String(
          Objects.requireNonNull(in, template).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
