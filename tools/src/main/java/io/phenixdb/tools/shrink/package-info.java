/**
 * Makes the jar of {@code phenix-lean} from that of {@code phenix-embedded}. Maven runs these
 * sources directly, so they use the JDK and JSpecify alone.
 */
@NullMarked
package io.phenixdb.tools.shrink;

import org.jspecify.annotations.NullMarked;
