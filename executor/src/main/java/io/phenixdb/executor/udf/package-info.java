/**
 * User-defined functions in Java. A {@link io.phenixdb.executor.udf.JavaFunction} defines a scalar
 * function, an aggregate or a table function. A program gives it to a database through the {@link
 * io.phenixdb.executor.udf.FunctionRegistry} or a {@link
 * io.phenixdb.executor.udf.FunctionProvider}. No SQL statement can load a class.
 *
 * <p>This package is public API, and uses only the JDK.
 */
@NullMarked
package io.phenixdb.executor.udf;

import org.jspecify.annotations.NullMarked;
