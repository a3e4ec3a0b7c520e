/**
 * The event journal on Chronicle Queue: append-only queues of entries in folders, and what is in
 * them: the audit trail, whose entries form a hash chain, and the change feed. Nothing outside
 * knows Chronicle. Synced entries are durable. A power failure may lose the others, which are then
 * replayed from the commit log. The format is in docs/formats/journal.md. Uses {@code codec},
 * {@code json} and {@code effects}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.transaction.journal;

import org.jspecify.annotations.NullMarked;
