package io.phenixdb.storage.index.vector;

/** What every vector index promises. A test class of an index implements it and makes the index. */
public interface VectorIndexConformance
    extends AnswerConformance, RecallConformance, ChangeConformance, SavedIndexConformance {}
