/**
 * A discrete-event simulation of a large cluster with shards, calibrated on five real processes.
 * torture/README.md says which parts are the product's code and which are modelled.
 */
@NullMarked
package io.phenixdb.torture.shard;

import org.jspecify.annotations.NullMarked;
