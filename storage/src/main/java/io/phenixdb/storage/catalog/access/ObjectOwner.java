package io.phenixdb.storage.catalog.access;

/** The owner of an object. What has no owner belongs to the superusers. */
public record ObjectOwner(SecuredObject object, String owner) {}
