package io.phenixdb.planner.catalog.builtin;

import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * A function or operator of an extended type. Each has an exact signature and shares its name with
 * its overloads; an operator is named by its symbol.
 */
public sealed interface ExtendedFunction extends ScalarFunction
    permits NumericFunction,
        IntervalFunction,
        RowValueFunction,
        ZonedTimeFunction,
        StandardFunction,
        CollationFunction,
        TrigramFunction,
        SparseFunction,
        LibraryFunction {
  /** Its declarations, where one computation serves several signatures. */
  default List<Declaration> overloads() {
    return List.of(declaration());
  }

  /** All of them, by type. */
  static List<ScalarFunction> all() {
    Stream<?> declaredHere =
        Arrays.stream(ExtendedFunction.class.getPermittedSubclasses())
            .filter(Class::isEnum)
            .flatMap(subject -> Arrays.stream(subject.getEnumConstants()));
    Stream<LibraryFunction> ofLibraries =
        ServiceLoader.load(FunctionLibrary.class, FunctionLibrary.class.getClassLoader()).stream()
            .flatMap(library -> library.get().functions().stream());
    return Stream.concat(declaredHere, ofLibraries).map(ScalarFunction.class::cast).toList();
  }
}
