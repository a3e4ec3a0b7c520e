/**
 * Type names: VECTOR, JSON and PostgreSQL's short names. Unknown names stay {@code
 * SqlUserDefinedTypeNameSpec}s, for the binder to resolve.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.type;

import org.jspecify.annotations.NullMarked;
