/** Java functions, as a program uses them. */
@NullMarked
package io.phenixdb.sqltests.udf;

import org.jspecify.annotations.NullMarked;
