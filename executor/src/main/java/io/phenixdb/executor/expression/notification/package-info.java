/**
 * LISTEN and NOTIFY: what transactions tell the sessions of a database once they have committed.
 * Sessions enter with the channels that they listen to, notifications with a commit; they leave
 * through each session's inbox. Nothing is stored. Uses the JDK and storage's errors.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.expression.notification;

import org.jspecify.annotations.NullMarked;
