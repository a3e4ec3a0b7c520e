/**
 * The text form, binary form and order of each type. Arrays, rows and ranges make the codecs
 * mutually recursive.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.value.codec;

import org.jspecify.annotations.NullMarked;
