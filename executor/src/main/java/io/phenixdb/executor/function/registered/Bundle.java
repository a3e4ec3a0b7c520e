package io.phenixdb.executor.function.registered;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The overloads of a {@link BundledFunction}, which differ in their arity or in taking arrays. */
public record Bundle(Declaration declaration, List<LinkedFunction> overloads) {
  /**
   * Some definitions with one name, volatility and strictness. They return NULL only for NULL, and
   * a stable one depends only on the session's settings.
   */
  public static Bundle of(JavaFunction... definitions) {
    List<LinkedFunction> overloads = Stream.of(definitions).map(LinkedFunction::new).toList();
    JavaFunction first = definitions[0];
    Declaration declaration =
        overloads.stream()
            .map(each -> each.parameters().gives(each.valueType()))
            .reduce(Declaration::or)
            .orElseThrow()
            .named(first.name().toUpperCase(Locale.ROOT))
            .varying(
                switch (first.volatility()) {
                  case IMMUTABLE -> Stability.IMMUTABLE;
                  case STABLE -> Stability.SESSION;
                  case VOLATILE -> Stability.CALL;
                });
    return new Bundle(first.isStrict() ? declaration : declaration.seesNulls(), overloads);
  }

  /** The same, which may return NULL for any arguments. */
  public Bundle nullable() {
    return new Bundle(declaration.nullable(), overloads);
  }

  /** The same with a second name. */
  public Bundle alsoNamed(String name) {
    return new Bundle(
        declaration.named(declaration.names().getFirst(), name.toUpperCase(Locale.ROOT)),
        overloads);
  }

  /** The evaluator of a call whose arguments the binder has converted. */
  public Evaluator evaluator(List<Evaluator> arguments, DataType type) {
    LinkedFunction chosen =
        overloads.stream()
            .filter(each -> takes(each.parameters(), arguments))
            .findFirst()
            .orElse(overloads.getFirst());
    return JavaEvaluators.of(chosen, arguments, type);
  }

  private static boolean takes(Parameters parameters, List<Evaluator> arguments) {
    return parameters.accepts(arguments.size())
        && IntStream.range(0, arguments.size())
            .allMatch(i ->
                (parameters.type(i).component() == null)
                    == (arguments.get(i).type().component() == null));
  }
}
