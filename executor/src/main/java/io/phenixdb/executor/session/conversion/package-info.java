/**
 * Java values as JDBC users know them, and back: {@link
 * io.phenixdb.executor.session.conversion.JavaValues}. Uses {@code value} and storage's types.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.session.conversion;

import org.jspecify.annotations.NullMarked;
