/**
 * The machine under a JVM, with a disk that is full or slow and a clock that is wrong, for whatever
 * library uses them. It takes no privileges: {@link io.phenixdb.torture.machine.Machine} has the
 * JVM start with an agent, which puts calls of {@link io.phenixdb.torture.machine.Hooks} into the
 * JDK's own classes.
 */
@NullMarked
package io.phenixdb.torture.machine;

import org.jspecify.annotations.NullMarked;
