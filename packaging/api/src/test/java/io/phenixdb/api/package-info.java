/** The check that a release keeps the public API of the earlier ones. */
package io.phenixdb.api;
