/** The modules of the checkout, as Maven describes them. Uses only the JDK. */
@NullMarked
package io.phenixdb.tools.project;

import org.jspecify.annotations.NullMarked;
