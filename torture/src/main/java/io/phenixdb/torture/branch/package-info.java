/**
 * The branch campaign: databases are branched, written, compacted, dropped and killed at random,
 * and each is compared with a model of its own rows.
 */
@NullMarked
package io.phenixdb.torture.branch;

import org.jspecify.annotations.NullMarked;
