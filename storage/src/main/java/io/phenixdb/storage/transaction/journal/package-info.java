/**
 * The event journal on Chronicle Queue: append-only queues of entries in folders, and what is in
 * them: the audit trail, whose entries form a hash chain, and the change feed. Nothing outside
 * knows Chronicle. Synced entries are durable. A power failure may lose the others, which are then
 * replayed from the commit log. The format is in docs/formats/journal.md. Uses {@code codec},
 * {@code json} and {@code effects}.
 *
 * <p>The journal follows the commit log instead of hooking into commits, so it loses nothing in a
 * crash and needs no memory bound. It is off by default: it writes every row again, needs JVM
 * flags, and Chronicle can crash a JVM on a damaged file. A file that a crash has ended is never
 * written again, and zeros are written ahead of the mapping so that a full disk causes no fault.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.transaction.journal;

import org.jspecify.annotations.NullMarked;
