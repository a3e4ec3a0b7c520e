/**
 * The functions that construct and query XML (ISO/IEC 9075-14), with XPath 1.0 as in PostgreSQL.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.xml;

import org.jspecify.annotations.NullMarked;
