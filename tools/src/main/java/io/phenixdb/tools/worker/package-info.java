/**
 * The code that runs inside a test JVM. It may use only the JDK and JUnit's launcher, because it
 * shares the class path of the module under test.
 */
@NullMarked
package io.phenixdb.tools.worker;

import org.jspecify.annotations.NullMarked;
