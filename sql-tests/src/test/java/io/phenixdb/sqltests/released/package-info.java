/** What earlier releases have stored opens, whole, and programs written for them still run. */
@NullMarked
package io.phenixdb.sqltests.released;

import org.jspecify.annotations.NullMarked;
