/**
 * Places of COLD that are object stores in the network: what was written waits on the local disk
 * until it is in the store, what is read again comes from a cache there, and what several copies of
 * a database share is deleted by none of them. Enter objects and ranges, leave objects and ranges;
 * uses {@code tier}, {@code manifest}'s durable files and {@code json}. The files and objects are
 * described in docs/formats/remote-tier.md.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.tier.remote;

import org.jspecify.annotations.NullMarked;
