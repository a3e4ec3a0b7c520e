/**
 * Node enrolment: a node proves by J-PAKE that it knows the join secret, and receives a certificate
 * from the authority of the cluster.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.enrol;

import org.jspecify.annotations.NullMarked;
