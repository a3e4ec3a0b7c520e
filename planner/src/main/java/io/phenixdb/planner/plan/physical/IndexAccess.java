package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.catalog.IndexPrefix;

/** The entries of an index that satisfy a condition. */
public record IndexAccess(IndexPrefix index, KeyCondition condition) {}
