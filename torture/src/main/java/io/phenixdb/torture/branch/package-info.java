/**
 * The campaigns with several databases: they are branched, written, dropped and killed at random,
 * and each is compared with a model of its rows, or of its server's roles and settings.
 */
@NullMarked
package io.phenixdb.torture.branch;

import org.jspecify.annotations.NullMarked;
