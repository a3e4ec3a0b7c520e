/**
 * Persistent collections for the versions of the catalog. Uses nothing but the JDK.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.runtime.collection;

import org.jspecify.annotations.NullMarked;
