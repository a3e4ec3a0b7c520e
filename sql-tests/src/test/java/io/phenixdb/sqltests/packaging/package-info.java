/**
 * What is shipped: the jars inside host programs, the distribution archive, and the files that run
 * a server under systemd, Docker and Kubernetes. Here, since an archive can be made only after all
 * modules.
 */
@NullMarked
package io.phenixdb.sqltests.packaging;

import org.jspecify.annotations.NullMarked;
