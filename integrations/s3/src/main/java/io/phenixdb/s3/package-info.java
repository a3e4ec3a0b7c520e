/**
 * Object stores that speak S3's protocol, for tiers and backups: found by the database when this
 * library is on the class path. Uses the AWS SDK with the JDK's own HTTP connections.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.s3;

import org.jspecify.annotations.NullMarked;
