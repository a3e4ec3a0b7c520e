package io.phenixdb.storage.catalog.access;

/** The owner of an object. Objects without an owner belong to the superusers. */
public record ObjectOwner(SecuredObject object, String owner) {}
