package io.phenixdb.planner.catalog.builtin;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The names of a function's parameters, in order, for calls such as {@code f(1, silent => TRUE)}.
 * Immutable.
 *
 * <pre>{@code
 * Signature.of("target", "path").optional("vars", "{}").optional("silent", false)
 * }</pre>
 */
public record Signature(List<Parameter> parameters) {
  /**
   * One parameter.
   *
   * @param name in lower case
   * @param defaultValue a String, Boolean or Integer, or null for NULL; it is passed when a call
   *     omits this argument and gives a later one
   */
  public record Parameter(String name, boolean optional, @Nullable Object defaultValue) {}

  /** Copies the list. */
  public Signature {
    parameters = List.copyOf(parameters);
  }

  /** A signature with these required parameters. */
  static Signature of(String... names) {
    return new Signature(
        Arrays.stream(names).map(name -> new Parameter(name, false, null)).toList());
  }

  /** The same with a further parameter that calls may omit. */
  Signature optional(String name, @Nullable Object defaultValue) {
    List<Parameter> more = new ArrayList<>(parameters);
    more.add(new Parameter(name, true, defaultValue));
    return new Signature(more);
  }

  /** The position of a parameter from 0, or -1 for an unknown name. */
  public int indexOf(String name) {
    return parameters.stream().map(Parameter::name).toList().indexOf(name);
  }

  @Override
  public String toString() {
    return parameters.stream()
        .map(parameter -> parameter.optional() ? "[" + parameter.name() + "]" : parameter.name())
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
