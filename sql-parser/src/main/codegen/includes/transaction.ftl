<#-- Transactions. -->

Statement TransactionStatement() :
{
    final Span s;
    TransactionMode mode = TransactionMode.UNSPECIFIED;
    SqlIdentifier name = null;
    boolean chain = false;
}
{
    <BEGIN> { s = span(); } [ <TRANSACTION> | <WORK> ] mode = TransactionModes()
    { return new BeginTransaction(s.end(this), mode); }
|
    <START> { s = span(); } <TRANSACTION> mode = TransactionModes()
    { return new BeginTransaction(s.end(this), mode); }
|
    ( <COMMIT> | <END> ) { s = span(); } [ <TRANSACTION> | <WORK> ]
    chain = Chain()
    { return new CommitTransaction(s.end(this), chain); }
|
    LOOKAHEAD({ wordAhead("ABORT") })
    SimpleIdentifier() { s = span(); } [ <TRANSACTION> | <WORK> ] chain = Chain()
    { return new RollbackTransaction(s.end(this), null, chain); }
|
    <ROLLBACK> { s = span(); } [ <TRANSACTION> | <WORK> ]
    (
        <TO> [ LOOKAHEAD(2) <SAVEPOINT> ] name = SimpleIdentifier()
    |
        chain = Chain()
    )
    { return new RollbackTransaction(s.end(this), name, chain); }
|
    <SAVEPOINT> { s = span(); } name = SimpleIdentifier()
    { return new CreateSavepoint(s.end(this), name); }
|
    <RELEASE> { s = span(); } [ LOOKAHEAD(2) <SAVEPOINT> ] name = SimpleIdentifier()
    { return new ReleaseSavepoint(s.end(this), name); }
}

/** PREPARE TRANSACTION, COMMIT PREPARED or ROLLBACK PREPARED, with a string. */
Statement TwoPhaseStatement() :
{
    final Span s;
    final String words;
    final SqlNode name;
}
{
    (
        <PREPARE> { s = span(); words = "PREPARE TRANSACTION"; } <TRANSACTION>
    |
        <COMMIT> { s = span(); words = "COMMIT PREPARED"; } SimpleIdentifier()
    |
        <ROLLBACK> { s = span(); words = "ROLLBACK PREPARED"; } SimpleIdentifier()
    )
    name = StringLiteral()
    { return new TwoPhaseStatement(s.end(this), words, SqlLiteral.unchain(name).getValueAs(String.class)); }
}

/** [AND [NO] CHAIN]. */
boolean Chain() :
{
    boolean chain = true;
}
{
    <AND> [ <NO> { chain = false; } ] <CHAIN> { return chain; }
|
    { return false; }
}

/** [ISOLATION LEVEL level] [READ ONLY | READ WRITE], in any order, with or without commas. */
TransactionMode TransactionModes() :
{
    TransactionMode mode = TransactionMode.UNSPECIFIED;
    TransactionMode.Isolation isolation;
}
{
    (
        LOOKAHEAD(2)
        [ <COMMA> ]
        (
            <ISOLATION> <LEVEL> isolation = IsolationLevel() { mode = mode.withIsolation(isolation); }
        |
            LOOKAHEAD(2)
            <READ> <ONLY> { mode = mode.withReadOnly(true); }
        |
            <READ> <WRITE> { mode = mode.withReadOnly(false); }
        |
            // A read-only transaction never fails to serialize, which is what DEFERRABLE asks for.
            ( <NOT> <DEFERRABLE> { mode = mode.withDeferrable(false); } | <DEFERRABLE> { mode = mode.withDeferrable(true); } )
        )
    )*
    { return mode; }
}

TransactionMode.Isolation IsolationLevel() :
{
}
{
    LOOKAHEAD(2)
    <READ> <UNCOMMITTED> { return TransactionMode.Isolation.READ_UNCOMMITTED; }
|
    <READ> <COMMITTED> { return TransactionMode.Isolation.READ_COMMITTED; }
|
    <REPEATABLE> <READ> { return TransactionMode.Isolation.REPEATABLE_READ; }
|
    <SERIALIZABLE> { return TransactionMode.Isolation.SERIALIZABLE; }
|
    LOOKAHEAD({ wordAhead("SNAPSHOT") })
    SimpleIdentifier() { return TransactionMode.Isolation.SNAPSHOT; }
}
