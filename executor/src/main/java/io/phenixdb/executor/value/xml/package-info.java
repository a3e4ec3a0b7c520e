/**
 * The values of the type XML.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.value.xml;

import org.jspecify.annotations.NullMarked;
