/**
 * Classes that take the place of those of the same name in the thin driver's jar, where Protocol
 * Buffers are relocated to this package; nothing uses them elsewhere.
 *
 * <p>Internal: not part of the public API.
 */
package io.phenixdb.jdbc.shaded.google.protobuf;
