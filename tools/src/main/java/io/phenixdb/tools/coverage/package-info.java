/** Line and branch coverage from JaCoCo's execution data. Uses {@code project}. */
@NullMarked
package io.phenixdb.tools.coverage;

import org.jspecify.annotations.NullMarked;
