package io.phenixdb.storage.catalog;

import org.jspecify.annotations.Nullable;

/**
 * The record that CREATE EXTENSION leaves. The features of an extension are built in and do not
 * depend on it, but catalogs and dumps list it.
 *
 * @param comment null until COMMENT ON sets one, and empty after that has removed it
 */
public record InstalledExtension(String name, @Nullable String comment) {}
