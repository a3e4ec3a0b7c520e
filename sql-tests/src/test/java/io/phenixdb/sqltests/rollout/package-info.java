/** Gradual rollout in the driver, from H2 and PostgreSQL to PhenixDB. */
@NullMarked
package io.phenixdb.sqltests.rollout;

import org.jspecify.annotations.NullMarked;
