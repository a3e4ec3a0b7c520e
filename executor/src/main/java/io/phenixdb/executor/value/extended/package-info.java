/**
 * The codecs of the extended types: one {@link io.phenixdb.executor.value.extended.TypeCodec} for
 * each {@link io.phenixdb.storage.type.ExtendedKind}. Text, parameters and casts of all extended
 * types go through them.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.value.extended;

import org.jspecify.annotations.NullMarked;
