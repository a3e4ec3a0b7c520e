package io.phenixdb.executor.udf;

import java.util.List;

/**
 * A service that gives functions to every database, each time one opens. It is named in {@code
 * META-INF/services/io.phenixdb.executor.udf.FunctionProvider}, and is looked up with the class
 * loader of the database and the context class loader of the opening thread. If a provider fails,
 * the database logs a warning and opens without its functions.
 */
public interface FunctionProvider {
  /** The functions to register. */
  List<JavaFunction> functions();
}
