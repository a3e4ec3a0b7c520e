/** Tests of logical replication with its clients. */
@NullMarked
package io.phenixdb.replication;

import org.jspecify.annotations.NullMarked;
