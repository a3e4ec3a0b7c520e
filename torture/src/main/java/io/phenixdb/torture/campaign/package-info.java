/** The interface of fault campaigns, and the counting of their cases. Depends only on the JDK. */
@NullMarked
package io.phenixdb.torture.campaign;

import org.jspecify.annotations.NullMarked;
